package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.dockerd.ContainerFilter;
import dev.swarmsim.simulator.engine.dockerd.Filters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows the current resource usage of containers. Simulated processes do no work, so all figures
 * are 0 except the memory and the process count.
 */
@Command(
    name = "docker stats",
    customSynopsis = "docker stats [OPTIONS] [CONTAINER...]",
    description = "Display a live stream of container(s) resource usage statistics")
final class StatsCommand extends Subcommand {
  private record Row(
      Container container, long usedBytes, long limitBytes, int processes, boolean noTrunc) {
    String memory() {
      return size(usedBytes) + " / " + size(limitBytes);
    }

    private static String size(long bytes) {
      return bytes == 0 ? "0B" : HumanSize.binary(bytes);
    }

    String memoryShare() {
      return String.format(
          Locale.ROOT, "%.2f%%", limitBytes == 0 ? 0 : 100.0 * usedBytes / limitBytes);
    }

    String id() {
      return noTrunc ? container.id() : DisplayText.shortId(container.id());
    }
  }

  private static final ListFormatter<Row> LISTING =
      new ListFormatter<>(
          "container.statsContext",
          List.of(
              ListFormatter.Column.of("CONTAINER ID", "ID", Row::id),
              ListFormatter.Column.of("NAME", "Name", row -> row.container().name()),
              ListFormatter.Column.of("CPU %", "CPUPerc", _ -> "0.00%"),
              ListFormatter.Column.of("MEM USAGE / LIMIT", "MemUsage", Row::memory),
              ListFormatter.Column.of("MEM %", "MemPerc", Row::memoryShare),
              ListFormatter.Column.of("NET I/O", "NetIO", _ -> "0B / 0B"),
              ListFormatter.Column.of("BLOCK I/O", "BlockIO", _ -> "0B / 0B"),
              ListFormatter.Column.of("PIDS", "PIDs", row -> Integer.toString(row.processes()))),
          List.of(ListFormatter.Column.of("CONTAINER", "Container", Row::id)));

  @Option(
      names = {"-a", "--all"},
      description = "Shows containers that do not run, too.")
  private boolean all;

  @Option(names = "--no-stream", description = "Shows the present figures only.")
  private boolean once;

  @Option(names = "--no-trunc", description = "Does not truncate ids.")
  private boolean noTrunc;

  @Option(names = "--format", description = "Prints each by a Go template, or as json.")
  private String format = "";

  @Override
  public void check() {
    if (!once) {
      throw DockerException.notSimulated("docker stats without --no-stream");
    }
    LISTING.check(format);
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    List<Row> rows = new ArrayList<>();
    if (arguments().isEmpty()) {
      context
          .daemon()
          .containers()
          .list(new ContainerFilter(Filters.NONE), all, 0)
          .forEach(container -> rows.add(row(context, container)));
    } else {
      arguments().forEach(name -> rows.add(row(context, context.engine().lifecycle().find(name))));
    }
    context.printText(LISTING.print(rows, format));
    return Futures.done();
  }

  private Row row(CommandContext context, Container container) {
    var stats = context.daemon().containers().stats(container);
    return new Row(
        container, stats.memoryBytes(), stats.memoryLimitBytes(), stats.processes(), noTrunc);
  }
}
