package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.dockerd.NodeCertificates;
import dev.swarmsim.simulator.engine.dockerd.NodeFilter;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists nodes by host name, marking this node with a star. */
@Command(
    name = "docker node ls",
    customSynopsis = "docker node ls [OPTIONS]",
    description = "List nodes in the swarm")
final class NodeLsCommand extends Subcommand {
  private record Row(Node node, boolean self, NodeCertificates certificates) {
    String tlsStatus() {
      if (certificates.desired().isEmpty() || certificates.of(node).isEmpty()) {
        return "Unknown";
      }
      return certificates.of(node).equals(certificates.desired()) ? "Ready" : "Needs Rotation";
    }

    String hostname() {
      return node.getDescription().getHostname();
    }

    /** Leader, Reachable, Unreachable, or nothing for a worker. */
    String managerStatus() {
      if (!node.hasManagerStatus()) {
        return "";
      }
      ManagerStatus status = node.getManagerStatus();
      return status.getLeader()
          ? "Leader"
          : DisplayText.title(DisplayText.lower(status.getReachability()));
    }
  }

  private static final ListFormatter<Row> LISTING =
      new ListFormatter<>(
          "node.nodeContext",
          List.of(
              new ListFormatter.Column<>(
                  "ID",
                  "ID",
                  row -> row.node().getId() + (row.self() ? " *" : "  "),
                  row -> row.node().getId()),
              ListFormatter.Column.of("HOSTNAME", "Hostname", Row::hostname),
              ListFormatter.Column.of(
                  "STATUS",
                  "Status",
                  row -> DisplayText.title(DisplayText.state(row.node().getStatus().getState()))),
              ListFormatter.Column.of(
                  "AVAILABILITY",
                  "Availability",
                  row ->
                      DisplayText.title(
                          DisplayText.availability(row.node().getSpec().getAvailability()))),
              ListFormatter.Column.of("MANAGER STATUS", "ManagerStatus", Row::managerStatus),
              ListFormatter.Column.of(
                  "ENGINE VERSION",
                  "EngineVersion",
                  row -> row.node().getDescription().getEngineVersion())),
          List.of(
              ListFormatter.Column.of("SELF", "Self", row -> Boolean.toString(row.self())),
              ListFormatter.Column.of("TLS STATUS", "TLSStatus", Row::tlsStatus)));

  @Mixin private ListOptions options;

  @Override
  public void check() {
    filter();
    LISTING.check(options.format());
  }

  private NodeFilter filter() {
    return new NodeFilter(options.filters());
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context.daemon().nodes().list(filter()).thenAccept(nodes -> print(context, nodes));
  }

  private void print(CommandContext context, List<Node> nodes) {

    String self = context.engine().info().nodeId();
    NodeCertificates certificates = context.daemon().certificates();
    List<Row> rows =
        nodes.stream()
            .map(node -> new Row(node, node.getId().equals(self), certificates))
            .sorted(
                Comparator.comparing(Row::hostname, NaturalOrder.INSTANCE)
                    .thenComparing(row -> row.node().getId()))
            .toList();
    if (options.quiet()) {
      rows.forEach(row -> context.print(row.node().getId()));
      return;
    }
    context.printText(LISTING.print(rows, options.format()));
  }
}
