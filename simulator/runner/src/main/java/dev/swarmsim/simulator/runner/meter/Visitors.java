package dev.swarmsim.simulator.runner.meter;

import dev.swarmsim.simulator.run.cluster.PublishedPort;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.VisitorPath;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Computes the share of requests to each published port that is served.
 *
 * <p>No request is sent, so the run stays the same. Visitors enter evenly at all nodes that have
 * power, as behind a load balancer that checks its machines, and then follow that node's routes. In
 * a large cluster the share is that of a sample.
 *
 * @param ports supplies the ports in ascending order
 */
public record Visitors(SimCluster cluster, Supplier<List<PublishedPort>> ports) {
  /** Up to this number of nodes, visitors enter at each of them. */
  private static final int MAX_ENTRIES = 32;

  private static final int SAMPLED_ENTRIES = 8;

  /**
   * Budget for the nodes and replicas that one reading examines. With many ports and replicas,
   * visitors enter at fewer nodes to stay near it.
   */
  private static final int MAX_WORK = 200_000;

  /** How many of a node's backends are tried. */
  private static final int MAX_BACKENDS = 64;

  /**
   * The visitors of one port.
   *
   * @param servedShare from 0 to 1
   * @param paths the distinct paths that their requests take
   * @param failures why some are not served, one reason of each kind
   * @param work about how many nodes and replicas were looked at
   */
  public record OfPort(
      int port,
      String workload,
      double servedShare,
      List<VisitorPath> paths,
      List<FactReason> failures,
      long work) {
    /** Returns the served share, rounded down, so that 100 means all. */
    public long percent() {
      return (long) (servedShare * 100 + 1e-9);
    }
  }

  /** Follows the visitors of all published ports. */
  public Visitors(SimCluster cluster) {
    this(cluster, cluster::publishedPorts);
  }

  /** Returns the present state of each port. */
  public List<OfPort> read() {
    List<PublishedPort> published = ports.get();
    if (published.isEmpty()) {
      return List.of();
    }
    Facts facts = cluster.facts();
    var nodes = new ArrayList<>(cluster.view().names());
    nodes.removeIf(node -> !hasPower(node) || facts.node(node) == Facts.NodeState.NONE);
    long size = (long) nodes.size() + facts.running(Optional.empty(), Optional.empty());
    long affordable = Math.max(1, MAX_WORK / Math.max(1, size * published.size()));
    var visited = new ArrayList<OfPort>();
    for (PublishedPort port : published) {
      List<String> open = nodes.stream().filter(port.isOpenOn()).toList();
      visited.add(visit(port, entries(open, affordable), size));
    }
    return List.copyOf(visited);
  }

  /**
   * Returns the state of a port that the managers do not list, and that some machines have open.
   */
  public OfPort readUnlisted(int port, String workload, List<String> machines) {
    var open = new PublishedPort(port, workload, machines::contains);
    return visit(open, entries(machines, MAX_ENTRIES), machines.size());
  }

  private static List<String> entries(List<String> all, long affordable) {
    if (all.size() <= Math.min(MAX_ENTRIES, affordable)) {
      return all;
    }
    int count = (int) Math.min(SAMPLED_ENTRIES, affordable);
    return IntStream.range(0, count).mapToObj(i -> all.get(i * all.size() / count)).toList();
  }

  private OfPort visit(PublishedPort port, List<String> entries, long size) {
    var paths = new LinkedHashSet<VisitorPath>();
    var failures = new ArrayList<FactReason>();
    double sum = 0;
    for (int cursor = 0; cursor < entries.size(); cursor++) {
      String entry = entries.get(cursor);
      List<VisitorPath> visits = cluster.view().preview(entry, port.number(), cursor, MAX_BACKENDS);
      int served = 0;
      for (VisitorPath path : visits) {
        served += path.served() ? 1 : 0;
        if (paths.add(path) && !path.served()) {
          failures.add(reason(entry, path));
        }
      }
      sum += served / (double) Math.max(1, visits.size());
    }
    return new OfPort(
        port.number(),
        port.workload(),
        sum / Math.max(1, entries.size()),
        List.copyOf(paths),
        entries.isEmpty() ? List.of(Kind.NOT_FORWARDED.of()) : FactReason.merged(failures),
        size * Math.max(1, entries.size()));
  }

  /** Returns why some request to a port of a node is not served. */
  public FactReason whyUnserved(String node, int port) {
    if (!hasPower(node)) {
      return Kind.MACHINE_OFF.of(node);
    }
    return cluster.view().preview(node, port, 0, MAX_BACKENDS).stream()
        .filter(path -> !path.served())
        .findFirst()
        .map(path -> reason(node, path))
        .orElse(Kind.NOT_FORWARDED.of(node));
  }

  private FactReason reason(String entry, VisitorPath failed) {
    if (!cluster.view().names().contains(failed.node())) {
      return Kind.NOT_FORWARDED.of(entry).quoting(failed.failure());
    }
    return hasPower(failed.node())
        ? Kind.NOT_SERVED.of(failed.node()).quoting(failed.failure())
        : Kind.ROUTED_TO_LOST_NODE.of(failed.node());
  }

  private boolean hasPower(String node) {
    return cluster.infrastructure().machine(node).powered();
  }
}
