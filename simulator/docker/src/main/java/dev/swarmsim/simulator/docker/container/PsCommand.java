package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.dockerd.ContainerFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists this node's containers, newest first. */
@Command(
    name = "docker ps",
    customSynopsis = "docker ps [OPTIONS]",
    description = "List containers")
final class PsCommand extends Subcommand {
  @Mixin private ListOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "Shows ended containers, too.")
  private boolean all;

  @Option(names = "--no-trunc", description = "Does not truncate ids and commands.")
  private boolean noTrunc;

  @Option(
      names = {"-n", "--last"},
      paramLabel = "N",
      description = "Shows the N newest, ended ones too.")
  private int last = -1;

  @Option(
      names = {"-l", "--latest"},
      description = "Shows the newest container, in any state.")
  private boolean latest;

  @Option(
      names = {"-s", "--size"},
      description = "Shows file sizes.")
  private boolean size;

  @Override
  public void check() {
    filter();
    ContainerTable.check(options.format());
  }

  private ContainerFilter filter() {
    return new ContainerFilter(options.filters());
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {

    List<Container> containers =
        context.daemon().containers().list(filter(), all, latest ? 1 : last);
    context.listed(containers);
    if (options.quiet()) {
      containers.forEach(one -> context.print(noTrunc ? one.id() : DisplayText.shortId(one.id())));
    } else {
      boolean addSize = size && List.of("", "table").contains(options.format());
      context.printText(
          ContainerTable.print(
              context, containers, noTrunc, addSize ? ContainerTable.WITH_SIZE : options.format()));
    }
    return Futures.done();
  }
}
