package dev.swarmsim.simulator.compare;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.raft.RaftConfig;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Names what one side of a comparison is waiting for during an outage. Of several things, it names
 * the one that has to end first. A text continues "it spent 5 s" or "it lost 5".
 */
final class OutageCauses {
  /** A machine is the cause of an outage that grows within this time after its failure. */
  private static final long CONSEQUENCE_NANOS = Times.SECOND;

  private static final int MAX_NAMES = 2;
  private static final String NO_QUORUM = "without a quorum";

  /** What a cluster does about its workloads, in the order in which it holds them up. */
  enum Activity {
    STUCK_ROLLOUT("stuck in a rollout that it does not roll back"),
    PAUSED_UPDATE("with an update paused"),
    BACK_OFF("backing off before it restarted a container"),
    PULL("failing to pull an image"),
    UNPLACED("finding no suitable node"),
    ROLLBACK("rolling an update back"),
    UPDATE("replacing containers in an update"),
    RESTART_DELAY("in the restart delay");

    private final String text;

    Activity(String text) {
      this.text = text;
    }
  }

  private final ComparisonRow.Side side;
  private final String election;

  /** When each machine that is not up has failed. */
  private final Map<String, Long> failedNanos = new TreeMap<>();

  private final Set<String> markedDown = new TreeSet<>();
  private final Set<String> tookReplicas = new TreeSet<>();
  private final Set<String> tookRequests = new TreeSet<>();

  /** By subject; only the least is read. */
  private final Map<String, Activity> activities = new HashMap<>();

  /** The phases of Kubernetes by subject; looked up only. */
  private final Map<String, KubernetesPhase> phases = new HashMap<>();

  private boolean writable = true;
  private boolean led = true;

  OutageCauses(ComparisonRow.Side side, RaftConfig raft) {
    this.side = side;
    this.election =
        "electing a leader (its election timeout is %s)"
            .formatted(ComparisonSummary.time(raft.electionTicks() * raft.tickNanos()));
  }

  void quorum(boolean writable, boolean led) {
    this.writable = writable;
    this.led = led;
  }

  void machine(long nanos, String name, boolean up) {
    if (up) {
      failedNanos.remove(name);
      tookReplicas.remove(name);
      tookRequests.remove(name);
    } else {
      failedNanos.put(name, nanos);
    }
  }

  void node(String name, boolean down) {
    var _ = down ? markedDown.add(name) : markedDown.remove(name);
  }

  /** Sets or clears what the cluster does about one service or task. */
  void activity(String subject, Optional<Activity> activity) {
    activities.compute(subject, (key, old) -> activity.orElse(null));
  }

  /** Replaces the phases of Kubernetes. */
  void phases(Collection<PhaseSpan> current) {
    phases.clear();
    activities.clear();
    for (PhaseSpan span : current) {
      phases.put(span.subject(), span.phase());
      activity(span.subject(), activityOf(span.phase()));
    }
  }

  private static Optional<Activity> activityOf(KubernetesPhase phase) {
    return switch (phase) {
      case ROLLOUT_STUCK, ROLLOUT_TIMED_OUT -> Optional.of(Activity.STUCK_ROLLOUT);
      case CRASH_LOOP -> Optional.of(Activity.BACK_OFF);
      case IMAGE_BACK_OFF -> Optional.of(Activity.PULL);
      case PENDING -> Optional.of(Activity.UNPLACED);
      case ROLLOUT -> Optional.of(Activity.UPDATE);
      default -> Optional.empty();
    };
  }

  void replicasDropped(long nanos) {
    tookReplicas.addAll(justFailed(nanos));
  }

  void requestsDropped(long nanos) {
    tookRequests.addAll(justFailed(nanos));
  }

  void replicasRecovered() {
    tookReplicas.clear();
  }

  void requestsRecovered() {
    tookRequests.clear();
  }

  private List<String> justFailed(long nanos) {
    return failedNanos.keySet().stream()
        .filter(name -> nanos - failedNanos.get(name) <= CONSEQUENCE_NANOS)
        .toList();
  }

  String ofWrites() {
    return writable ? election : NO_QUORUM;
  }

  String ofReplicas() {
    if (!led) {
      return writable ? "electing a leader" : NO_QUORUM;
    }
    List<String> unnoticed =
        tookReplicas.stream().filter(one -> !markedDown.contains(one)).toList();
    List<String> tolerated = inPhase(KubernetesPhase.NOT_READY, KubernetesPhase.EVICTION_QUEUED);
    if (!unnoticed.isEmpty()) {
      return "noticing the loss of " + names(tookReplicas);
    } else if (!inPhase(KubernetesPhase.EVICTION_STOPPED).isEmpty()) {
      return "evicting no pods because too many nodes were lost";
    } else if (!tolerated.isEmpty()) {
      return "giving %s time to return".formatted(names(tookReplicas));
    }
    return activities.values().stream()
        .min(Activity::compareTo)
        .map(activity -> activity.text)
        .orElse("waiting for containers to run again");
  }

  private List<String> inPhase(KubernetesPhase... some) {
    return tookReplicas.stream()
        .filter(name -> Arrays.asList(some).contains(phases.get("node/" + name)))
        .toList();
  }

  /**
   * Returns why requests fail.
   *
   * @param empty whether a service with failing requests has no container
   */
  String ofRequests(boolean empty) {
    if (empty) {
      return "for lack of a running container";
    } else if (tookRequests.isEmpty()) {
      return "on routes or containers that did not respond";
    }
    String sent = "by sending them to " + names(tookRequests);
    if (side == ComparisonRow.Side.SWARM) {
      return sent + " until its routing mesh noticed the loss";
    }
    return sent
        + (writable
            ? " until the controllers noticed the loss"
            : ", since it cannot change its routes without a quorum");
  }

  private static String names(Collection<String> machines) {
    return machines.size() > MAX_NAMES
        ? machines.size() + " nodes"
        : String.join(" and ", machines);
  }
}
