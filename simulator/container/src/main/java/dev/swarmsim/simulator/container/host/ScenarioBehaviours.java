package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.CommandModel;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import java.util.List;
import java.util.stream.Collectors;

/** Gives each container the behaviour that a scenario defines for its service or image. */
public record ScenarioBehaviours(ContainerBehaviours behaviours) implements TaskBehaviours {
  /** The command that {@code docker ps} shows when the image's default is used. */
  private static final String IMAGE_COMMAND = "/docker-entrypoint.sh";

  @Override
  public Behaviour of(Task task) {
    return behaviours.of(
        task.getServiceAnnotations().getName(), task.getSpec().getContainer().getImage());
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
