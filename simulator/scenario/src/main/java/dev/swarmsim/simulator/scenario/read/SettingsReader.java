package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.raft.ElectionRules;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads {@code settings:}, {@code network:} and {@code disk:}. */
final class SettingsReader {
  private static final List<String> KEYS =
      List.of(
          "tick",
          "heartbeat-ticks",
          "election-ticks",
          "election-rules",
          "pre-vote",
          "check-quorum",
          "snapshot-every",
          "entries-kept",
          "message-bytes",
          "dispatcher-heartbeat",
          "task-history",
          "heartbeat-interval",
          "election-timeout");

  /** The keys that only etcd has. */
  static final List<String> ETCD_KEYS = List.of("heartbeat-interval", "election-timeout");

  private static final long MILLISECOND = 1_000_000L;
  private static final long MAX_ELECTION_MILLIS = 50_000;

  private static final List<String> NETWORK_KEYS =
      List.of("delay", "wire", "model", "loss", "duplicate", "reorder");
  private static final List<String> DATAGRAM_KEYS = List.of("loss", "duplicate", "reorder");
  private static final long MIN_TICK_NANOS = 1_000_000L;
  private static final long MAX_TICK_NANOS = 3_600_000_000_000L;

  private final Problems problems;
  private final Scalars scalars;

  SettingsReader(Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /** Reads {@code settings:}. */
  Settings settings(Optional<Node> node, QuorumRule rule, OrchestratorProfile orchestrator) {
    var docker = Settings.docker();
    Optional<Section> section = node.flatMap(n -> Section.of(n, "settings", KEYS, problems));
    if (section.isEmpty()) {
      return new Settings(
          docker.raft().withQuorumRule(rule),
          docker.snapshotEvery(),
          docker.heartbeatNanos(),
          docker.taskHistory());
    }
    return new Settings(
        orchestrator.has(Capability.ETCD_TOOLS)
            ? etcd(section.get(), rule)
            : raft(section.get(), rule),
        integer(section.get(), "snapshot-every", docker.snapshotEvery(), 1, 1_000_000_000),
        Scalars.or(
            section.get(),
            "dispatcher-heartbeat",
            docker.heartbeatNanos(),
            n -> scalars.positiveDuration(n, "dispatcher-heartbeat")),
        integer(section.get(), "task-history", docker.taskHistory(), 0, 1_000));
  }

  /** Reads etcd's timers within the limits of its flags; see {@link Settings#ofEtcd}. */
  private RaftConfig etcd(Section section, QuorumRule rule) {
    RaftConfig usual = Settings.docker().ofEtcd();
    RaftConfig unchanged = Settings.docker().raft().withQuorumRule(rule);
    long heartbeat = millis(section, "heartbeat-interval", usual.tickNanos());
    long election = millis(section, "election-timeout", usual.tickNanos() * usual.electionTicks());
    boolean preVote =
        Scalars.or(section, "pre-vote", usual.preVote(), n -> scalars.flag(n, "pre-vote"));
    if (election < 5 * heartbeat || election > MAX_ELECTION_MILLIS) {
      problems.add(
          section.get("election-timeout").or(() -> section.get("heartbeat-interval")).orElseThrow(),
          "etcd needs an election-timeout (%dms) of at least five times its heartbeat-interval (%dms), and at most 50s"
              .formatted(election, heartbeat));
      return unchanged;
    }
    RaftConfig given =
        usual
            .but()
            .tickNanos(heartbeat * MILLISECOND)
            .electionTicks((int) (election / heartbeat))
            .preVote(preVote)
            .build();
    return given.equals(usual) ? unchanged : given.withQuorumRule(rule);
  }

  private long millis(Section section, String key, long usualNanos) {
    long nanos = Scalars.or(section, key, usualNanos, n -> scalars.positiveDuration(n, key));
    if (nanos % MILLISECOND != 0) {
      problems.add(section.get(key).orElseThrow(), key + " must be a whole number of milliseconds");
      return usualNanos / MILLISECOND;
    }
    return nanos / MILLISECOND;
  }

  private RaftConfig raft(Section section, QuorumRule rule) {
    RaftConfig docker = Settings.docker().raft();
    int heartbeat = integer(section, "heartbeat-ticks", docker.heartbeatTicks(), 1, 10_000);
    int election = integer(section, "election-ticks", docker.electionTicks(), 2, 100_000);
    int entriesKept =
        integer(section, "entries-kept", docker.entriesForSlowFollowers(), 0, 1_000_000);
    int messageBytes =
        integer(section, "message-bytes", docker.maxMessageBytes(), 1, 1_000_000_000);
    long tick = Scalars.or(section, "tick", docker.tickNanos(), this::tick);
    boolean preVote =
        Scalars.or(section, "pre-vote", docker.preVote(), n -> scalars.flag(n, "pre-vote"));
    boolean checkQuorum =
        Scalars.or(
            section, "check-quorum", docker.checkQuorum(), n -> scalars.flag(n, "check-quorum"));
    ElectionRules rules =
        Scalars.or(section, "election-rules", docker.electionRules(), this::electionRules);
    if (election <= heartbeat) {
      Node at =
          section.get("election-ticks").or(() -> section.get("heartbeat-ticks")).orElseThrow();
      problems.add(
          at,
          "election-ticks (%d) must be more than heartbeat-ticks (%d); ten times is usual"
              .formatted(election, heartbeat));
      return docker;
    }
    return docker
        .but()
        .tickNanos(tick)
        .heartbeatTicks(heartbeat)
        .electionTicks(election)
        .electionRules(rules)
        .preVote(preVote)
        .checkQuorum(checkQuorum)
        .entriesForSlowFollowers(entriesKept)
        .maxMessageBytes(messageBytes)
        .quorumRule(rule)
        .build();
  }

  private Optional<ElectionRules> electionRules(Node node) {
    return scalars
        .oneOf(node, "election-rules", List.of("etcd", "paper"))
        .map(word -> ElectionRules.valueOf(word.toUpperCase(Locale.ROOT)));
  }

  private Optional<Long> tick(Node node) {
    Optional<Long> nanos = scalars.duration(node, "tick");
    if (nanos.isPresent() && (nanos.get() < MIN_TICK_NANOS || nanos.get() > MAX_TICK_NANOS)) {
      problems.add(node, "tick must be from 1ms to 1h");
      return Optional.empty();
    }
    return nanos;
  }

  /** Reads {@code network:}. */
  NetworkModel network(Optional<Node> node) {
    var standard = NetworkModel.standard();
    return node.flatMap(n -> Section.of(n, "network", NETWORK_KEYS, problems))
        .map(section ->
            new NetworkModel(
                Scalars.or(
                    section, "delay", standard.delay(), n -> scalars.distribution(n, "delay")),
                Scalars.or(section, "wire", standard.wire(), this::wire),
                datagrams(section)))
        .orElse(standard);
  }

  private Optional<NetworkModel.Datagrams> datagrams(Section section) {
    String model =
        Scalars.or(
            section,
            "model",
            "stream",
            n -> scalars.oneOf(n, "model", List.of("stream", "datagram")));
    if (model.equals("datagram")) {
      return Optional.of(
          new NetworkModel.Datagrams(
              probability(section, "loss"),
              probability(section, "duplicate"),
              Scalars.or(section, "reorder", true, n -> scalars.flag(n, "reorder"))));
    }
    DATAGRAM_KEYS.stream()
        .filter(section::has)
        .forEach(key ->
            problems.add(
                section.keyNode(key),
                "\"%s\" applies only to datagrams; add \"model: datagram\"".formatted(key)));
    return Optional.empty();
  }

  private double probability(Section section, String key) {
    return section
        .get(key)
        .flatMap(n -> scalars.decimal(n, key, "0", "1"))
        .map(BigDecimal::doubleValue)
        .orElse(0.0);
  }

  private Optional<NetworkModel.Wire> wire(Node node) {
    return scalars
        .oneOf(node, "wire", List.of("netty", "direct"))
        .map(word -> NetworkModel.Wire.valueOf(word.toUpperCase(Locale.ROOT)));
  }

  /** Reads {@code disk:}. */
  DiskModel disk(Optional<Node> node) {
    var standard = DiskModel.standard();
    return node.flatMap(n -> Section.of(n, "disk", List.of("sync"), problems))
        .map(section ->
            new DiskModel(
                Scalars.or(section, "sync", standard.sync(), n -> scalars.distribution(n, "sync"))))
        .orElse(standard);
  }

  private int integer(Section section, String key, int fallback, int min, int max) {
    return Scalars.or(section, key, fallback, n -> scalars.integer(n, key, min, max));
  }
}
