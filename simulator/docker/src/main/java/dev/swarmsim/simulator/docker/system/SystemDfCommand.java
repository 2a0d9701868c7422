package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.dockerd.DiskUsage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the number and disk usage of this node's images, containers and volumes. */
@Command(
    name = "docker system df",
    customSynopsis = "docker system df [OPTIONS]",
    description = "Show docker disk usage")
final class SystemDfCommand extends Subcommand {

  private record Row(String type, int total, int active, String size, String reclaimable) {}

  private static final ListFormatter<Row> LISTING =
      new ListFormatter<>(
          "formatter.diskUsageContext",
          List.of(
              ListFormatter.Column.of("TYPE", "Type", Row::type),
              ListFormatter.Column.of("TOTAL", "TotalCount", row -> Integer.toString(row.total())),
              ListFormatter.Column.of("ACTIVE", "Active", row -> Integer.toString(row.active())),
              ListFormatter.Column.of("SIZE", "Size", Row::size),
              ListFormatter.Column.of("RECLAIMABLE", "Reclaimable", Row::reclaimable)),
          List.of());

  @Option(
      names = {"-v", "--verbose"},
      description = "Shows each image, container and volume.")
  private boolean verbose;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    context.printText(verbose ? DiskUsageDetails.print(context) : summary(context));
    return Futures.done();
  }

  private static String summary(CommandContext context) {
    var engine = context.engine();
    DiskUsage usage = context.daemon().diskUsage();
    return LISTING.print(
        List.of(
            images(engine.images().list(), usage),
            row(
                "Containers",
                engine.containers(),
                one -> one.state().alive() || one.state() == Container.State.RESTARTING,
                usage::writtenBytes),
            row(
                "Local Volumes",
                engine.volumes().list(),
                one -> one.users() > 0,
                usage::volumeBytes),
            new Row("Build Cache", 0, 0, "0B", "0B")),
        "");
  }

  private static <T> Row row(
      String type, List<T> all, Predicate<T> active, ToLongFunction<T> bytes) {
    long size = all.stream().mapToLong(bytes).sum();
    long idle = all.stream().filter(active.negate()).mapToLong(bytes).sum();
    return row(type, all.size(), all.stream().filter(active).count(), size, idle);
  }

  private static Row images(List<ImageInfo> all, DiskUsage usage) {
    Predicate<ImageInfo> used = image -> image.containers() > 0;
    long size = usage.layerBytes(_ -> true);
    return row(
        "Images",
        all.size(),
        all.stream().filter(used).count(),
        size,
        size - usage.layerBytes(used));
  }

  private static Row row(String type, int total, long active, long size, long idle) {
    return new Row(
        type,
        total,
        (int) active,
        HumanSize.decimal(size),
        HumanSize.decimal(idle) + (size == 0 ? "" : " (" + idle * 100 / size + "%)"));
  }
}
