package dev.swarmsim.simulator.advice.swarm.recovery;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.recovery.RecoveryResult;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmData;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.swarm.explain.DockerFlaws;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Runs the steps of one way to recover, and records them with their losses. */
final class RecoveryAttempt {
  private static final long MAX_ELECTION_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final String UNLOCK_WAITS =
      "it waits for a quorum, so continue in another terminal";

  private final Rehearsal rehearsal;
  private final SwarmState before;
  private final ImpactWatch watch;
  private final List<Block.Command> commands = new ArrayList<>();
  private final List<Finding> losses = new ArrayList<>();
  private boolean rejected;

  RecoveryAttempt(Rehearsal rehearsal) {
    this.rehearsal = rehearsal;
    this.before = rehearsal.state();
    this.watch = rehearsal.watch();
  }

  SwarmState before() {
    return before;
  }

  SwarmState state() {
    return rehearsal.state();
  }

  /** Adds a step that is not a docker command. */
  void instruct(String text) {
    commands.add(new Block.Command("", text));
  }

  void lose(Tone tone, String text) {
    losses.add(Finding.of(tone, text));
  }

  /** Adds a loss whose text differs between runs; see {@link Finding}. */
  void lose(String key, long weight, Tone tone, String text) {
    losses.add(new Finding(key, tone, text, weight));
  }

  /** Starts a manager's machine and unlocks it if necessary. */
  void start(String machine) {
    rehearsal.inject(new NodeFault.Restart(new Target.Node(machine)));
    rehearsal.pass(SECOND_NANOS);
    unlock(machine);
  }

  /** Unlocks a manager, if the swarm has autolock or may have it. */
  void unlock(String machine) {
    String key = before.store().cluster().orElseThrow().getUnlockKey();
    if (!key.isEmpty()) {
      commands.add(
          new Block.Command(
              "docker swarm unlock", "on " + machine + ": needs the unlock key; " + UNLOCK_WAITS));
      rehearsal.unlock(machine, key);
    } else if (Unknowns.of(rehearsal.scenario()).mayAutolock()) {
      commands.add(
          new Block.Command(
              "docker swarm unlock",
              "on "
                  + machine
                  + ": only if docker info says locked; the import does not show whether autolock"
                  + " is on; "
                  + UNLOCK_WAITS));
    }
  }

  /** Adds a test for autolock, which may also have been turned on since the import. */
  void ruleOutAutolock(String machine) {
    if (Unknowns.of(rehearsal.scenario()).isImported()) {
      commands.add(
          new Block.Command(
              DockerFlaws.AUTOLOCK_TEST,
              "on " + machine + ": if this prints a line, autolock is on; then stop here"));
    }
  }

  void docker(String machine, String comment, String... words) {
    dockerAs(
        "docker " + DockerCommandLine.ofStep(List.of(words)), machine, comment, List.of(words));
  }

  /** Runs a command that is shown differently, because it has a token of the simulation. */
  void dockerAs(String shown, String machine, String comment, List<String> words) {
    if (rejected) {
      return;
    }
    commands.add(
        new Block.Command(shown, "on " + machine + (comment.isEmpty() ? "" : ": " + comment)));
    CommandEnd end = rehearsal.docker(machine, words);
    rejected = end.exitCode() != 0;
    if (rejected) {
      lose(Tone.BAD, "docker rejects the last step: " + end.output().strip().replace('\n', ' '));
    }
  }

  /** Waits for a leader, and then until the swarm is quiet. */
  void settle() {
    long deadline = rehearsal.nowNanos() + MAX_ELECTION_NANOS;
    do {
      rehearsal.settle();
    } while (!rejected && !state().hasQuorum() && rehearsal.nowNanos() < deadline);
  }

  /** The attempt works if docker accepts every step and the swarm has a quorum afterwards. */
  RecoveryResult finish() {
    watch.close();
    SwarmState after = state();
    List<String> late =
        watch.markedDown().keySet().stream()
            .map(before::name)
            .distinct()
            .filter(
                before.nodes().stream()
                        .filter(before::isUp)
                        .filter(after::isUp)
                        .map(before::name)
                        .toList()
                    ::contains)
            .toList();
    if (!late.isEmpty()) {
      lose(
          "late nodes",
          late.size(),
          Tone.WARNING,
          "nodes that try lost managers first reconnect too late, and their tasks are replaced: "
              + Prose.list(late));
    }
    List<Impact> impacts =
        watch.impacts().stream().filter(impact -> before.isSteady(impact.service())).toList();
    impacts.stream()
        .filter(impact -> !impact.stopped().isEmpty())
        .forEach(impact ->
            lose(
                (impact.hasGap() ? "gap " : "stop ") + impact.name(),
                impact.hasGap() ? impact.gapNanos() : impact.stopped().size(),
                impact.hasGap() ? Tone.BAD : Tone.WARNING,
                "%s: %s stopped, %s"
                    .formatted(
                        impact.name(),
                        Prose.count(impact.stopped().size(), "running task"),
                        lowPoint(impact))));
    after.services().stream().filter(after::isSteady).forEach(service -> judge(service, after));
    return new RecoveryResult(
        after.hasQuorum() && !rejected,
        List.copyOf(commands),
        List.copyOf(losses),
        impacts,
        after,
        () -> SwarmState.picture(before, after),
        rehearsal.scenario());
  }

  private String lowPoint(Impact impact) {
    Unknowns unknowns = Unknowns.of(rehearsal.scenario());
    if (unknowns.has(ImportGap.OTHER_NODES)) {
      return "and whether it runs on other nodes is unknown";
    }
    return impact.lowPoint()
        + (impact.hasGap() && impact.after() > 0 ? " " + unknowns.startTime(impact.service()) : "");
  }

  private void judge(Service service, SwarmState after) {
    String name = ObjectKind.SERVICE.name(service);
    List<Task> running = after.running(service);
    if (after.hasQuorum() && running.size() < after.desired(service)) {
      List<String> down =
          before.nodes().stream().filter(node -> !after.isUp(node)).map(before::name).toList();
      lose(
          "short " + name,
          -running.size(),
          Tone.BAD,
          "%s stays at %s/%s: %s"
              .formatted(
                  name,
                  running.size(),
                  after.desired(service),
                  Shortfalls.confinement(before, service, down)
                      .orElseGet(() -> Shortfalls.reason(after, service).text())));
    }
    // Includes tasks on machines that were already down, which the watch never saw running.
    var left = new TreeSet<String>();
    before.store().tasksOfService(service.getId()).stream()
        .filter(task -> SwarmState.isDesired(task) && !task.getNodeId().isEmpty())
        .forEach(task -> left.add(before.name(task.getNodeId())));
    running.forEach(task -> left.remove(after.name(task.getNodeId())));
    List<String> volumes = new SwarmData(before).localVolumes(service);
    if (!left.isEmpty()
        && !volumes.isEmpty()
        && !running.isEmpty()
        && service.getSpec().hasReplicated()) {
      lose(
          "volume " + name,
          left.size(),
          Tone.BAD,
          "%s runs without the data of its local volume %s, which stays on %s"
              .formatted(name, Prose.list(volumes), Prose.list(left)));
    }
  }
}
