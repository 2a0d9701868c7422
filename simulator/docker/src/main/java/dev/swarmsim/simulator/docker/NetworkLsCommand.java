package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.NetworkFilter;
import dev.swarmsim.simulator.engine.NetworkInfo;
import dev.swarmsim.simulator.scenario.text.NaturalOrder;
import dev.swarmsim.simulator.time.VirtualClock;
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

/** Lists networks, by name: the swarm's as far as the node may know them, and its own. */
@Command(
    name = "docker network ls",
    customSynopsis = "docker network ls [OPTIONS]",
    description = "List networks")
final class NetworkLsCommand extends DockerCommand {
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

    /** As Go prints a time: {@code 2026-11-23 21:41:16.256 +0000 UTC}. */
    private static String goTime(Instant moment) {
      String date = moment.toString().replace('T', ' ').replace("Z", "");
      return date.replaceFirst("(\\.\\d*?)0+$", "$1") + " +0000 UTC";
    }
  }

  private static final Listing<Row> LISTING =
      new Listing<>(
              "network.networkContext",
              List.of(
                  Listing.Column.of("NETWORK ID", "ID", Row::id),
                  Listing.Column.of("NAME", "Name", row -> row.network().name()),
                  Listing.Column.of("DRIVER", "Driver", row -> row.network().driver()),
                  Listing.Column.of("SCOPE", "Scope", row -> row.network().scope())),
              List.of(
                  Listing.Column.of("IPV4", "IPv4", row -> "false"),
                  Listing.Column.of(
                      "IPV6",
                      "IPv6",
                      row -> Boolean.toString(row.network().network().getSpec().getIpv6())),
                  Listing.Column.of(
                      "INTERNAL",
                      "Internal",
                      row -> Boolean.toString(row.network().network().getSpec().getInternal())),
                  Listing.Column.of("LABELS", "Labels", Row::shownLabels),
                  Listing.Column.of("CREATED AT", "CreatedAt", Row::createdAt)))
          .withLabels(Row::labels);

  @Mixin private ListOptions options;

  @Option(names = "--no-trunc", description = "Prints whole ids.")
  private boolean whole;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  void check() {
    filter();
    LISTING.check(options.format());
  }

  private NetworkFilter filter() {
    return new NetworkFilter(options.filters());
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    return session
        .daemon()
        .networks()
        .list(filter())
        .thenAccept(networks -> print(session, networks));
  }

  private void print(Session session, List<NetworkInfo> networks) {

    List<Row> rows =
        networks.stream()
            .map(network -> new Row(network, whole))
            .sorted(
                Comparator.comparing((Row row) -> row.network().name(), NaturalOrder.INSTANCE)
                    .thenComparing(row -> row.network().id()))
            .toList();
    if (options.quiet()) {
      rows.forEach(row -> session.print(row.id()));
      return;
    }
    session.printText(LISTING.print(rows, options.format()));
  }
}
