package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.cluster.PublishedPort;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.VisitorPath;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.runner.meter.OutageMeter;
import dev.swarmsim.simulator.runner.meter.Visitors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Writes the rows about {@link Visitors}: for each published TCP port, the share of requests that
 * is served, and examples of the paths that they take.
 */
final class DiagramVisitors {
  private static final int MAX_PORTS = 12;
  private static final int MAX_EXAMPLES = 16;

  private final DiagramRows rows;
  private final SimCluster cluster;
  private final Visitors visitors;
  private final Supplier<Map<String, Map<Integer, String>>> unlisted;
  private Map<String, Map<Integer, String>> writtenUnlisted = Map.of();
  private List<Visitors.OfPort> written = List.of();

  /**
   * @param unlisted supplies, by machine, the open ports that the managers do not know
   */
  DiagramVisitors(
      DiagramRows rows, SimCluster cluster, Supplier<Map<String, Map<Integer, String>>> unlisted) {
    this.unlisted = unlisted;
    this.rows = rows;
    this.cluster = cluster;
    this.visitors = new Visitors(cluster, this::ports);
    OutageMeter.watchVisitors(visitors, this::write);
  }

  /** Reads the routes now, without waiting for the meter. */
  void poll() {
    write(visitors.read());
  }

  /** The machines may be read after the meter has seen their change. */
  void pollIfUnlistedChanged() {
    if (!unlisted.get().equals(writtenUnlisted)) {
      poll();
    }
  }

  private List<Visitors.OfPort> withUnlisted(List<Visitors.OfPort> listed) {
    writtenUnlisted = new TreeMap<>(unlisted.get());
    var machines = new TreeMap<Integer, List<String>>();
    writtenUnlisted.forEach((machine, ports) ->
        ports
            .keySet()
            .forEach(port -> machines.computeIfAbsent(port, _ -> new ArrayList<>()).add(machine)));
    listed.forEach(port -> machines.remove(port.port()));
    var all = new ArrayList<>(listed);
    machines.forEach((port, open) -> {
      if (all.size() < MAX_PORTS) {
        all.add(visitors.readUnlisted(port, writtenUnlisted.get(open.getFirst()).get(port), open));
      }
    });
    return all;
  }

  private List<PublishedPort> ports() {
    List<PublishedPort> ports = cluster.publishedPorts();
    return ports.subList(0, Math.min(MAX_PORTS, ports.size()));
  }

  private void write(List<Visitors.OfPort> listed) {
    List<Visitors.OfPort> ports = withUnlisted(listed);
    if (ports.equals(written)) {
      return;
    }
    written = ports;
    rows.advanceTo(cluster.view().nowNanos());
    var keys = new TreeSet<String>();
    for (Visitors.OfPort port : ports) {
      var served = new TreeMap<String, List<String>>();
      var failed = new TreeMap<String, List<String>>();
      for (VisitorPath path : port.paths()) {
        (path.served() ? served : failed)
            .putIfAbsent(
                path.node() + " " + path.unit(), List.of(path.node(), path.unit(), path.failure()));
      }
      keys.add(Integer.toString(port.port()));
      rows.set(
          "visits",
          Integer.toString(port.port()),
          new JsonObject()
              .put("workload", port.workload())
              .put("percent", port.percent())
              .put("served", examples(served))
              .put("failed", examples(failed))
              .build());
    }
    rows.retain("visits", keys);
  }

  private static List<List<String>> examples(SortedMap<String, List<String>> paths) {
    List<List<String>> all = List.copyOf(paths.values());
    int count = Math.min(MAX_EXAMPLES, all.size());
    return IntStream.range(0, count).mapToObj(i -> all.get(i * all.size() / count)).toList();
  }
}
