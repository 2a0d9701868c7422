package dev.swarmsim.simulator.docker;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the installed plugins. A simulated node has none. */
@Command(
    name = "docker plugin ls",
    customSynopsis = "docker plugin ls [OPTIONS]",
    description = "List plugins")
final class PluginLsCommand extends DockerCommand {
  private static final Listing<Void> LISTING =
      new Listing<>(
          "plugin.pluginContext",
          List.of(
              Listing.Column.of("ID", "ID", none -> ""),
              Listing.Column.of("NAME", "Name", none -> ""),
              Listing.Column.of("DESCRIPTION", "Description", none -> ""),
              Listing.Column.of("ENABLED", "Enabled", none -> "")),
          List.of());

  @Mixin private ListOptions options;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    if (!options.quiet()) {
      session.printText(LISTING.print(List.of(), options.format()));
    }
    return Futures.done();
  }
}
