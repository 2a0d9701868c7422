package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes a container with the configuration of its image. A {@link Container} is stored as it
 * was requested, so that this costs nothing until a command shows it.
 */
public final class ImageDefaults {

  private ImageDefaults() {}

  /** Returns the container as {@code docker ps} and {@code inspect} show it. */
  public static Container apply(Container container, Image image) {
    if (image.config().equals(ImageConfig.EMPTY) && !container.isOwn()) {
      return container;
    }
    ContainerSpec running = container.task().getSpec().getContainer();
    // The variables of links are not part of the configuration.
    ContainerSpec given =
        container
            .own()
            .map(plan -> plan.task().getSpec().getContainer().getEnvList())
            .map(variables -> running.toBuilder().clearEnv().addAllEnv(variables).build())
            .orElse(running);
    ContainerSpec spec = image.config().applyTo(given);
    boolean sameCommand =
        spec.getCommandList().equals(given.getCommandList())
            && spec.getArgsList().equals(given.getArgsList());
    Task.Builder task = container.task().toBuilder();
    task.getSpecBuilder().setContainer(spec);
    String command =
        Stream.concat(spec.getCommandList().stream(), spec.getArgsList().stream())
            .map(word -> word.contains(" ") ? "'" + word + "'" : word)
            .collect(Collectors.joining(" "));
    return new Container(
        container.id(),
        container.name(),
        task.build(),
        sameCommand ? container.command() : command,
        container.state(),
        container.createdAtNanos(),
        container.startedAtNanos(),
        container.endedAtNanos(),
        container.exitCode(),
        container.health(),
        container.healthLog(),
        container.oomKilled(),
        container.own(),
        container.restarts());
  }
}
