package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Typing;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the output of a running container from now on, and ends with its exit code. */
@Command(
    name = "docker attach",
    customSynopsis = "docker attach [OPTIONS] CONTAINER",
    description = "Attach local standard input, output, and error streams to a running container")
final class AttachCommand extends Subcommand {
  @Option(names = "--no-stdin", description = "Does not attach standard input.")
  private boolean noStdin;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    Container container = context.daemon().containers().find(arguments().getFirst());
    switch (container.state()) {
      case CREATED, EXITED -> throw cannotAttach("stopped container, start it first");
      case PAUSED -> throw cannotAttach("paused container, unpause it first");
      case RESTARTING -> throw cannotAttach("restarting container, wait until it is running");
      case RUNNING -> {}
    }
    var output = new ProcessOutput(context);
    Typing input = context.engine().lifecycle().attach(container.id(), output);
    if (!noStdin
        && context.stdin().isPresent()
        && container.task().getSpec().getContainer().getOpenStdin()) {
      input.type(context.stdin().get());
      input.end();
    }
    return output.end();
  }

  private static DockerException cannotAttach(String reason) {
    return DockerException.refusal("You cannot attach to a " + reason);
  }
}
