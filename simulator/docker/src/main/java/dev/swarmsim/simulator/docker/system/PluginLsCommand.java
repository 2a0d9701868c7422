package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.PluginInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the installed plugins. */
@Command(
    name = "docker plugin ls",
    customSynopsis = "docker plugin ls [OPTIONS]",
    description = "List plugins")
final class PluginLsCommand extends Subcommand {
  private static final int SHORT_ID = 12;
  private static final ListFormatter<PluginInfo> LISTING =
      new ListFormatter<>(
          "plugin.pluginContext",
          List.of(
              ListFormatter.Column.of("ID", "ID", PluginLsCommand::shortId),
              ListFormatter.Column.of("NAME", "Name", PluginInfo::name),
              ListFormatter.Column.of("DESCRIPTION", "Description", PluginInfo::description),
              ListFormatter.Column.of("ENABLED", "Enabled", _ -> "true")),
          List.of());

  @Mixin private ListOptions options;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    List<PluginInfo> plugins = context.daemon().system().plugins(options.filters());
    if (options.quiet()) {
      plugins.forEach(plugin -> context.print(shortId(plugin)));
    } else {
      context.printText(LISTING.print(plugins, options.format()));
    }
    return Futures.done();
  }

  private static String shortId(PluginInfo plugin) {
    return plugin.id().substring(0, SHORT_ID);
  }
}
