package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.engine.json.PluginJson;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints installed plugins as JSON. */
@Command(
    name = "docker plugin inspect",
    customSynopsis = "docker plugin inspect [OPTIONS] PLUGIN [PLUGIN...]",
    description = "Display detailed information on one or more plugins")
final class PluginInspectCommand extends InspectingCommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return inspectLocal(context, name -> PluginJson.of(context.daemon().system().plugin(name)));
  }
}
