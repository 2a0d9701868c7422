package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Sends a signal to containers of this node. The swarm replaces tasks that exit as a result. */
@Command(
    name = "docker kill",
    customSynopsis = "docker kill [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Kill one or more running containers")
final class KillCommand extends Subcommand {
  @Option(
      names = {"-s", "--signal"},
      paramLabel = "SIGNAL",
      description = "Name or number (default KILL).")
  private String signal = "";

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        container -> kill(context, container).thenAccept(_ -> context.print(container)));
  }

  private CompletableFuture<Void> kill(CommandContext context, String container) {
    var engine = context.engine();
    return signal.matches("|(SIG)?KILL|9")
        ? engine.kill(container)
        : engine.lifecycle().kill(container, signal);
  }
}
