package dev.swarmsim.simulator.kube.recovery;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.cluster.CommandEnd;
import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.harm.KubeObservations;
import dev.swarmsim.simulator.kube.plane.AbandonedWrites;
import dev.swarmsim.simulator.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.maintenance.Attempt;
import dev.swarmsim.simulator.maintenance.ProcedureLog;
import dev.swarmsim.simulator.recovery.RecoveryResult;
import dev.swarmsim.simulator.rehearsal.Finding;
import dev.swarmsim.simulator.rehearsal.StepWords;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the steps of one way to recover, and records them with their losses. */
final class EtcdAttempt {
  private static final long MAX_ELECTION_NANOS = 2 * Times.MINUTE;

  private final KubeRehearsal rehearsal;
  private final WorkloadWatch watch;
  private final ProcedureLog log;
  private final Optional<AbandonedWrites> abandonedBefore;
  private boolean rejected;

  EtcdAttempt(KubeRehearsal rehearsal) {
    this.rehearsal = rehearsal;
    this.watch = rehearsal.watch();
    this.log = new ProcedureLog(rehearsal, rehearsal.assumptions());
    this.abandonedBefore = software().events().abandoned();
  }

  KubeSoftware software() {
    return rehearsal.software();
  }

  KubeState state() {
    return rehearsal.state();
  }

  /** Adds a step for the operator, whose effect the caller brings about; the line may be empty. */
  void instruct(String line, String comment) {
    if (!rejected) {
      log.command(line, comment);
    }
  }

  /** Adds a command that is run as it is shown. */
  void type(String machine, String comment, String line) {
    instruct(line, "on " + machine + (comment.isEmpty() ? "" : ": " + comment));
    run(machine, line);
  }

  /** Runs a command of kubectl or of a tool. After one that fails, no other is run or shown. */
  void run(String machine, String line) {
    if (rejected) {
      return;
    }
    List<String> words = DockerCommandLine.parse(line);
    CommandEnd end = rehearsal.typeOn(machine, words.getFirst(), words.subList(1, words.size()));
    rejected = end.exitCode() != 0;
    if (rejected) {
      log.note(Tone.BAD, "the last step fails: " + end.output().strip().replace('\n', ' '));
    }
  }

  void inject(Fault fault) {
    if (!rejected) {
      rehearsal.inject(fault);
    }
  }

  /** Waits until a write would succeed. */
  void awaitQuorum() {
    long deadline = rehearsal.nowNanos() + MAX_ELECTION_NANOS;
    do {
      rehearsal.pass(Times.SECOND);
    } while (!rejected && !software().facts().writable() && rehearsal.nowNanos() < deadline);
  }

  /** Deletes a node, and lets go of finalizers whose controllers do not run on the copy. */
  void deleteNode(String on, String node, String comment) {
    instruct("kubectl delete node " + StepWords.join(List.of(node)), "on " + on + ": " + comment);
    run(on, "kubectl delete node --wait=false " + DockerCommandLine.quote(node));
    if (!rejected) {
      rehearsal.releaseNodes(watch).forEach(text -> log.note(Tone.WARNING, text));
    }
  }

  RecoveryResult finish() {
    rehearsal.settle();
    watch.close();
    KubeState before = watch.before();
    KubeState after = state();
    software()
        .events()
        .abandoned()
        .filter(writes -> !abandonedBefore.equals(Optional.of(writes)) && !writes.named().isEmpty())
        .ifPresent(writes -> log.note(Tone.BAD, writes.describe()));
    List<WorkloadImpact> impacts =
        watch.impacts().stream().filter(impact -> before.isSteady(impact.workload())).toList();
    Attempt judged =
        log.attempt(
            new KubeObservations(rehearsal, watch).harms(),
            impacts,
            List.of(),
            watch.doubts(),
            impact -> rehearsal.unknowns().startTime(impact.started()),
            () -> before.picture(after));
    var losses = new ArrayList<>(judged.findings());
    losses.addAll(shortfalls(after, judged.harms()));
    judged
        .assessment()
        .doubts()
        .forEach(doubt -> losses.add(Finding.of(Tone.WARNING, "undecided: " + doubt)));
    return new RecoveryResult(
        after.hasQuorum() && !rejected,
        judged.assessment().commands(),
        losses,
        impacts,
        after,
        judged.nodes(),
        judged.run());
  }

  /**
   * The judge blames only what the steps make worse, but the lost machines have taken pods before
   * them.
   */
  private static List<Finding> shortfalls(KubeState after, List<Harm> harms) {
    var found = new ArrayList<Finding>();
    for (KubeWorkload workload : after.workloads()) {
      int ready = after.ready(workload).size();
      boolean named =
          harms.stream().anyMatch(harm -> harm.subject().name().equals(workload.label()));
      if (after.hasQuorum()
          && after.isSteady(workload)
          && ready < after.desired(workload)
          && !named) {
        String text =
            "%s stays at %d/%d: %s"
                .formatted(
                    workload.label(),
                    ready,
                    after.desired(workload),
                    PodShortfalls.reason(after, workload).text());
        found.add(new Finding("short " + workload.label(), Tone.BAD, text, -ready));
      }
    }
    return found;
  }
}
