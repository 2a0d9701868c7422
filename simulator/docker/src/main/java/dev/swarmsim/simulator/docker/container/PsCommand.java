package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.docker.output.Ports;
import dev.swarmsim.simulator.dockerd.ContainerFilter;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.json.ContainerJson;
import dev.swarmsim.simulator.json.HumanDuration;
import dev.swarmsim.simulator.json.Json;
import dev.swarmsim.simulator.json.Rfc3339;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists this node's containers, newest first. */
@Command(
    name = "docker ps",
    customSynopsis = "docker ps [OPTIONS]",
    description = "List containers")
final class PsCommand extends Subcommand {
  private static final int COMMAND_LENGTH = 20;
  private static final int MOUNT_LENGTH = 15;

  private record Row(Container container, long now, boolean noTrunc) {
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
      return container.state().alive() ? Ports.ofContainer(container) : "";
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
                  ListFormatter.Column.of("PLATFORM", "Platform", row -> null),
                  ListFormatter.Column.of("SIZE", "Size", row -> "0B (virtual 1.98MB)"),
                  ListFormatter.Column.of("STATE", "State", row -> row.container().state().word()),
                  ListFormatter.Column.of("LABELS", "Labels", row -> labelText(row.container()))))
          .withLabels(row -> labels(row.container()));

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

  @Override
  public ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  public void check() {
    filter();
    LISTING.check(options.format());
  }

  private ContainerFilter filter() {
    return new ContainerFilter(options.filters());
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {

    long now = context.clock().nowNanos();
    List<Row> rows =
        context.daemon().containers().list(filter(), all, latest ? 1 : last).stream()
            .map(container -> new Row(container, now, noTrunc))
            .toList();
    if (options.quiet()) {
      rows.forEach(row -> context.print(row.id()));
    } else {
      context.printText(LISTING.print(rows, options.format()));
    }
    return Futures.done();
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
