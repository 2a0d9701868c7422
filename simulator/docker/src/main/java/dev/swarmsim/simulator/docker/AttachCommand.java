package dev.swarmsim.simulator.docker;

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
final class AttachCommand extends DockerCommand {
  @Option(names = "--no-stdin", description = "Does not attach standard input.")
  private boolean noStdin;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    Container container = session.daemon().containers().find(arguments().getFirst());
    switch (container.state()) {
      case CREATED, EXITED -> throw cannotAttach("stopped container, start it first");
      case PAUSED -> throw cannotAttach("paused container, unpause it first");
      case RESTARTING -> throw cannotAttach("restarting container, wait until it is running");
      case RUNNING -> {}
    }
    var output = new ProcessOutput(session);
    Typing input = session.engine().life().attach(container.id(), output);
    if (!noStdin
        && session.stdin().isPresent()
        && container.task().getSpec().getContainer().getOpenStdin()) {
      input.type(session.stdin().get());
      input.end();
    }
    return output.end();
  }

  private static DockerException cannotAttach(String reason) {
    return DockerException.refusal("You cannot attach to a " + reason);
  }
}
