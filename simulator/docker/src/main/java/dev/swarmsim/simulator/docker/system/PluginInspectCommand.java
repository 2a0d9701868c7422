package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.dockerd.SystemBackend;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Reports that a plugin is not installed. A simulated node has none. */
@Command(
    name = "docker plugin inspect",
    customSynopsis = "docker plugin inspect [OPTIONS] PLUGIN [PLUGIN...]",
    description = "Display detailed information on one or more plugins")
final class PluginInspectCommand extends InspectingCommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return inspectEach(
        context, name -> CompletableFuture.failedFuture(SystemBackend.noSuchPlugin(name)));
  }
}
