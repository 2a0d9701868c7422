package dev.swarmsim.simulator.swarm.outage;

import static dev.swarmsim.simulator.swarm.outage.DockerEventLines.attribute;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.machine.NodeSoftware.Start;
import dev.swarmsim.simulator.outage.EventImport;
import dev.swarmsim.simulator.outage.EventRecord;
import dev.swarmsim.simulator.outage.OutageTimeline;
import dev.swarmsim.simulator.outage.RealEvent;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import java.io.Reader;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The events of a swarm. A manager reports nodes and services, and each node its own containers.
 */
public final class SwarmEventImport implements EventImport {
  @Override
  public boolean recognizes(String head) {
    return DockerEventLines.SIGN.matcher(head).find();
  }

  @Override
  public void read(String source, Reader text, EventRecord into) {
    DockerEventLines.read(source, text, into);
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
    addContainers(file, events, into);
  }

  private static void addContainers(SwarmFile file, List<RealEvent> events, OutageTimeline into) {
    var names = new TreeMap<String, String>();
    for (Service service : file.objects().getServicesList()) {
      if (service.getSpec().hasReplicated() || service.getSpec().hasGlobal()) {
        names.put(service.getId(), ObjectKind.SERVICE.name(service));
      }
    }
    into.counts().lacksStarts();
    for (Task task : file.objects().getTasksList()) {
      if (task.getStatus().getState() == TaskState.RUNNING
          && task.getDesiredState() == TaskState.RUNNING
          && names.containsKey(task.getServiceId())) {
        into.counts()
            .started(
                0, names.get(task.getServiceId()), task.getId(), file.machine(task.getNodeId()));
      }
    }

    var services = new TreeSet<>(names.values());
    for (RealEvent event : events) {
      String service = attribute(event, DockerEventLines.SERVICE_NAME);
      if (!services.contains(service)) {
        continue;
      }
      into.use(event);
      if (event.kind().equals("container start")) {
        into.counts()
            .started(
                event.nanos(),
                service,
                event.object(),
                file.machine(attribute(event, DockerEventLines.NODE_ID)));
      } else {
        into.counts().stopped(event.nanos(), service, event.object());
      }
    }
  }

  @Override
  public Optional<Start> rewind(
      ImportedCluster later, List<RealEvent> events, Consumer<String> assumptions) {
    return new EarlierSwarm((SwarmFile) later, events, assumptions).start();
  }
}
