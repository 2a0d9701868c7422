package dev.swarmsim.simulator.advice.kube.recovery;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.ProcedureLog;
import dev.swarmsim.simulator.advice.recovery.RecoveryResult;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plane.AbandonedWrites;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the steps of one way to recover, and records them with their losses. */
final class EtcdAttempt {
  private static final long MAX_ELECTION_NANOS = 2 * Times.MINUTE;

  private final KubeRehearsal rehearsal;
  private final List<String> newMachines;
  private final WorkloadWatch watch;
  private final ProcedureLog log;
  private final Optional<AbandonedWrites> abandonedBefore;
  private boolean rejected;
  private String failure = "";

  /** Begins on a cluster that has some machines only to try the joins of new control planes. */
  EtcdAttempt(KubeRehearsal rehearsal, List<String> newMachines) {
    this.newMachines = newMachines;
    this.rehearsal = rehearsal;
    this.watch = rehearsal.watch();
    this.log = new ProcedureLog(rehearsal, rehearsal.assumptions());
    this.abandonedBefore = software().events().abandoned();
  }

  KubeSoftware software() {
    return rehearsal.software();
  }

  List<String> newMachines() {
    return newMachines;
  }

  KubeState state() {
    return rehearsal.state();
  }

  /** Adds a step for the operator that is no command. */
  void instruct(String comment) {
    show("", comment);
  }

  /** Adds a command, which the caller runs with the values for its placeholders. */
  void show(String line, String comment) {
    if (!rejected) {
      log.command(line, comment);
    }
  }

  /** Adds a command, and runs it as it is shown. Returns the last line of its output. */
  String type(String machine, String comment, String line) {
    String remark = "on " + machine + ": " + comment;
    show(line, remark);
    return run(machine, line + "  # " + remark);
  }

  /** Runs a line in the shell of a machine. After one that fails, no other is run or shown. */
  String run(String machine, String line) {
    if (rejected) {
      return "";
    }
    try {
      CommandEnd end = rehearsal.typeOn(machine, line);
      if (end.exitCode() != 0) {
        reject("the last step fails: " + end.output().strip().replace('\n', ' '));
      }
      return end.output().strip().replaceFirst("(?s).*\n", "");
    } catch (RehearsalException endless) {
      reject("the last step does not end");
      return "";
    }
  }

  private void reject(String why) {
    rejected = true;
    failure = why;
    log.note(Tone.BAD, why);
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
    boolean waits =
        software()
            .objects()
            .find(ApiKind.NODE, "", node)
            .filter(one -> one.has(Owners.FINALIZERS))
            .isEmpty();
    type(
        on,
        comment,
        "kubectl delete node " + DockerCommandLine.quote(node) + (waits ? "" : " --wait=false"));
    if (!rejected) {
      rehearsal.releaseNodes(watch).forEach(text -> log.note(Tone.WARNING, text));
    }
  }

  /** Like {@link #finish()}, and then runs steps whose machines are no part of the result. */
  RecoveryResult finish(Runnable onNewMachines) {
    RecoveryResult result = finish();
    if (!rejected) {
      onNewMachines.run();
    }
    if (!rejected || !result.works()) {
      return result;
    }
    var losses = new ArrayList<>(result.losses());
    losses.add(Finding.of(Tone.BAD, failure));
    return new RecoveryResult(
        false,
        result.commands(),
        losses,
        result.impacts(),
        result.after(),
        result.nodes(),
        result.run());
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
