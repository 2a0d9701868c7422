package dev.swarmsim.simulator.docker.network;

import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.NetworkInfo;
import dev.swarmsim.simulator.engine.dockerd.NetworkFilter;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists local networks and the swarm networks visible to this node, by name. */
@Command(
    name = "docker network ls",
    customSynopsis = "docker network ls [OPTIONS]",
    description = "List networks")
final class NetworkLsCommand extends Subcommand {
  private static final int SHORT_ID = 12;

  private record Row(NetworkInfo network, boolean whole) {
    String id() {
      return whole ? network.id() : network.id().substring(0, SHORT_ID);
    }

    Map<String, String> labels() {
      return network.network().getSpec().getAnnotations().getLabelsMap();
    }

    String shownLabels() {
      return new TreeMap<>(labels())
          .entrySet().stream()
              .map(label -> label.getKey() + "=" + label.getValue())
              .collect(Collectors.joining(","));
    }

    String createdAt() {
      Instant created = VirtualClock.EPOCH.plusNanos(network.network().getMeta().getCreatedAt());
      return goTime(created);
    }

    /** Formats a time like Go: {@code 2026-11-23 21:41:16.256 +0000 UTC}. */
    private static String goTime(Instant time) {
      String date = time.toString().replace('T', ' ').replace("Z", "");
      return date.replaceFirst("(\\.\\d*?)0+$", "$1") + " +0000 UTC";
    }
  }

  private static final ListFormatter<Row> LISTING =
      new ListFormatter<>(
              "network.networkContext",
              List.of(
                  ListFormatter.Column.of("NETWORK ID", "ID", Row::id),
                  ListFormatter.Column.of("NAME", "Name", row -> row.network().name()),
                  ListFormatter.Column.of("DRIVER", "Driver", row -> row.network().driver()),
                  ListFormatter.Column.of("SCOPE", "Scope", row -> row.network().scope())),
              List.of(
                  ListFormatter.Column.of("IPV4", "IPv4", _ -> "false"),
                  ListFormatter.Column.of(
                      "IPV6",
                      "IPv6",
                      row -> Boolean.toString(row.network().network().getSpec().getIpv6())),
                  ListFormatter.Column.of(
                      "INTERNAL",
                      "Internal",
                      row -> Boolean.toString(row.network().network().getSpec().getInternal())),
                  ListFormatter.Column.of("LABELS", "Labels", Row::shownLabels),
                  ListFormatter.Column.of("CREATED AT", "CreatedAt", Row::createdAt)))
          .withLabels(Row::labels);

  @Mixin private ListOptions options;

  @Option(names = "--no-trunc", description = "Prints whole ids.")
  private boolean whole;

  @Override
  public void check() {
    filter();
    LISTING.check(options.format());
  }

  private NetworkFilter filter() {
    return new NetworkFilter(options.filters());
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context
        .daemon()
        .networks()
        .list(filter())
        .thenAccept(networks -> print(context, networks));
  }

  private void print(CommandContext context, List<NetworkInfo> networks) {

    List<Row> rows =
        networks.stream()
            .map(network -> new Row(network, whole))
            .sorted(
                Comparator.comparing((Row row) -> row.network().name(), NaturalOrder.INSTANCE)
                    .thenComparing(row -> row.network().id()))
            .toList();
    if (options.quiet()) {
      rows.forEach(row -> context.print(row.id()));
      return;
    }
    context.printText(LISTING.print(rows, options.format()));
  }
}
