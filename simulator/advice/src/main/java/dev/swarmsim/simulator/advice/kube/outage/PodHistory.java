package dev.swarmsim.simulator.advice.kube.outage;

import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.PROBE_KILL;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.SCHEDULED;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.container;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The events of one pod, without the warnings that a healthy pod has too. */
final class PodHistory {
  /**
   * Warnings that end this soon after a container's start, or lead to one, belong to that start.
   */
  private static final long START_NANOS = 15 * SECOND_NANOS;

  /** After this many events about a pod, a kubelet writes only one in five minutes. */
  static final int BURST = 25;

  final String key;
  final List<RealEvent> events = new ArrayList<>(2);

  /** The pod in the import; empty for a pod that was created later. */
  Tree imported = Tree.EMPTY;

  /** The event of its deletion by its controller. */
  Optional<RealEvent> deletion = Optional.empty();

  private final Tree workload;
  private final OutageTimeline.Span span;
  private List<RealEvent> warnings = List.of();

  private PodHistory(String key, Tree workload, OutageTimeline.Span span) {
    this.key = key;
    this.workload = workload;
    this.span = span;
  }

  /** Returns the pods of a workload that have events, ordered by their first event. */
  static List<PodHistory> of(
      Tree workload, WorkloadEvents workloads, KubeNodeCauses nodes, OutageTimeline.Span span) {
    var imported = new TreeMap<String, Tree>();
    workloads.pods(workload).forEach(pod -> imported.put(pod.key(), pod));
    var all = new ArrayList<PodHistory>();
    var latest = new TreeMap<String, PodHistory>();
    var byUid = new TreeMap<String, PodHistory>();
    var deletions = new TreeMap<String, RealEvent>();
    for (RealEvent event : workloads.events(workload)) {
      if (KubeEventKind.POD_DELETED.has(event)) {
        String key = KubeEventKind.key(event, 0);
        Optional.ofNullable(latest.get(key))
            .ifPresentOrElse(
                pod -> pod.deletion = pod.deletion.or(() -> Optional.of(event)),
                () -> deletions.put(key, event));
      } else if (event.kind().startsWith("Pod ")) {
        String uid = KubeEventKind.uid(event);
        PodHistory pod = uid.isEmpty() ? latest.get(event.object()) : byUid.get(uid);
        if (pod == null || (uid.isEmpty() && pod.isReplacedBy(event))) {
          pod = new PodHistory(event.object(), workload, span);
          Tree old = Objects.requireNonNullElse(imported.remove(pod.key), Tree.EMPTY);
          if (!SCHEDULED.has(event)) {
            pod.imported = old;
            pod.deletion = Optional.ofNullable(deletions.remove(pod.key));
          }
          latest.put(pod.key, pod);
          byUid.put(uid, pod);
          all.add(pod);
        }
        pod.events.add(event);
      }
    }
    all.forEach(pod -> pod.findWarnings(nodes));
    return all;
  }

  private void findWarnings(KubeNodeCauses nodes) {
    long endNanos = endNanos();
    var found = new ArrayList<RealEvent>();
    for (RealEvent event : events) {
      boolean ending =
          event.sinceNanos() > endNanos - SECOND_NANOS
              && !KubeEventKind.reason(event).equals("Evicted");
      if (KubeEventKind.isWarning(event)
          && !ending
          && !nodes.isFailing(KubeEventKind.kubelet(event), event.nanos())) {
        found.add(event);
      }
    }
    warnings = found;
    var starts = new TreeSet<>(all(KubeEventKind.STARTED).stream().map(RealEvent::nanos).toList());
    boolean crashed = crashes();
    boolean probes = first(PROBE_KILL).isPresent() || (!crashed && wasUnready(starts));
    found.removeIf(event ->
        switch (KubeEventKind.of(event)) {
          case POD_LOST, CRASH_LOOP -> false;
          case PROBE_FAILED -> !probes;
          case START_FAILED -> crashed;
          default ->
              !starts
                  .subSet(
                      event.nanos(),
                      Math.max(event.nanos(), events.getFirst().nanos() + START_NANOS))
                  .isEmpty();
        });
    warnings = List.copyOf(found);
  }

  /**
   * Returns whether failed probes made the pod unready. A few failures have no effect, and neither
   * have those shortly after a container's start.
   */
  private boolean wasUnready(NavigableSet<Long> starts) {
    List<RealEvent> failures = failures("Readiness|Startup");
    if (failures.isEmpty()) {
      return false;
    }
    RealEvent last = failures.getLast();
    if (failures.stream()
        .allMatch(event ->
            !starts.subSet(event.nanos() - START_NANOS, event.nanos() + SECOND_NANOS).isEmpty())) {
      return failures.size() > 1 && endNanos() < last.nanos() + periodNanos(last);
    }
    return count(failures) >= probe(last).number("failureThreshold", 3)
        || (imported.isEmpty() && failures.size() > 1);
  }

  /**
   * Returns whether an event belongs to a new pod with this name. A stateful set reuses the names
   * of its pods, and not every event has a uid.
   */
  private boolean isReplacedBy(RealEvent event) {
    return workload.text("kind").equals("StatefulSet")
        && endNanos() < event.nanos()
        && (SCHEDULED.has(event) || KubeEventKind.PULL.has(event));
  }

  /** Returns whether its controller has deleted it while it was running. */
  boolean wasRolledOver() {
    return deletion.isPresent()
        && first(KubeEventKind.STOPPED)
            .filter(stop -> KubeNodeCauses.stops(deletion.get().nanos(), stop))
            .isPresent();
  }

  List<RealEvent> all(KubeEventKind kind) {
    return events.stream().filter(kind::has).toList();
  }

  Optional<RealEvent> first(KubeEventKind kind) {
    return events.stream().filter(kind::has).findFirst();
  }

  List<RealEvent> warnings() {
    return warnings;
  }

  Optional<RealEvent> warning(KubeEventKind kind) {
    return warnings.stream().filter(kind::has).findFirst();
  }

  /** Returns the failures of the probes whose kind matches a pattern. */
  List<RealEvent> failures(String kinds) {
    return warnings.stream()
        .filter(event -> KubeEventKind.PROBE_FAILED.has(event) && event.value(0).matches(kinds))
        .toList();
  }

  /** Returns the starts of the container that an event is about. */
  List<RealEvent> starts(RealEvent ofContainer) {
    return all(KubeEventKind.STARTED).stream()
        .filter(start -> container(start).equals(container(ofContainer)))
        .toList();
  }

  boolean crashes() {
    return warning(KubeEventKind.CRASH_LOOP).isPresent() && first(PROBE_KILL).isEmpty();
  }

  boolean isSick() {
    return !warnings.stream().allMatch(KubeEventKind.POD_LOST::has);
  }

  /**
   * Returns whether the pod was created during the events. Any event of the scheduler counts, not
   * only the pod's first event, since a kubelet may report a pod before the scheduler does.
   */
  boolean isNew() {
    return first(SCHEDULED).or(() -> first(KubeEventKind.UNSCHEDULABLE)).isPresent();
  }

  long firstNanos() {
    return events.getFirst().nanos();
  }

  /** Returns when it was stopped or deleted; the largest value if it was not. */
  long endNanos() {
    return first(KubeEventKind.STOPPED)
        .or(() -> deletion)
        .map(RealEvent::nanos)
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the prefix for {@code swarmsim.dev/health} that names the failing probe. */
  String failingProbes() {
    Optional<RealEvent> kill = first(PROBE_KILL);
    if (kill.isEmpty()) {
      return "readiness ";
    }
    return count(
                failures("Readiness").stream()
                    .filter(event -> event.sinceNanos() < kill.get().nanos())
                    .toList())
            > count(starts(kill.get())) * 2
        ? ""
        : kill.get().value(0) + " ";
  }

  /** Returns the imported settings of the probe that has failed; may be empty. */
  Tree probe(RealEvent failure) {
    return Pods.allContainers(workload.tree("spec.template")).stream()
        .filter(one -> one.text("name").equals(container(failure)))
        .findFirst()
        .orElse(Tree.EMPTY)
        .tree(failure.value(0).toLowerCase(Locale.ROOT) + "Probe");
  }

  long periodNanos(RealEvent failure) {
    return probe(failure).number("periodSeconds", 10) * SECOND_NANOS;
  }

  /**
   * Returns whether the failing probe has passed again. No event says so, so this holds if a
   * further failure would have been recorded, and none was.
   */
  boolean hasRecovered() {
    RealEvent last = failures(".*").getLast();
    List<RealEvent> own =
        span.all().stream()
            .filter(event ->
                event.object().equals(key)
                    && KubeEventKind.uid(event).equals(KubeEventKind.uid(last)))
            .toList();
    boolean repeated =
        own.stream()
            .anyMatch(
                event -> event.sinceNanos() == last.sinceNanos() && event.nanos() > last.nanos());
    // Older kubelets have one rate limit for warnings and other events, and newer ones have two.
    boolean dropped =
        count(own) >= BURST
            && (count(own.stream().filter(KubeEventKind::isWarning).toList()) >= BURST
                || count(own) <= BURST + 1);
    return !repeated
        && !dropped
        && Math.min(endNanos(), span.toNanos()) > last.nanos() + periodNanos(last) * 3 / 2;
  }

  /** Returns the number of occurrences, with those whose times were not kept. */
  static long count(List<RealEvent> occurrences) {
    var counts = new TreeMap<String, Integer>();
    occurrences.forEach(
        event -> counts.merge(event.kind() + event.sinceNanos(), event.count(), Math::max));
    return counts.values().stream().mapToLong(Integer::longValue).sum();
  }
}
