package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.NodeContents;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the import of a swarm could not know, worded for the lines of advice that depend on it. */
public final class Unknowns {
  private final ScenarioSpec swarm;
  private final Optional<SwarmFile> file;

  private Unknowns(ScenarioSpec swarm) {
    this.swarm = swarm;
    this.file = SwarmFile.of(swarm);
  }

  /** Returns the unknowns of a scenario's swarm; one that was not imported has only its times. */
  public static Unknowns of(ScenarioSpec swarm) {
    return new Unknowns(swarm);
  }

  /** Returns whether the swarm was imported without this. */
  public boolean has(ImportGap gap) {
    return file.map(SwarmFile::capture).filter(gap::isIn).isPresent();
  }

  /** Returns the sentences to add to a verdict on tasks, each after a space. */
  public String forVerdict() {
    return Arrays.stream(ImportGap.values())
        .filter(this::has)
        .flatMap(gap -> gap.caveat().stream())
        .map(sentence -> " " + sentence)
        .collect(Collectors.joining());
  }

  /** Returns the remark for a duration that includes the start of a service's tasks. */
  public String startTime(Service service) {
    boolean overruled =
        !swarm
            .containers()
            .of(
                ObjectKind.SERVICE.name(service),
                service.getSpec().getTask().getContainer().getImage())
            .start()
            .equals(Behaviour.standard().start());
    return !overruled && file.filter(known -> known.hasMeasuredStart(service)).isPresent()
        ? "(start time measured)"
        : "(start time assumed)";
  }

  /** Returns whether a manager may be locked after a restart, although the swarm file says no. */
  public boolean mayAutolock() {
    return file.map(SwarmFile::capture).filter(ImportGap::mayHideAutolock).isPresent();
  }

  /** Returns whether there is a real swarm, which may have changed since its import. */
  public boolean isImported() {
    return file.isPresent();
  }

  /** Returns what the imported tasks show of each node. */
  public NodeContents contents() {
    return file.map(SwarmFile::contents).orElse(NodeContents.UNKNOWN);
  }

  /** Returns a value, or as much of a hidden one as the import has kept. */
  public String readable(String value) {
    return file.map(known -> known.withPublicParts(value)).orElse(value);
  }
}
