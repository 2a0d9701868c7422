package dev.swarmsim.simulator.run;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.CommandModel;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.world.Workload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Gives each container the behaviour that the scenario defines for its service or image. */
record ScenarioWorkload(ContainerBehaviours behaviours, Optional<SwarmFile> imported)
    implements Workload {
  /** The command that {@code docker ps} shows when the image's default is used. */
  private static final String IMAGE_COMMAND = "/docker-entrypoint.sh";

  ScenarioWorkload(ContainerBehaviours behaviours) {
    this(behaviours, Optional.empty());
  }

  @Override
  public Behaviour of(Task task) {
    Behaviour given =
        behaviours.of(
            task.getServiceAnnotations().getName(), task.getSpec().getContainer().getImage());
    return imported
        .filter(file -> given.equals(Behaviour.standard()))
        .map(file -> file.observed(given, task))
        .orElse(given);
  }

  @Override
  public String command(Task task) {
    List<String> words = CommandModel.words(task.getSpec().getContainer());
    return words.isEmpty()
        ? IMAGE_COMMAND
        : words.stream()
            .map(word -> word.contains(" ") ? "'" + word + "'" : word)
            .collect(Collectors.joining(" "));
  }

  @Override
  public List<CpuPlatform> platforms(String image) {
    return behaviours.platforms(image);
  }
}
