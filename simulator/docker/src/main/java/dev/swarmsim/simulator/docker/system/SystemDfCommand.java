package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.VolumeInfo;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints the number and disk usage of this node's images, containers and volumes. */
@Command(
    name = "docker system df",
    customSynopsis = "docker system df [OPTIONS]",
    description = "Show docker disk usage")
final class SystemDfCommand extends Subcommand {
  private static final int SIZE_DIGITS = 4;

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

  @Override
  public ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    var engine = context.engine();
    List<ImageInfo> images = engine.images().list();
    List<Container> containers = engine.containers();
    List<VolumeInfo> volumes = engine.volumes().list();
    int running = (int) containers.stream().filter(one -> one.state().alive()).count();
    int mounted = (int) volumes.stream().filter(volume -> volume.users() > 0).count();
    context.printText(
        LISTING.print(
            List.of(
                images(images),
                new Row("Containers", containers.size(), running, "0B", "0B"),
                new Row("Local Volumes", volumes.size(), mounted, "0B", "0B"),
                new Row("Build Cache", 0, 0, "0B", "0B")),
            ""));
    return Futures.done();
  }

  private static Row images(List<ImageInfo> images) {
    long size = images.stream().mapToLong(ImageInfo::sizeBytes).sum();
    long idle =
        images.stream()
            .filter(image -> image.containers() == 0)
            .mapToLong(ImageInfo::sizeBytes)
            .sum();
    int active = (int) images.stream().filter(image -> image.containers() > 0).count();
    long percent = size == 0 ? 0 : idle * 100 / size;
    return new Row(
        "Images",
        images.size(),
        active,
        HumanSize.decimal(size, SIZE_DIGITS),
        String.format(Locale.ROOT, "%s (%d%%)", HumanSize.decimal(idle, SIZE_DIGITS), percent));
  }
}
