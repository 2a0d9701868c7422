package dev.swarmsim.simulator.advice.swarm.maintenance;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.ProcedureLog;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmObservations;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Runs an operator's steps in a rehearsal, waits for the effect of each, and notes the harm. */
final class Procedure {
  private final Rehearsal rehearsal;
  private final SwarmState before;
  private final Unknowns unknowns;
  private final ImpactWatch watch;
  private final ProcedureLog log;

  private final Set<String> turnedOff = new HashSet<>();
  private SwarmState state;
  private boolean rejected;

  Procedure(Rehearsal rehearsal) {
    this.rehearsal = rehearsal;
    this.before = rehearsal.state();
    this.state = before;
    this.unknowns = Unknowns.of(rehearsal.scenario());
    this.watch = rehearsal.watch();
    this.log = new ProcedureLog(rehearsal, rehearsal.assumptions());
  }

  /** Returns the swarm after the last step. */
  SwarmState state() {
    return state;
  }

  /** Runs a command on a manager. Once docker has rejected one, further steps are skipped. */
  void docker(String comment, String... words) {
    if (rejected) {
      return;
    }
    var line = new ArrayList<>(List.of(words));
    log.command("docker " + DockerCommandLine.ofStep(line), comment);
    if (line.getFirst().equals("service")) {
      line.add(2, "--detach");
    }
    CommandEnd end = rehearsal.docker(rehearsal.manager(), line);
    rejected = end.exitCode() != 0;
    if (rejected) {
      find(Tone.BAD, "docker rejects it: " + end.output().strip().replace('\n', ' '));
    }
    settle();
  }

  void availability(Node node, String availability, String comment) {
    docker(comment, "node", "update", "--availability", availability, before.reference(node));
  }

  /** Shuts a machine down for good. */
  void shutDown(Node node) {
    if (!rejected) {
      log.command("", "shut down " + before.name(node) + "; wait until it is Down");
      turnedOff.add(node.getId());
      rehearsal.shutDown(before.name(node));
      settle();
    }
  }

  /** Reboots a machine, which stays off for the given time once its containers have stopped. */
  void reboot(Node node, long downNanos) {
    if (rejected) {
      return;
    }
    String name = before.name(node);
    boolean manager = SwarmState.isManager(node);
    Optional<Cluster> locked =
        before
            .store()
            .cluster()
            .filter(cluster -> manager && cluster.getSpec().getAutoLockManagers());
    log.command(
        "",
        "reboot "
            + name
            + (locked.isPresent() ? ", run docker swarm unlock there" : "")
            + "; wait until it is Ready"
            + (manager ? " and Reachable" : "")
            + (manager && locked.isEmpty() && unknowns.mayAutolock()
                ? "; if docker info says locked, run docker swarm unlock"
                : ""));
    turnedOff.add(node.getId());
    log.reboot(name, downNanos, this::observe);
    if (locked.isPresent()) {
      find(Tone.WARNING, "autolock is on: have the unlock key ready");
      rehearsal.pass(TimeUnit.SECONDS.toNanos(1));
      rehearsal.docker(name, List.of("swarm", "unlock", "<<<", locked.get().getUnlockKey()));
    }
    settle();
  }

  void find(Tone tone, String text) {
    log.note(tone, text);
  }

  private void settle() {
    if (!rehearsal.settle()) {
      find(
          Tone.WARNING,
          "the swarm is still changing after " + Prose.duration(SteppedRun.MAX_SETTLE_NANOS));
    }
    observe();
  }

  private void observe() {
    state = rehearsal.state();
    for (Service service : state.services()) {
      if (state.running(service).size() < before.running(service).size()
          && !Shortfalls.pending(state, service).isEmpty()) {
        log.waits(ObjectKind.SERVICE.name(service), () -> whyShort(service));
      }
    }
  }

  private Harm.Reason whyShort(Service service) {
    List<String> unavailable =
        before.nodes().stream()
            .filter(node ->
                !state.isUp(node)
                    || state
                        .store()
                        .get(ObjectKind.NODE, node.getId())
                        .filter(now -> now.getSpec().equals(node.getSpec()))
                        .isEmpty())
            .map(before::name)
            .toList();
    return Shortfalls.confinement(before, service, unavailable)
        .map(text -> Harm.Reason.of(HarmCause.NO_PLACE, text))
        .orElseGet(() -> Shortfalls.reason(state, service));
  }

  /** Returns the impact so far on the services that are steady otherwise. */
  List<Impact> impacts() {
    return watch.impacts().stream().filter(impact -> before.isSteady(impact.service())).toList();
  }

  /** Ends the procedure and judges it. */
  Attempt finish() {
    watch.close();
    warnOfRestartLoops();
    if (state.hasQuorum() && state.spareManagers() < before.spareManagers()) {
      find(
          Tone.WARNING,
          "leaves %s, of which %s may fail"
              .formatted(
                  Prose.count(state.managers().size(), "manager"),
                  state.spareManagers() == 0 ? "none" : Integer.toString(state.spareManagers())));
    }
    List<Harm> harms =
        new SwarmObservations(before, state)
            .harms(
                impacts(),
                log.withoutQuorum(),
                turnedOff,
                service ->
                    log.waited(ObjectKind.SERVICE.name(service))
                        .orElseGet(() -> whyShort(service)));
    return log.attempt(
        harms,
        impacts(),
        lateNodes(),
        List.of(),
        impact -> unknowns.startTime(impact.service()),
        () -> SwarmState.picture(before, state));
  }

  /** Names the failing services that the steps have stopped, since no harm shows them. */
  private void warnOfRestartLoops() {
    var names = new ArrayList<String>();
    for (Service service : before.intermittent()) {
      if (!before.isPeriodic(service)
          && before.store().tasksOfService(service.getId()).stream().anyMatch(this::losesItsNode)) {
        names.add(ObjectKind.SERVICE.name(service));
      }
    }
    if (!names.isEmpty()) {
      find(
          Tone.WARNING,
          "interruptions are not judged for what keeps failing: " + Prose.list(names));
    }
  }

  private boolean losesItsNode(Task task) {
    Optional<Node> node = state.store().get(ObjectKind.NODE, task.getNodeId());
    boolean isDrained =
        node.isPresent() && node.get().getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
    return SwarmState.isDesired(task) && (isDrained || turnedOff.contains(task.getNodeId()));
  }

  /** Names the cause of harm on nodes that no step has touched. */
  private List<Finding> lateNodes() {
    List<String> late =
        watch.markedDown().keySet().stream()
            .filter(id -> !turnedOff.contains(id))
            .map(before::name)
            .sorted(NaturalOrder.INSTANCE)
            .toList();
    return late.isEmpty()
        ? List.of()
        : List.of(
            new Finding(
                "late nodes",
                Tone.WARNING,
                "nodes find the new leader too late, are marked down and lose their tasks: "
                    + Prose.list(late),
                late.size()));
  }
}
