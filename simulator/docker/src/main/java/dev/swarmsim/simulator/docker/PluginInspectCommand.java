package dev.swarmsim.simulator.docker;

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
  CompletableFuture<Void> run(Session session) {
    return inspectEach(
        session, name -> CompletableFuture.failedFuture(SystemBackend.noSuchPlugin(name)));
  }
}
