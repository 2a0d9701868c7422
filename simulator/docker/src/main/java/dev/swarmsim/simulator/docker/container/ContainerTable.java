package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.docker.output.Ports;
import dev.swarmsim.simulator.docker.output.TabWriter;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.dockerd.DiskUsage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats containers for {@code docker ps} and {@code docker system df -v}. */
public final class ContainerTable {
  /** The format of {@code docker ps --size}. */
  static final String WITH_SIZE =
      "table {{.ID}}\t{{.Image}}\t{{.Command}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}"
          + "\t{{.Names}}\t{{.Size}}";

  private static final int SIZE_DIGITS = 3;
  private static final int COMMAND_LENGTH = 20;
  private static final int MOUNT_LENGTH = 15;

  private record Row(
      Container container,
      Image content,
      DiskUsage usage,
      long now,
      boolean noTrunc,
      boolean sized) {
    String id() {
      return noTrunc ? container.id() : DisplayText.shortId(container.id());
    }

    String command() {
      String text =
          noTrunc ? container.command() : DisplayText.ellipsis(container.command(), COMMAND_LENGTH);
      return Json.compact(text);
    }

    String status() {
      return ContainerJson.status(container, now);
    }

    String ports() {
      return container.state().alive()
          ? Ports.ofContainer(container, ContainerJson.unpublishedPorts(container, content))
          : "";
    }

    String createdAt() {
      long second = Math.floorDiv(container.createdAtNanos(), 1_000_000_000L) * 1_000_000_000L;
      return Rfc3339.text(second).replace('T', ' ').replace("Z", " +0000 UTC");
    }

    private List<Mount> mounted() {
      return container.task().getSpec().getContainer().getMountsList();
    }

    String volumes() {
      long volumes =
          mounted().stream().filter(mount -> mount.getType() == Mount.Type.VOLUME).count();
      return Long.toString(volumes);
    }

    String mounts() {
      return mounted().stream()
          .map(mount -> mount.getSource().isEmpty() ? mount.getTarget() : mount.getSource())
          .map(name -> noTrunc ? name : DisplayText.ellipsis(name, MOUNT_LENGTH))
          .collect(Collectors.joining(","));
    }

    String networks() {
      List<String> names =
          container.task().getNetworksList().stream()
              .map(attachment -> attachment.getNetwork().getSpec().getAnnotations().getName())
              .toList();
      return names.isEmpty() ? "bridge" : String.join(",", names);
    }

    String image() {
      String image = container.task().getSpec().getContainer().getImage();
      return noTrunc ? image : ImageName.inTable(image);
    }

    String written() {
      return HumanSize.decimal(usage.writtenBytes(container), SIZE_DIGITS);
    }

    String size() {
      if (!sized) {
        return "0B";
      }
      return "%s (virtual %s)"
          .formatted(written(), HumanSize.decimal(usage.virtualBytes(container), SIZE_DIGITS));
    }

    String created() {
      return HumanDuration.of(now - container.createdAtNanos()) + " ago";
    }
  }

  private static final ListFormatter<Row> LISTING =
      new ListFormatter<>(
              "formatter.ContainerContext",
              List.of(
                  ListFormatter.Column.of("CONTAINER ID", "ID", Row::id),
                  ListFormatter.Column.of("IMAGE", "Image", Row::image),
                  ListFormatter.Column.of("COMMAND", "Command", Row::command),
                  ListFormatter.Column.of("CREATED", "RunningFor", Row::created),
                  ListFormatter.Column.of("STATUS", "Status", Row::status),
                  ListFormatter.Column.of("PORTS", "Ports", Row::ports),
                  ListFormatter.Column.of("NAMES", "Names", row -> row.container().name())),
              List.of(
                  ListFormatter.Column.of("CREATED AT", "CreatedAt", Row::createdAt),
                  ListFormatter.Column.of("LOCAL VOLUMES", "LocalVolumes", Row::volumes),
                  ListFormatter.Column.of("MOUNTS", "Mounts", Row::mounts),
                  ListFormatter.Column.of("NETWORKS", "Networks", Row::networks),
                  ListFormatter.Column.of("PLATFORM", "Platform", _ -> null),
                  ListFormatter.Column.of("SIZE", "Size", Row::size),
                  ListFormatter.Column.of("STATE", "State", row -> row.container().state().word()),
                  ListFormatter.Column.of("LABELS", "Labels", row -> labelText(row.container()))))
          .withLabels(row -> labels(row.container()));

  private ContainerTable() {}

  static void check(String format) {
    LISTING.check(format);
  }

  /** Formats containers of the command's node; an empty format means the default table. */
  static String print(
      CommandContext context, List<Container> containers, boolean noTrunc, String format) {
    // Measuring reads all files, so it is skipped unless the format prints the size.
    boolean sized = format.contains("Size") || format.contains("json");
    return LISTING.print(rows(context, containers, noTrunc, sized), format);
  }

  /** Returns the table of {@code docker compose ps}. */
  public static String ofProject(CommandContext context, List<Container> containers) {
    var table = new TabWriter();
    table.add(List.of("NAME", "IMAGE", "COMMAND", "SERVICE", "CREATED", "STATUS", "PORTS"));
    for (Row row : rows(context, containers, false, false)) {
      String name = row.container().name();
      String service = labels(row.container()).getOrDefault("com.docker.compose.service", "");
      table.add(
          List.of(
              name,
              row.image(),
              row.command(),
              service,
              row.created(),
              row.status(),
              row.ports().replace(":::", "[::]:")));
    }
    return table.render();
  }

  /** Returns the disk usage table of all containers of the command's node. */
  public static String diskUsage(CommandContext context) {
    var table = new TabWriter();
    table.add(
        List.of(
            "CONTAINER ID",
            "IMAGE",
            "COMMAND",
            "LOCAL VOLUMES",
            "SIZE",
            "CREATED",
            "STATUS",
            "NAMES"));
    for (Row row : rows(context, context.daemon().containers().all(), false, true)) {
      table.add(
          List.of(
              row.id(),
              row.image(),
              row.command(),
              row.volumes(),
              row.written(),
              row.created(),
              row.status(),
              row.container().name()));
    }
    return table.render();
  }

  private static List<Row> rows(
      CommandContext context, List<Container> containers, boolean noTrunc, boolean sized) {
    long now = context.clock().nowNanos();
    DiskUsage usage = context.daemon().diskUsage();
    return containers.stream()
        .map(container ->
            new Row(
                container,
                context.daemon().containers().image(container),
                usage,
                now,
                noTrunc,
                sized))
        .toList();
  }

  private static Map<String, String> labels(Container container) {
    return ContainerJson.labels(container);
  }

  private static String labelText(Container container) {
    return labels(container).entrySet().stream()
        .map(label -> label.getKey() + "=" + label.getValue())
        .sorted()
        .collect(Collectors.joining(","));
  }
}
