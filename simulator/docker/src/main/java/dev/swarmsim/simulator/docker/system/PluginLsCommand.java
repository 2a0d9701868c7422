package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the installed plugins. A simulated node has none. */
@Command(
    name = "docker plugin ls",
    customSynopsis = "docker plugin ls [OPTIONS]",
    description = "List plugins")
final class PluginLsCommand extends Subcommand {
  private static final ListFormatter<Void> LISTING =
      new ListFormatter<>(
          "plugin.pluginContext",
          List.of(
              ListFormatter.Column.of("ID", "ID", none -> ""),
              ListFormatter.Column.of("NAME", "Name", none -> ""),
              ListFormatter.Column.of("DESCRIPTION", "Description", none -> ""),
              ListFormatter.Column.of("ENABLED", "Enabled", none -> "")),
          List.of());

  @Mixin private ListOptions options;

  @Override
  public ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    if (!options.quiet()) {
      context.printText(LISTING.print(List.of(), options.format()));
    }
    return Futures.done();
  }
}
