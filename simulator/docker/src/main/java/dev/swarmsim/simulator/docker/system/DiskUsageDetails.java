package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.container.ContainerTable;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.TabWriter;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.LocalImage;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.dockerd.DiskUsage;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import java.util.List;

/** Formats the tables of {@code docker system df --verbose}. */
final class DiskUsageDetails {
  private static final int IMAGE_SIZE_DIGITS = 3;

  private DiskUsageDetails() {}

  static String print(CommandContext context) {
    return String.join(
        "\n",
        "Images space usage:\n",
        images(context),
        "Containers space usage:\n",
        ContainerTable.diskUsage(context),
        "Local Volumes space usage:\n",
        volumes(context),
        "Build cache usage: 0B\n",
        table("CACHE ID", "CACHE TYPE", "SIZE", "CREATED", "LAST USED", "USAGE", "SHARED")
            .render());
  }

  /** Lists each image under its first tag. */
  private static String images(CommandContext context) {
    TabWriter table =
        table(
            "REPOSITORY",
            "TAG",
            "IMAGE ID",
            "CREATED",
            "SIZE",
            "SHARED SIZE",
            "UNIQUE SIZE",
            "CONTAINERS");
    DiskUsage usage = context.daemon().diskUsage();
    for (LocalImage local : usage.images()) {
      ImageInfo image = local.info();
      long shared = usage.sharedBytes(local);
      ImageName name = ImageName.of(image.tags().stream().findFirst().orElse("<none>:<none>"));
      table.add(
          List.of(
              name.repository(),
              name.tag(),
              DisplayText.shortId(image.id().replace("sha256:", "")),
              HumanDuration.of(context.clock().nowNanos() - image.createdAtNanos()) + " ago",
              HumanSize.decimal(image.sizeBytes(), IMAGE_SIZE_DIGITS),
              HumanSize.decimal(shared),
              HumanSize.decimal(image.sizeBytes() - shared),
              Integer.toString(image.containers())));
    }
    return table.render();
  }

  private static String volumes(CommandContext context) {
    TabWriter table = table("VOLUME NAME", "LINKS", "SIZE");
    for (VolumeInfo volume : context.engine().volumes().list()) {
      table.add(
          List.of(
              volume.name(),
              Integer.toString(volume.users()),
              HumanSize.decimal(context.daemon().diskUsage().volumeBytes(volume))));
    }
    return table.render();
  }

  private static TabWriter table(String... headings) {
    var table = new TabWriter();
    table.add(List.of(headings));
    return table;
  }
}
