package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.runner.meter.ReplicaGauge;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Measures each workload's ready pods and records kubectl's writes, from its creation until it is
 * closed.
 */
public final class WorkloadWatch {
  private final KubeProbe probe;
  private final KubeState before;
  private final ScenarioSpec start;
  private final KubeUnknowns unknowns;
  private final Supplier<List<String>> ofRun;
  private final long startNanos;

  /** Each result that iterates it is sorted. */
  private final Map<KubeWorkload, PodGauge> gauges = new HashMap<>();

  /** By the uid of a pod, whose owners may be deleted before it. */
  private final Map<String, PodGauge> byPod = new HashMap<>();

  private final List<UserWrite> writes = new ArrayList<>();
  private final List<Consumer<CommittedChange>> listeners = new ArrayList<>();
  private boolean closed;

  WorkloadWatch(
      KubeProbe probe,
      KubeState before,
      ScenarioSpec start,
      Supplier<List<String>> ofRun,
      long startNanos) {
    this.probe = probe;
    this.before = before;
    this.start = start;
    this.unknowns = probe.unknowns();
    this.ofRun = ofRun;
    this.startNanos = startNanos;
    for (KubeWorkload workload : before.unsortedWorkloads()) {
      var gauge = new PodGauge(workload, before.ready(workload));
      gauges.put(workload, gauge);
      before.pods(workload).forEach(pod -> byPod.put(pod.uid(), gauge));
    }
  }

  /** Returns the cluster at the start. */
  public KubeState before() {
    return before;
  }

  /** Returns the scenario that repeats the run up to the start. */
  public ScenarioSpec start() {
    return start;
  }

  /**
   * Returns the impact so far on each workload whose pods were created, stopped or became ready, by
   * name.
   */
  public List<WorkloadImpact> impacts() {
    return gauges.values().stream()
        .filter(gauge -> gauge.ready.changedNanos() > 0)
        .map(PodGauge::impact)
        .sorted(Comparator.comparing(WorkloadImpact::workload))
        .toList();
  }

  /** Returns the impact on one workload, also if it has none. */
  public WorkloadImpact impact(KubeWorkload workload) {
    return gauges.getOrDefault(workload, new PodGauge(workload, List.of())).impact();
  }

  /** Returns kubectl's writes in their order, also the rejected ones. */
  public List<UserWrite> writes() {
    return List.copyOf(writes);
  }

  /** Returns what could make the real result of the steps worse, and does not run on the copy. */
  public List<String> doubts() {
    return doubts(_ -> false);
  }

  /**
   * Like {@link #doubts()}, without some writes.
   *
   * @param unchanged selects those that change nothing in the real cluster
   */
  public List<String> doubts(Predicate<UserWrite> unchanged) {
    var doubts = new TreeSet<>(ofRun.get());
    writes.stream()
        .filter(write -> !write.changesNothing() && !unchanged.test(write))
        .forEach(write -> doubts.addAll(unknowns.ofWrite(before, write)));
    var created = new TreeMap<KubeWorkload, List<Tree>>();
    gauges.keySet().stream()
        .filter(workload -> !workload.is(ApiKind.CRON_JOB))
        .filter(workload -> !gauges.get(workload).created.isEmpty())
        .forEach(
            workload -> created.put(workload, List.copyOf(gauges.get(workload).created.values())));
    doubts.addAll(
        unknowns.ofNewPods(
            before, created, probe.objects()::podsOn, workload -> impact(workload).fewest() == 0));
    return List.copyOf(doubts);
  }

  /** Stops measuring. */
  public void close() {
    closed = true;
  }

  boolean isClosed() {
    return closed;
  }

  void written(UserWrite write) {
    // A blocked drain repeats its evictions.
    if (write.result().succeeded()
        || writes.stream().noneMatch(old -> old.request().equals(write.request()))) {
      writes.add(write);
    }
  }

  /** Adds a listener for each committed change, until this is closed. */
  public void listen(Consumer<CommittedChange> listener) {
    listeners.add(listener);
  }

  void committed(CommittedChange change) {
    listeners.forEach(listener -> listener.accept(change));
    Tree pod = change.object();
    if (change.kind() == ApiKind.POD && !KubeWorkload.isMirror(pod)) {
      byPod
          .computeIfAbsent(
              pod.uid(),
              _ ->
                  gauges.computeIfAbsent(
                      probe.workload(pod), workload -> new PodGauge(workload, List.of())))
          .apply(change);
    }
  }

  /** Drops the pods of stopped machines, which the controllers notice only later. */
  void machinesChanged(long nowNanos) {
    for (PodGauge gauge : gauges.values()) {
      if (gauge.ready.stopIf(pod -> !probe.runs(pod), nowNanos)) {
        gauge.ready.sample(nowNanos);
      }
    }
  }

  /** The measurements of one workload. Pods are kept by uid. */
  private final class PodGauge {
    private final KubeWorkload workload;
    private final ReplicaGauge<Tree> ready;
    private final Map<String, Tree> created = new LinkedHashMap<>();
    private int failed;

    PodGauge(KubeWorkload workload, List<Tree> pods) {
      this.workload = workload;
      this.ready = new ReplicaGauge<>(pods, Tree::uid, startNanos);
    }

    void apply(CommittedChange change) {
      Tree pod = change.object();
      if (change.before().isEmpty() || created.containsKey(pod.uid())) {
        created.put(pod.uid(), pod);
        failed += KubeProbe.restarts(pod) - KubeProbe.restarts(change.before());
      }
      boolean differs =
          ready.update(pod, !change.after().isEmpty() && probe.serves(pod), change.timeNanos());
      if (differs || change.before().isEmpty() || change.after().isEmpty()) {
        ready.sample(change.timeNanos());
      }
    }

    WorkloadImpact impact() {
      return new WorkloadImpact(
          workload,
          ready.levels(),
          ready.stopped(),
          ready.started(),
          ready.lifetimes(),
          failed,
          ready.gapNanos(),
          ready.changedNanos());
    }
  }
}
