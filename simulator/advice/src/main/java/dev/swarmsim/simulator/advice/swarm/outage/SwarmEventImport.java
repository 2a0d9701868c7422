package dev.swarmsim.simulator.advice.swarm.outage;

import dev.swarmsim.simulator.advice.outage.EventImport;
import dev.swarmsim.simulator.advice.outage.EventRecord;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.PastedText;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.machine.NodeSoftware.Start;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import java.io.Reader;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The events of a swarm. A manager reports nodes and services, and each node its own containers.
 */
public final class SwarmEventImport implements EventImport {
  @Override
  public boolean recognizes(String head) {
    return DockerEventLines.SIGN.matcher(PastedText.clean(head)).find();
  }

  @Override
  public void read(String source, String head, Reader text, EventRecord into) {
    DockerEventLines.read(source, new PastedText(text), into);
  }

  @Override
  public long capturedNanos(ImportedCluster cluster) {
    return RealEvent.nanosOf(((SwarmFile) cluster).capturedAt());
  }

  @Override
  public void interpret(ImportedCluster cluster, List<RealEvent> events, OutageTimeline into) {
    var file = (SwarmFile) cluster;
    new SwarmNodeCauses(file, events, into).addAll();
    new SwarmServiceCauses(file, into).addAll(events);
  }

  @Override
  public Optional<Start> rewind(
      ImportedCluster later,
      List<RealEvent> events,
      long sinceNanos,
      Consumer<String> assumptions) {
    List<RealEvent> selected =
        events.stream().filter(event -> event.nanos() >= sinceNanos).toList();
    return new EarlierSwarm((SwarmFile) later, selected, assumptions).start();
  }
}
