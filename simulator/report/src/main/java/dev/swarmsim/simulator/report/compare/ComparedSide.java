package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.simulator.run.cluster.ReplicaCount;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.runner.diagnosis.FactReasons;
import dev.swarmsim.simulator.runner.meter.FirstStarts;
import dev.swarmsim.simulator.runner.meter.OutageMeter;
import dev.swarmsim.simulator.runner.meter.Visitors;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Adds up the readings of the {@link OutageMeter} to the {@link Outages} of one side of a
 * comparison, and writes their rows. The reasons are those of a failed condition.
 */
final class ComparedSide {
  /** Finding a reason visits all replicas, so it is followed by this pause for each of them. */
  private static final long REASON_NANOS_PER_REPLICA = 5_000_000;

  /** Nodes get new routes one by one, so a further share of a port gets a row only if it lasts. */
  private static final long SHARE_NANOS = 500_000_000;

  /** The reasons that no other row shows. */
  private static final Set<Kind> WITH_ROWS =
      EnumSet.of(Kind.EXITED, Kind.CANNOT_START, Kind.UNPLACED, Kind.CONSTRAINED, Kind.NO_ROOM);

  private final SimCluster cluster;
  private final SideRows rows;
  private final FactReasons reasons;
  private final long electionNanos;
  private final OutageSum withoutWrites = new OutageSum();
  private final OutageSum shortOfReplicas = new OutageSum();
  private final OutageSum failing = new OutageSum();
  private final FirstStarts workloads;
  private final FirstStarts ports;

  /** The failing ports; looked up only. */
  private final Map<String, Failing> failingPorts = new HashMap<>();

  private boolean hadPort;
  private boolean isStarting;
  private long nextReasonNanos;

  /** A percentage of failing requests, and the time from which it gets a row. */
  private record Failing(long percent, long dueNanos) {}

  private ComparedSide(SimCluster cluster, SideRows rows, RaftConfig raft) {
    this.cluster = cluster;
    this.rows = rows;
    this.workloads = new FirstStarts(cluster);
    this.ports = new FirstStarts(cluster);
    this.reasons = new FactReasons(cluster);
    this.electionNanos = raft.electionTicks() * raft.tickNanos();
  }

  /** Starts to measure a cluster. */
  static ComparedSide of(SimCluster cluster, SideRows rows, RaftConfig raft) {
    var side = new ComparedSide(cluster, rows, raft);
    OutageMeter.watchWritesAfterStart(cluster, side::writes);
    OutageMeter.watchReplicas(cluster, side::replicas);
    OutageMeter.watchVisitors(new Visitors(cluster), side::visitors);
    return side;
  }

  /** Returns a workload's name without its namespace, of which a twin has only one. */
  static String shortName(String workload) {
    return WorkloadName.of(workload).name();
  }

  private long nowNanos() {
    return cluster.view().nowNanos();
  }

  private void blame(OutageSum sum, FactReason reason) {
    sum.setReason(reason, OutageWords.of(reason, cluster.orchestrator().words()));
  }

  private void writes(Optional<FactReason> obstacle) {
    withoutWrites.setLevel(nowNanos(), obstacle.isPresent() ? 1 : 0);
    if (obstacle.isEmpty()) {
      String leader = cluster.facts().leader().orElse("a manager");
      rows.sayAgain(nowNanos(), "quorum", leader + " leads, and writes work");
    } else if (obstacle.get().kind() == Kind.NO_LEADER) {
      String timeout = "its election timeout is " + ComparisonSummary.time(electionNanos);
      blame(withoutWrites, obstacle.get().quoting(timeout));
      rows.say(nowNanos(), "quorum", "no leader: writes wait");
    } else {
      blame(withoutWrites, obstacle.get());
      rows.say(
          nowNanos(),
          "quorum",
          obstacle.get().blocksDespiteQuorum()
              ? "writes fail while " + obstacle.get().clause(cluster.orchestrator().words())
              : "no quorum: writes fail");
    }
  }

  private void replicas(SortedMap<String, ReplicaCount> counts) {
    workloads
        .retain(counts.keySet())
        .forEach(name -> {
          rows.forget(nowNanos(), "service " + name);
          rows.forget(nowNanos(), "reason " + name);
        });
    var lacking = new ArrayList<String>();
    isStarting = false;
    counts.forEach((name, count) -> {
      String subject = "service " + name;
      // A global service wants no replica until its first task is created.
      boolean whole = !count.isShort() && count.desired() > 0;
      boolean started = workloads.hasStarted(name, count.ready(), whole);
      if (!count.isShort()) {
        rows.sayAgain(nowNanos(), subject, shortName(name) + " is whole again");
        rows.forget(nowNanos(), "reason " + name);
      } else if (started) {
        lacking.add(name);
        String state = count.ready() == 0 ? " has no ready replica" : " is short of ready replicas";
        rows.say(nowNanos(), subject, shortName(name) + state);
      } else {
        isStarting = true;
      }
    });
    shortOfReplicas.setLevel(nowNanos(), lacking.isEmpty() ? 0 : 1);
    if (lacking.isEmpty()) {
      nextReasonNanos = 0;
    } else if (cluster.infrastructure().changes().hasCome(nextReasonNanos)) {
      long replicas = counts.values().stream().mapToLong(ReplicaCount::desired).sum();
      nextReasonNanos = nowNanos() + replicas * REASON_NANOS_PER_REPLICA;
      blameFor(lacking.getFirst());
    }
  }

  /** The first reason is the one that has to end first: a lost quorum comes before a lost node. */
  private void blameFor(String workload) {
    List<FactReason> found = reasons.of(new Fact.Ready(workload));
    FactReason reason = found.isEmpty() ? Kind.STARTING.of(workload) : found.getFirst();
    Optional<FactReason> election =
        cluster.writeObstacle().filter(one -> one.kind() == Kind.NO_LEADER);
    boolean local = reason.kind() == Kind.EXITED && cluster.diagnosis().restartsInPlace();
    blame(shortOfReplicas, local ? reason : election.orElse(reason));
    // Kubernetes' phases say the same in its own terms.
    if (rows.side() == ComparisonRow.Side.SWARM) {
      found.stream()
          .filter(one -> WITH_ROWS.contains(one.kind()))
          .findFirst()
          .map(one -> one.quoting("").clause(cluster.orchestrator().words()))
          .ifPresent(text -> rows.say(nowNanos(), "reason " + workload, text));
    }
  }

  private void visitors(List<Visitors.OfPort> published) {
    Set<String> subjects =
        published.stream().map(one -> "port " + one.port()).collect(Collectors.toSet());
    ports.retain(subjects).forEach(subject -> rows.forget(nowNanos(), subject));
    failingPorts.keySet().retainAll(subjects);
    var failures = new ArrayList<FactReason>();
    double level = 0;
    for (Visitors.OfPort one : published) {
      String subject = "port " + one.port();
      boolean whole = one.percent() == 100;
      boolean started = ports.hasStarted(subject, one.servedShare(), whole);
      hadPort |= started;
      if (whole) {
        failingPorts.remove(subject);
        rows.sayAgain(nowNanos(), subject, subject + " is served again");
      } else if (started) {
        level += 1 - one.servedShare();
        failures.addAll(one.failures());
        reportFailing(subject, Math.max(1, Math.round(100 * (1 - one.servedShare()))));
      }
    }
    failing.setLevel(nowNanos(), level);
    if (!failures.isEmpty()) {
      blameForRequests(FactReason.merged(failures).getFirst());
    }
  }

  private void blameForRequests(FactReason reason) {
    boolean noQuorum =
        cluster
            .writeObstacle()
            .filter(one -> one.kind() == Kind.MEMBERS_DOWN || one.kind() == Kind.MEMBERS_CUT_OFF)
            .isPresent();
    if (noQuorum
        && reason.kind() == Kind.ROUTED_TO_LOST_NODE
        && cluster.diagnosis().routesNeedWrites()) {
      failing.setReason(Kind.FROZEN.of(reason.names()), OutageWords.ofFrozenRoutes(reason));
    } else {
      blame(failing, reason);
    }
  }

  private void reportFailing(String port, long percent) {
    Failing now = failingPorts.computeIfAbsent(port, _ -> new Failing(percent, 0));
    if (now.percent != percent) {
      now = new Failing(percent, nowNanos() + SHARE_NANOS);
      failingPorts.put(port, now);
    }
    if (cluster.infrastructure().changes().hasCome(now.dueNanos)) {
      rows.say(nowNanos(), port, "%s: %s %% of the requests fail".formatted(port, percent));
    }
  }

  Outages outages(long nanos) {
    return new Outages(
        withoutWrites.figure(nanos, 1, false),
        shortOfReplicas.figure(nanos, 1, isStarting),
        hadPort
            ? Optional.of(failing.figure(nanos, TimeUnit.SECONDS.toNanos(1), false))
            : Optional.empty());
  }
}
