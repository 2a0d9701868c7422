package dev.swarmsim.simulator.kubernetes;

import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Quorum of etcd, and leader election of the controller manager and the scheduler.
 *
 * <p>Each manager stands for a control-plane machine with stacked etcd. All three leaders are
 * assumed to be on the machine of Swarm's leader, so that a fault hits both systems equally hard.
 */
final class ControlPlaneRules {
  private static final String SUBJECT = "control-plane";

  /** Upper end of etcd's election timeout of 1 to 2 s. */
  private static final long ELECTION_NANOS = 2 * ModelTimers.SECOND;

  /** A leading controller exits if it cannot renew its lease for this long. */
  private static final long RENEW_DEADLINE_NANOS = 10 * ModelTimers.SECOND;

  /** The lease of 15 s plus retries; measured: 20.9 s. */
  private static final long TAKEOVER_NANOS = 20 * ModelTimers.SECOND;

  /** A leader that cannot renew its lease, but keeps it if it is back before the deadline. */
  private record Lease(String holder, long deadlineNanos, long startedNanos) {}

  private final ModelTimers timers;
  private final ComparisonLog log;
  private WorldChange world = WorldChange.NONE;
  private List<String> voters = List.of();
  private List<String> connected = List.of();
  private String leader = "";
  private Optional<Lease> endangered = Optional.empty();
  private boolean quorum = true;
  private boolean impaired;
  private long electedNanos;
  private long controllersNanos;

  ControlPlaneRules(ModelTimers timers, ComparisonLog log) {
    this.timers = timers;
    this.log = log;
  }

  void machinesChanged(WorldChange change) {
    world = change;
    update();
  }

  /**
   * Returns the machines that differ in a coming change, if all of them are workers that are not up
   * and no link differs.
   */
  Optional<List<String>> onlyLostWorkers(WorldChange change) {
    List<String> changed = change.changedSince(world);
    boolean only =
        change.cut().equals(world.cut())
            && changed.stream()
                .noneMatch(
                    name ->
                        voters.contains(name)
                            || change.machines().getOrDefault(name, MachineState.UP)
                                == MachineState.UP);
    return only ? Optional.of(changed) : Optional.empty();
  }

  void managersChanged(List<String> newVoters, String newLeader) {
    voters = List.copyOf(newVoters);
    leader = newLeader;
    update();
  }

  boolean hasQuorum() {
    return quorum;
  }

  /**
   * Returns when the leading controller manager started or will start. Its timers count from then.
   */
  long controllersNanos() {
    return controllersNanos;
  }

  MachineState state(String machine) {
    return world.machines().getOrDefault(machine, MachineState.UP);
  }

  /** Returns whether a kubelet reaches an API server of the largest connected group. */
  boolean isReachedBy(String node) {
    return state(node) == MachineState.UP
        && (voters.isEmpty() || connected.stream().anyMatch(voter -> linked(node, voter)));
  }

  private void update() {
    if (voters.isEmpty()) {
      return;
    }
    long now = timers.nowNanos();
    boolean hadQuorum = quorum;
    boolean leaderLost = !leader.isEmpty() && !isMajority(peers(leader));
    connected =
        voters.stream().map(this::peers).max(Comparator.comparingInt(List::size)).orElseThrow();
    quorum = isMajority(connected);
    if (leaderLost) {
      endangered = Optional.of(new Lease(leader, now + RENEW_DEADLINE_NANOS, controllersNanos));
      leader = "";
    }
    if (quorum && (leaderLost || !hadQuorum)) {
      electedNanos = now + ELECTION_NANOS;
      controllersNanos = now + TAKEOVER_NANOS;
    }
    endangered =
        endangered.filter(lease -> now < lease.deadlineNanos() && hasProcesses(lease.holder()));
    if (endangered.isPresent() && isMajority(peers(endangered.get().holder()))) {
      leader = endangered.get().holder();
      controllersNanos = endangered.get().startedNanos();
      endangered = Optional.empty();
    }
    report();
  }

  private void report() {
    long now = timers.nowNanos();
    String members = "%d of %d members".formatted(connected.size(), voters.size());
    boolean wasImpaired = impaired;
    impaired = true;
    if (!quorum) {
      log.enter(
          SUBJECT,
          KubernetesPhase.NO_QUORUM,
          "etcd has no quorum ("
              + members
              + "): requests time out after 7 to 60 s, running containers keep running");
    } else if (now < electedNanos) {
      log.enter(
          SUBJECT,
          KubernetesPhase.ETCD_ELECTION,
          "etcd elects a leader",
          "writes work",
          electedNanos);
      timers.set(SUBJECT, electedNanos, this::report);
    } else if (now < controllersNanos) {
      log.enter(
          SUBJECT,
          KubernetesPhase.CONTROLLER_ELECTION,
          "writes work, but scheduler and controllers wait for their lease",
          "they resume",
          controllersNanos);
      timers.set(SUBJECT, controllersNanos, this::report);
    } else if (connected.size() < voters.size()) {
      log.enter(SUBJECT, KubernetesPhase.MEMBER_LOST, "the control plane works with " + members);
    } else {
      impaired = false;
      if (wasImpaired) {
        log.notice(SUBJECT, KubernetesPhase.RECOVERED, "the control plane works with " + members);
      }
    }
  }

  /** Returns the running voters that a voter has two-way links to, including itself. */
  private List<String> peers(String voter) {
    return state(voter) == MachineState.UP
        ? voters.stream()
            .filter(peer -> state(peer) == MachineState.UP && linked(voter, peer))
            .toList()
        : List.of();
  }

  private boolean isMajority(List<String> group) {
    return group.size() > voters.size() / 2;
  }

  private boolean hasProcesses(String machine) {
    return state(machine) == MachineState.UP || state(machine) == MachineState.PAUSED;
  }

  private boolean linked(String a, String b) {
    return !world.isCut(a, b) && !world.isCut(b, a);
  }
}
