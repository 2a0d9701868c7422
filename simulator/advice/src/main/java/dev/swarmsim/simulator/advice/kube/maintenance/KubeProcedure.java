package dev.swarmsim.simulator.advice.kube.maintenance;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.NodeDrain;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.ProcedureLog;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs an operator's steps on one node, waits for the effect of each, and notes the harm. */
final class KubeProcedure {
  private final KubeRehearsal rehearsal;
  private final String node;
  private final WorkloadWatch watch;
  private final KubeState before;
  private final KubeUnknowns unknowns;
  private final ProcedureLog log;

  private KubeState state;
  private boolean drained;
  private boolean stuck;

  /** What kept the drain from finishing. An uncordon may have changed that since. */
  private List<Observation> blocked = List.of();

  KubeProcedure(KubeRehearsal rehearsal, String node) {
    this.rehearsal = rehearsal;
    this.node = node;
    this.watch = rehearsal.watch();
    this.before = watch.before();
    this.state = before;
    this.unknowns = rehearsal.unknowns();
    this.log = new ProcedureLog(rehearsal, rehearsal.assumptions());
  }

  /** Drains the node. If that does not finish, the node is not turned off afterwards. */
  void drain() {
    NodeDrain drain = rehearsal.drain(node);
    observe();
    drained = true;
    stuck = !drain.finished();
    blocked = new KubeObservations(rehearsal, watch).evictions();
    log.command(
        "kubectl " + DockerCommandLine.ofStep(drain.words()),
        stuck ? Attempt.HANGS : "then wait until its pods run elsewhere");
    drain
        .failure()
        .filter(_ -> !rehearsal.hasTimedOut())
        .ifPresent(error -> log.note(Tone.BAD, "the drain fails: " + error));

    if (!drain.unmanaged().isEmpty()) {
      boolean owned =
          drain.unmanaged().stream().allMatch(pod -> KubeUnknowns.operatorOf(pod).isPresent());
      log.note(
          owned ? Tone.WARNING : Tone.BAD,
          "the drain is refused without --force, "
              + (owned
                  ? "since the operator of these pods is not marked as their controller: "
                  : "which deletes these pods for good, since they have no controller: ")
              + Prose.list(drain.unmanaged().stream().map(Tree::key).toList()));
    }
    if (!drain.withLocalData().isEmpty()) {
      log.note(
          Tone.WARNING,
          "the drain is refused without --delete-emptydir-data, which deletes the local storage of "
              + labels(drain.withLocalData()));
    }
    List<Tree> returned =
        NodeDrain.evictable(state, node).stream()
            .filter(pod -> Pods.isActive(pod) && !before.has(ApiKind.POD, pod))
            .toList();
    if (!returned.isEmpty()) {
      log.note(
          Tone.WARNING,
          "evicted pods return to %s, since they tolerate its cordon or name it, and will stop with it: %s"
              .formatted(node, labels(returned)));
    }
  }

  private String labels(List<Tree> pods) {
    return Prose.list(pods.stream().map(pod -> before.workload(pod).label()).distinct().toList());
  }

  void kubectl(String comment, String... words) {
    log.command("kubectl " + DockerCommandLine.ofStep(List.of(words)), comment);
    // Without a quorum it can only time out.
    if (state.hasQuorum()) {
      // kubectl would wait for ever for a finalizer.
      CommandEnd end =
          rehearsal.type(
              Stream.concat(
                      Stream.of(words),
                      Stream.of("--wait=false").filter(_ -> words[0].equals("delete")))
                  .toList());
      rehearsal.releaseNodes(watch).forEach(text -> log.note(Tone.WARNING, text));
      if (end.exitCode() != 0) {
        log.note(Tone.BAD, "kubectl fails: " + end.output().strip().replace('\n', ' '));
      }
      settle();
    }
  }

  /** Reboots the machine, which stays off for the given time once its containers have stopped. */
  void reboot(long downNanos) {
    if (stuck) {
      return;
    }
    log.command("", "reboot " + node + "; wait until it is Ready");
    log.reboot(node, downNanos, this::observe);
    settle();
  }

  /** Drains the node if it is up and that is not done, shuts it down, and deletes it. */
  void remove() {
    if (before.isUp(node)) {
      if (!drained) {
        drain();
      }
      if (stuck) {
        return;
      }
      log.command("", "shut down " + node);
      rehearsal.shutDown(node);
      if (before.controlPlanes().contains(node)) {
        settle();
      }
    }
    kubectl("", "delete", "node", node);
  }

  private void settle() {
    rehearsal.settle();
    observe();
  }

  private void observe() {
    state = rehearsal.state();
    for (Tree pod : state.objects().podsOn("")) {
      KubeWorkload workload = state.workload(pod);
      if (state.ready(workload).size() < before.ready(workload).size()) {
        log.waits(workload.label(), () -> PodShortfalls.reason(state, workload));
      }
    }
  }

  /** Stops measuring. */
  void close() {
    watch.close();
  }

  /** Judges the steps so far. Further ones may follow. */
  Attempt judge() {
    KubeState after = state;
    var cautions = new ArrayList<Finding>();
    if (after.hasQuorum() && after.spareManagers() < before.spareManagers()) {
      cautions.add(
          Finding.of(
              Tone.WARNING,
              "its member of etcd keeps its vote until you remove it, and %s of the others may fail"
                  .formatted(
                      after.spareManagers() == 0
                          ? "none"
                          : Integer.toString(after.spareManagers()))));
    }
    List<Tree> jobs =
        before.objects().podsOn(node).stream()
            .filter(pod -> Pods.isActive(pod) && before.workload(pod).isJob() && !stuck)
            .toList();
    if (!jobs.isEmpty()) {
      cautions.add(Finding.of(Tone.WARNING, "interrupts the running jobs " + labels(jobs)));
    }
    return log.attempt(
        new KubeObservations(rehearsal, watch).between(log.withoutQuorum(), blocked).harms(),
        watch.impacts().stream().filter(impact -> before.isSteady(impact.workload())).toList(),
        cautions,
        watch.doubts(),
        impact -> unknowns.startTime(impact.started()),
        () -> before.picture(after));
  }
}
