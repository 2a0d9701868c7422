package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.host.ScenarioBehaviours;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.swarm.world.Workload;
import java.util.List;
import java.util.Optional;

/**
 * A scenario's behaviours, and for the other tasks of an imported swarm those that were observed.
 */
public record ScenarioWorkload(ScenarioBehaviours written, Optional<SwarmFile> imported)
    implements Workload {
  /** Gives every container the standard behaviour. */
  public static final Workload STANDARD =
      new ScenarioWorkload(
          new ScenarioBehaviours(ContainerBehaviours.standard()), Optional.empty());

  @Override
  public Behaviour of(Task task) {
    Behaviour given = written.of(task);
    return imported
        .filter(_ -> given.equals(Behaviour.standard()))
        .map(file -> file.observed(given, task))
        .orElse(given);
  }

  @Override
  public String command(Task task) {
    return written.command(task);
  }

  @Override
  public List<CpuPlatform> platforms(String image) {
    return written.platforms(image);
  }
}
