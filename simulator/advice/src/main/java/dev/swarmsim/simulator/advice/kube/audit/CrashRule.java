package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.ObservedPrograms;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds containers that keep crashing, although they were ready at the import. */
final class CrashRule {
  /** Fewer are common while a program waits for its database. */
  private static final int MIN_RESTARTS = 5;

  /** At least one crash in this time on average, and the last one within it. Reboots are rarer. */
  private static final long PERIOD_NANOS = 24 * 60 * Times.MINUTE;

  /** Crashes that have ended this soon after the pod's creation were part of its start. */
  private static final long START_NANOS = 15 * Times.MINUTE;

  private CrashRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    KubeState state = cluster.state();
    var found = new TreeMap<KubeWorkload, Weakness>();
    for (Tree pod : cluster.imported(ApiKind.POD)) {
      for (Tree status : ObservedPrograms.statuses(pod)) {
        if (state.serves(pod)
            && keepsCrashing(pod, status, cluster.importedNanos())
            && !state.workload(pod).isJob()) {
          found.computeIfAbsent(
              state.workload(pod), workload -> weakness(cluster, workload, pod, status));
        }
      }
    }
    return found.values().stream();
  }

  private static boolean keepsCrashing(Tree pod, Tree status, long nowNanos) {
    long restarts = status.number("restartCount");
    if (restarts < MIN_RESTARTS) {
      return false;
    }
    Tree last = status.tree("lastState.terminated");
    long createdNanos = Times.parse(pod.text("metadata.creationTimestamp"));
    long endedNanos = Times.parse(last.text("finishedAt"));
    // A reboot leaves the reason Unknown.
    return last.number("exitCode") != 0
        && !last.text("reason").equals("Unknown")
        && nowNanos - endedNanos < PERIOD_NANOS
        && (nowNanos - createdNanos) / restarts < PERIOD_NANOS
        && endedNanos - createdNanos > START_NANOS;
  }

  private static Weakness weakness(
      AuditedKube cluster, KubeWorkload workload, Tree pod, Tree status) {
    Tree last = status.tree("lastState.terminated");
    boolean memory = last.text("reason").equals("OOMKilled");
    String subject = cluster.subject(workload);
    String text =
        "The container %s of %s has restarted %s, last %s."
            .formatted(
                status.text("name"),
                workload.label(),
                Prose.count(status.number("restartCount"), "time"),
                memory ? "for lack of memory" : "with exit code " + last.number("exitCode"));
    var logs =
        new Weakness.Visible(
            "logs", "--previous", pod.name(), "-c", status.text("name"), "-n", pod.namespace());
    var weakness = new Weakness(KubeAuditRule.CRASHES, Severity.HIGH, subject, text, logs);
    return memory
        ? weakness.advising("Raise the container's memory limit, or find its leak.")
        : weakness.advising(Weakness.AdviceRole.DIAGNOSIS, "The pod's log shows the cause.");
  }
}
