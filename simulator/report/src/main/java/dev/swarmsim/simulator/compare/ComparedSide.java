package dev.swarmsim.simulator.compare;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.simulator.cluster.diagram.DiagramRows;
import dev.swarmsim.simulator.report.DiagramRecorder;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The rows and the {@link Outages} of one side of a comparison. It reads the recording that the
 * page draws, so that both orchestrators are measured in the same way. Its memory is bounded.
 */
final class ComparedSide implements DiagramRows.StateListener {

  static final int MAX_ROWS = 5_000;

  /** How many rows are searched for a repetition. */
  private static final int REPETITION_WINDOW = 8;

  private static final double NANOS_PER_SECOND = 1e9;

  private static final Map<String, OutageCauses.Activity> UPDATES =
      Map.of(
          "updating", OutageCauses.Activity.UPDATE,
          "paused", OutageCauses.Activity.PAUSED_UPDATE,
          "rollback-started", OutageCauses.Activity.ROLLBACK,
          "rollback-paused", OutageCauses.Activity.PAUSED_UPDATE);

  private final ComparisonRow.Side side;
  private final long beganNanos;
  private final TreeMap<Long, ComparisonRow> rows = new TreeMap<>();
  private final OutageMeter withoutWrites = new OutageMeter();
  private final OutageMeter shortOfReplicas = new OutageMeter();
  private final OutageMeter failing = new OutageMeter();

  /**
   * How many containers each service has had, up to those that it should have now; looked up only.
   */
  private final Map<String, Long> reached = new HashMap<>();

  /** The latest text about each subject; looked up only. */
  private final Map<String, String> said = new HashMap<>();

  private final Set<String> lacking = new TreeSet<>();
  private final Set<String> jobs = new TreeSet<>();

  /** The percentage of failing requests, for each port that has been served. */
  private final Map<String, Long> ports = new TreeMap<>();

  /** The workload behind each port at which requests fail; only its values are read. */
  private final Map<String, String> failingWorkloads = new HashMap<>();

  /** How many containers each service has; looked up only. */
  private final Map<String, Long> running = new HashMap<>();

  private final OutageCauses causes;
  private Optional<String> blocked = Optional.empty();
  private boolean leaderless;
  private boolean hadLeader;
  private boolean hadPort;
  private long omitted;

  /**
   * The rows of the current instant by subject, since one fault changes its machines one by one.
   */
  private final Map<String, String> current = new LinkedHashMap<>();

  private long nowNanos;

  ComparedSide(
      ComparisonRow.Side side, long beganNanos, RaftConfig raft, DiagramRecorder recorder) {
    this.causes = new OutageCauses(side, raft);
    this.side = side;
    this.beganNanos = beganNanos;
    recorder.listen(List.of("quorum", "service", "workload", "visits", "machine", "node"), this);
  }

  @Override
  public void changed(long micros, String kind, String key, Object value) {
    advanceTo(beganNanos + micros * 1_000);
    Map<?, ?> fields = value instanceof Map<?, ?> map ? map : Map.of();
    switch (kind) {
      case "quorum" -> quorum(fields);
      case "service" -> service(key, fields);
      case "workload" -> workload(key, value instanceof List<?> counts ? counts : List.of());
      case "visits" -> visits(key, fields);
      case "machine" -> causes.machine(nowNanos, key, Objects.equals(value, "up"));
      default -> node(key, fields);
    }
    measure();
  }

  /** Reports what only the orchestrator's own objects show. */
  void inform(long timeNanos, Consumer<OutageCauses> news) {
    advanceTo(timeNanos);
    news.accept(causes);
    measure();
  }

  private void measure() {
    long failingPercent = ports.values().stream().mapToLong(Long::longValue).sum();
    if (lacking.isEmpty()) {
      causes.replicasRecovered();
    }
    if (failingPercent == 0) {
      causes.requestsRecovered();
    }
    withoutWrites.set(
        nowNanos, leaderless || blocked.isPresent() ? 1 : 0, blocked.orElseGet(causes::ofWrites));
    shortOfReplicas.set(
        nowNanos, lacking.isEmpty() ? 0 : 1, lacking.isEmpty() ? "" : causes.ofReplicas());
    failing.set(
        nowNanos,
        failingPercent / 100.0,
        causes.ofRequests(
            failingWorkloads.values().stream()
                .anyMatch(name -> running.getOrDefault(name, 0L) == 0)));
  }

  private void quorum(Map<?, ?> quorum) {
    String leader = quorum.get("leader") instanceof String name ? name : "";
    hadLeader |= !leader.isEmpty();
    leaderless = hadLeader && leader.isEmpty();
    causes.quorum(Objects.equals(quorum.get("writable"), true), !leader.isEmpty());
    blocked = Optional.ofNullable(quorum.get("blocked")).map(clause -> "while " + clause);
    if (blocked.isPresent()) {
      say("quorum", "writes fail " + blocked.get(), true);
    } else if (!leader.isEmpty()) {
      say(
          "quorum",
          leader + " leads, and writes work",
          said.containsKey("quorum") || current.containsKey("quorum"));
    } else if (hadLeader) {
      say(
          "quorum",
          Objects.equals(quorum.get("writable"), true)
              ? "no leader: writes wait"
              : "no quorum: writes fail",
          true);
    }
  }

  private void service(String key, Map<?, ?> service) {
    if (service.isEmpty()) {
      said.remove("update " + key);
      causes.activity(key, Optional.empty());
      return;
    }
    String name = (String) service.get("name");
    if (((String) service.get("mode")).endsWith("job")) {
      jobs.add(name);
    } else {
      jobs.remove(name);
    }
    String update = (String) service.get("update");
    if (side == ComparisonRow.Side.SWARM) {
      causes.activity(key, Optional.ofNullable(UPDATES.get(update)));
    }
    if (side == ComparisonRow.Side.SWARM && !update.equals("unknown")) {
      say("update " + key, "update of %s: %s".formatted(name, update.replace('-', ' ')), true);
    } else if (update.equals("completed")) {
      say("update " + key, "the rollout of %s is complete".formatted(name), true);
    } else {
      said.remove("update " + key);
    }
  }

  private void workload(String name, List<?> counts) {
    if (counts.isEmpty() || jobs.contains(name)) {
      reached.remove(name);
      running.remove(name);
      lacking.remove(name);
      said.remove("service " + name);
    } else {
      long desired = (Long) counts.get(0);
      long containers = (Long) counts.get(2);
      if (containers < Objects.requireNonNullElse(running.put(name, containers), 0L)) {
        causes.replicasDropped(nowNanos);
      }
      long had = Math.min(desired, Math.max(containers, reached.getOrDefault(name, 0L)));
      reached.put(name, had);
      if (containers < had) {
        lacking.add(name);
        say(
            "service " + name,
            name + (containers == 0 ? " has no container" : " is short of containers"),
            true);
      } else {
        lacking.remove(name);
        if (said.containsKey("service " + name) || current.containsKey("service " + name)) {
          say("service " + name, name + " is whole again", said.containsKey("service " + name));
        }
      }
    }
  }

  private void visits(String port, Map<?, ?> visits) {
    if (visits.isEmpty()) {
      ports.remove(port);
      failingWorkloads.remove(port);
      said.remove("port " + port);
    } else if (visits.get("percent") instanceof Long percent
        && (percent == 100 || ports.containsKey(port))) {
      hadPort = true;
      say(
          "port " + port,
          percent == 100
              ? "port %s is served again".formatted(port)
              : "port %s: %s %% of the requests fail".formatted(port, 100 - percent),
          ports.containsKey(port));
      if (100 - percent > Objects.requireNonNullElse(ports.put(port, 100 - percent), 0L)) {
        causes.requestsDropped(nowNanos);
      }
      failingWorkloads.compute(
          port, (key, old) -> percent < 100 ? (String) visits.get("workload") : null);
    }
  }

  private void node(String id, Map<?, ?> node) {
    if (node.isEmpty()) {
      said.remove("node " + id);
      return;
    }
    boolean down = node.get("status").equals("down");
    causes.node((String) node.get("name"), down);
    if (side != ComparisonRow.Side.SWARM) {
      // The phases of Kubernetes say more about its nodes.
      return;
    } else if (down) {
      say("node " + id, node.get("name") + " is Down", true);
    } else if (node.get("status").equals("ready") && said.containsKey("node " + id)) {
      say("node " + id, node.get("name") + " is Ready again", true);
    }
  }

  /** Sets a subject's text. Without {@code news} it is only remembered. */
  private void say(String subject, String text, boolean news) {
    if (news) {
      current.put(subject, text);
    } else {
      current.remove(subject);
      said.put(subject, text);
    }
  }

  private void advanceTo(long nanos) {
    if (nanos > nowNanos) {
      flush();
      nowNanos = nanos;
    }
  }

  private void flush() {
    current.forEach((subject, text) -> {
      if (!text.equals(said.put(subject, text))) {
        add(new ComparisonRow(nowNanos, side, text, 1));
      }
    });
    current.clear();
  }

  /** Adds a row about this side. */
  void event(long timeNanos, String text) {
    advanceTo(timeNanos);
    add(new ComparisonRow(nowNanos, side, text, 1));
  }

  /** Adds a row about a fault or a user's change. Later rows repeat no earlier one. */
  void cause(long timeNanos, String text) {
    advanceTo(timeNanos);
    add(new ComparisonRow(timeNanos, ComparisonRow.Side.BOTH, text, 1));
  }

  /** Adds a row, or counts it if it repeats a recent one, as in a restart loop. */
  private void add(ComparisonRow row) {
    int searched = 0;
    for (Map.Entry<Long, ComparisonRow> entry : rows.descendingMap().entrySet()) {
      ComparisonRow earlier = entry.getValue();
      if (earlier.side() != side || row.side() != side || ++searched > REPETITION_WINDOW) {
        break;
      } else if (earlier.text().equals(row.text())) {
        // The second occurrence keeps moving to the latest, so that the last row is always true.
        boolean repeated = earlier.count() > 1;
        if (repeated) {
          rows.remove(entry.getKey());
        }
        row = new ComparisonRow(row.timeNanos(), side, row.text(), earlier.count() + 1);
        break;
      }
    }
    rows.put(rows.isEmpty() ? 0 : rows.lastKey() + 1, row);
    if (rows.size() > MAX_ROWS) {
      rows.pollFirstEntry();
      omitted++;
    }
  }

  List<ComparisonRow> rows() {
    flush();
    return List.copyOf(rows.values());
  }

  long omittedRows() {
    return omitted;
  }

  Outages outages(long nanos) {
    return new Outages(
        withoutWrites.figure(nanos, 1),
        shortOfReplicas.figure(nanos, 1),
        Optional.of(failing.figure(nanos, NANOS_PER_SECOND)).filter(figure -> hadPort));
  }
}
