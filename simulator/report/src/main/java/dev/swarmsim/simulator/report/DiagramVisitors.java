package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.cluster.ClusterView;
import dev.swarmsim.simulator.cluster.VisitorPath;
import dev.swarmsim.simulator.cluster.diagram.DiagramRows;
import dev.swarmsim.simulator.cluster.diagram.ObjectDrawing;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Writes the rows about visitors: for each published TCP port, the share of requests that is
 * served, and examples of the paths that they take.
 *
 * <p>No request is sent, so the run stays the same. Visitors enter evenly at all nodes that have
 * power, as behind a load balancer that checks its machines, and then follow that node's routing
 * mesh. In a large swarm the share is that of a sample.
 */
final class DiagramVisitors {
  private static final int MAX_PORTS = 12;
  private static final int MAX_ENTRIES = 8;
  private static final int MAX_VISITS = 256;
  private static final int MAX_EXAMPLES = 16;

  /** Routes follow a change with a delay: gossip drops an unreachable node's tasks after 5 s. */
  private static final long SETTLE_NANOS = 7_000_000_000L;

  private static final long INTERVAL_NANOS = 200_000_000;

  /** Ports times containers that are examined per interval; a larger swarm is read less often. */
  private static final int WORK_PER_INTERVAL = 100;

  private final DiagramRows rows;
  private final ClusterView look;
  private final ObjectDrawing objects;
  private final DiagramMachines machines;
  private long settledNanos;
  private long dueNanos = Long.MAX_VALUE;
  private long earliestNanos;

  DiagramVisitors(
      DiagramRows rows, ClusterView look, ObjectDrawing objects, DiagramMachines machines) {
    this.rows = rows;
    this.look = look;
    this.objects = objects;
    this.machines = machines;
  }

  /** Called when a machine, link, container or stored object has changed. */
  void unsettle() {
    settledNanos = look.nowNanos() + SETTLE_NANOS;
    dueNanos = earliestNanos;
  }

  boolean isDue(long timeNanos) {
    return timeNanos >= dueNanos;
  }

  void poll() {
    SortedMap<Integer, String> ports = objects.publishedPorts();
    List<String> powered =
        ports.isEmpty()
            ? List.of()
            : objects.nodeNames().stream().filter(machines::hasPower).toList();
    var keys = new TreeSet<String>();
    ports.entrySet().stream()
        .limit(MAX_PORTS)
        .forEach(port -> {
          keys.add(port.getKey().toString());
          write(port.getKey(), port.getValue(), entries(powered, port.getKey(), port.getValue()));
        });
    rows.retain("visits", keys);
    earliestNanos =
        look.nowNanos()
            + INTERVAL_NANOS
                * (1 + (long) keys.size() * machines.containerCount() / WORK_PER_INTERVAL);
    dueNanos = look.nowNanos() < settledNanos ? earliestNanos : Long.MAX_VALUE;
  }

  /** A port in host mode is open only where a task runs, and a load balancer would know that. */
  private List<String> entries(List<String> powered, int port, String service) {
    List<String> all =
        objects.isHostMode(port)
            ? powered.stream().filter(node -> machines.runs(node, service)).toList()
            : powered;
    // Without a cut link or a stopped daemon, all nodes have the same routes within 200 ms.
    boolean alike =
        machines.containerCount() > WORK_PER_INTERVAL
            && !objects.isHostMode(port)
            && machines.areInContact();
    int count = Math.min(alike ? 1 : MAX_ENTRIES, all.size());
    return IntStream.range(0, count).mapToObj(i -> all.get(i * all.size() / count)).toList();
  }

  private void write(int port, String service, List<String> entries) {
    var served = new TreeMap<String, List<String>>();
    var failed = new TreeMap<String, List<String>>();
    double sum = 0;
    for (int cursor = 0; cursor < entries.size(); cursor++) {
      List<VisitorPath> visits =
          look.preview(entries.get(cursor), port, cursor, MAX_VISITS / entries.size());
      sum += visits.stream().filter(VisitorPath::served).count() / (double) visits.size();
      for (VisitorPath visit : visits) {
        (visit.served() ? served : failed)
            .putIfAbsent(
                visit.node() + " " + visit.unit(),
                List.of(visit.node(), visit.unit(), visit.failure()));
      }
    }
    double share = entries.isEmpty() ? 0 : sum / entries.size();
    rows.set(
        "visits",
        Integer.toString(port),
        new JsonObject()
            .put("workload", service)
            // Rounded down, so that 100 means all.
            .put("percent", (long) (share * 100 + 1e-9))
            .put("served", examples(served))
            .put("failed", examples(failed))
            .build());
  }

  private static List<List<String>> examples(SortedMap<String, List<String>> paths) {
    List<List<String>> all = List.copyOf(paths.values());
    int count = Math.min(MAX_EXAMPLES, all.size());
    return IntStream.range(0, count).mapToObj(i -> all.get(i * all.size() / count)).toList();
  }
}
