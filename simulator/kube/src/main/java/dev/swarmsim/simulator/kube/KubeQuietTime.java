package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.kube.node.RecentActivity;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneCertificates;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Skips the quiet time of a Kubernetes cluster.
 *
 * <p>Leases, heartbeats, their timeouts and their retries run on each process's routine clock,
 * which stands still during a jump. They only compare with each other, so the renewals that a jump
 * leaves out are not missed. Probes and other polls say for how long they would find nothing new.
 * Every other timer is due, and limits the jump; one that is not marked makes a skip slow but not
 * wrong.
 *
 * <p>Controllers react to a write through watches, so time can jump soon after one. What only a
 * timeout or a resync finds is a disturbance, after which more than a minute is played.
 */
final class KubeQuietTime implements PlaneListener, InfrastructureListener {
  /** Not a divisor of any heartbeat period, or each attempt could meet a message in transit. */
  private static final long RETRY_NANOS = 37 * Times.MILLISECOND;

  /**
   * A shorter jump costs more than it saves. It also lets every member of etcd learn of a commit.
   */
  private static final long MIN_NANOS = 311 * Times.MILLISECOND;

  /** Covers the 50 s of a silent node, and the 60 s of a volume's resync and of a request. */
  private static final long CALM_NANOS = 65 * Times.SECOND;

  /** A long jump ends so early that every lease has a recent date again. */
  private static final long MAX_LEAD_NANOS = 11 * Times.SECOND;

  private static final int JUMP_PER_LEAD = 50;

  private final KubeSoftware cluster;
  private final Infrastructure infrastructure;
  private final EventQueue queue;
  private final RecentActivity activity;

  KubeQuietTime(KubeSoftware cluster, RecentActivity activity) {
    this.cluster = cluster;
    this.infrastructure = cluster.infrastructure();
    this.queue = infrastructure.queue();
    this.activity = activity;
    cluster.onChange(this::disturb);
    cluster.events().listen(this);
    infrastructure.listen(this);
  }

  private void disturb() {
    activity.disturb(queue.nowNanos());
  }

  @Override
  public void logged(long timeNanos, String text, boolean missed) {
    disturb();
  }

  @Override
  public void faultEnded(long timeNanos, String id, List<FaultEffect> effects) {
    disturb();
  }

  @Override
  public void visited() {
    activity.act(queue.nowNanos());
  }

  @Override
  public void committed(CommittedChange change) {
    if (disturbs(change)) {
      disturb();
    } else if (!isHeartbeat(change)) {
      activity.act(queue.nowNanos());
    }
  }

  private static boolean disturbs(CommittedChange change) {
    return switch (change.kind()) {
      case CONFIG_MAP, SECRET -> true;
      case NODE -> change.before().isEmpty() || change.after().isEmpty();
      case LEASE -> !renewed(change.before()).equals(renewed(change.after()));
      default -> false;
    };
  }

  private static Tree renewed(Tree lease) {
    return lease.tree("spec").without("renewTime");
  }

  private static boolean isHeartbeat(CommittedChange change) {
    return change.kind() == ApiKind.LEASE
        || (change.kind() == ApiKind.NODE
            && reported(change.before()).equals(reported(change.after())));
  }

  private static List<Tree> reported(Tree node) {
    return List.of(
        node.labels(),
        node.tree("spec"),
        node.tree("status").edit("conditions", one -> one.without("lastHeartbeatTime")));
  }

  void skipUntil(long endNanos, LongConsumer done) {
    var period = new Period(endNanos);
    activity.skipping(true);
    cluster.controlPlanes().forEach(name -> stopAtExpiry(name, endNanos));
    queue.at(
        endNanos,
        () -> {
          activity.skipping(false);
          done.accept(period.skippedNanos);
        });
    period.attemptAt(queue.nowNanos());
  }

  /** No timer waits for the end of the certificates, so a jump would pass it unnoticed. */
  private void stopAtExpiry(String name, long endNanos) {
    PlaneCertificates certificates = cluster.node(name).etcdPod().certificates();
    long leftNanos = certificates.notAfterNanos() - certificates.dateNanos();
    if (leftNanos >= 0 && leftNanos < endNanos - queue.nowNanos()) {
      queue.after(
          leftNanos + 1,
          () -> {
            if (certificates.areValid()) {
              // They were renewed, or the machine's clock is slow.
              stopAtExpiry(name, endNanos);
            } else {
              infrastructure.log("the certificates of %s expire".formatted(name));
            }
          });
    }
  }

  /** Returns whether heartbeats use something up: space in etcd or on a disk, or a crash point. */
  private boolean heartbeatsCount() {
    return cluster.etcdMachines().stream()
        .anyMatch(name ->
            new EtcdSpace(cluster).isTight(name)
                || infrastructure.machine(name).disk().faults().limited()
                || infrastructure.machine(name).crashTrigger().isArmed());
  }

  /** Returns whether a request waits for a timeout, or the next heartbeat may be rejected. */
  private boolean requestsMayFail() {
    return cluster.controlPlanes().stream()
            .flatMap(name -> cluster.node(name).apiServer().stream())
            .anyMatch(ApiServerProcess::awaitsStore)
        || Stream.of(ApiKind.MUTATING_WEBHOOKS, ApiKind.VALIDATING_WEBHOOKS)
            .flatMap(kind -> cluster.objects().unsorted(kind).stream())
            .flatMap(configuration -> configuration.trees("webhooks").stream())
            .filter(hook -> hook.text("failurePolicy").equals("Fail"))
            .flatMap(hook -> hook.trees("rules").stream())
            .flatMap(rule -> rule.texts("resources").stream())
            .anyMatch(resource -> resource.matches("(\\*|leases|nodes)(/.*)?"));
  }

  /** One period, and its attempts to jump. */
  private final class Period {
    private final long endNanos;
    private long skippedNanos;

    /** The next due event when the cluster was last silent. It may act without a write. */
    private long dueNanos;

    Period(long endNanos) {
      this.endNanos = endNanos;
    }

    /** Attempts are routine, so that overlapping periods do not limit each other. */
    void attemptAt(long timeNanos) {
      if (timeNanos < endNanos) {
        queue.at(timeNanos, () -> attemptAt(attempt())).routine();
      }
    }

    /** Jumps if the cluster is quiet, and returns the time of the next attempt. */
    private long attempt() {
      long now = queue.nowNanos();
      long calmNanos = activity.disturbedNanos() + CALM_NANOS;
      if (heartbeatsCount()) {
        return now + CALM_NANOS;
      } else if (now < calmNanos - MAX_LEAD_NANOS) {
        // Probes have to run once after the first silence, so that is found ahead.
        return calmNanos - MAX_LEAD_NANOS;
      } else if (queue.isInTransit()) {
        return now + RETRY_NANOS;
      }
      long nextDueNanos = queue.nextDueNanos();
      if (nextDueNanos - now < MIN_NANOS) {
        return nextDueNanos + RETRY_NANOS;
      } else if (now >= dueNanos) {
        activity.act(now);
      }
      dueNanos = nextDueNanos;
      long idleNanos = requestsMayFail() ? CALM_NANOS : MIN_NANOS;
      if (now < calmNanos || now < activity.activeNanos() + idleNanos) {
        return now + MIN_NANOS;
      }
      long limitNanos = queue.skipLimitNanos();
      if (limitNanos - now < MIN_NANOS) {
        return now + MIN_NANOS;
      }
      long nanos = limitNanos - now - Math.min(MAX_LEAD_NANOS, (limitNanos - now) / JUMP_PER_LEAD);
      infrastructure.skip(nanos);
      cluster.etcd().skipped(now, queue.nowNanos());
      skippedNanos += nanos;
      return limitNanos + RETRY_NANOS;
    }
  }
}
