package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.EngineContainers;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Waits until containers have ended, and prints their exit codes. */
@Command(
    name = "docker wait",
    customSynopsis = "docker wait CONTAINER [CONTAINER...]",
    description = "Block until one or more containers stop, then print their exit codes")
final class WaitCommand extends Subcommand {

  /** The exit code with which the terminal also ends at what is not simulated. */
  private static final int NOT_SIMULATED = 125;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        reference ->
            context
                .engine()
                .lifecycle()
                .end(reference, EngineContainers.Until.NOT_RUNNING)
                .thenAccept(code -> {
                  // A container with --rm is gone by now.
                  context.engine().containers().stream()
                      .filter(one -> one.name().equals(reference) || one.id().startsWith(reference))
                      .flatMap(one -> context.engine().gapOfExit(one.id()).stream())
                      .findFirst()
                      .ifPresent(gap -> {
                        throw DockerException.lacking(NOT_SIMULATED, "swarmsim: " + gap.sentence());
                      });
                  context.print(Integer.toString(code));
                }));
  }
}
