package dev.swarmsim.simulator.recovery;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Prose;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.json.JsonObject;
import dev.swarmsim.simulator.rehearsal.Impact;
import dev.swarmsim.simulator.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.rehearsal.Pictures;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.Shortfalls;
import dev.swarmsim.simulator.rehearsal.StepWords;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.run.DockerEnd;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Runs the steps of one way to recover, and records them with their losses. */
final class RecoveryAttempt {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MAX_ELECTION_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Rehearsal rehearsal;
  private final SwarmState before;
  private final ImpactWatch watch;
  private final List<Block.Command> commands = new ArrayList<>();
  private final List<Block.Paragraph> losses = new ArrayList<>();
  private boolean rejected;

  /**
   * What an attempt has shown. It works if docker accepts every step and the swarm has a quorum
   * afterwards.
   */
  record Result(boolean works, List<Block> blocks, Map<String, Object> json, Scenario run) {}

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
    losses.add(new Block.Paragraph(tone, text));
  }

  /** Starts a manager's machine and unlocks it if necessary. */
  void start(String machine) {
    rehearsal.inject(new NodeFault.Restart(new Target.Node(machine)));
    rehearsal.pass(SECOND_NANOS);
    String key = before.store().cluster().orElseThrow().getUnlockKey();
    if (!key.isEmpty()) {
      dockerAs(
          "docker swarm unlock",
          machine,
          "needs the unlock key",
          List.of("swarm", "unlock", "<<<", key));
    }
  }

  void docker(String machine, String comment, String... words) {
    dockerAs("docker " + StepWords.join(List.of(words)), machine, comment, List.of(words));
  }

  /** Runs a command that is shown differently, because it has a token of the simulation. */
  void dockerAs(String shown, String machine, String comment, List<String> words) {
    if (rejected) {
      return;
    }
    commands.add(
        new Block.Command(shown, "on " + machine + (comment.isEmpty() ? "" : ": " + comment)));
    DockerEnd end = rehearsal.docker(machine, words);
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

  Result finish(String name, String heading) {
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
          Tone.WARNING,
          "Nodes that try lost managers first can reconnect too late, and their tasks are replaced."
              + " In this run: "
              + Prose.list(late)
              + ".");
    }
    List<Impact> impacts =
        watch.impacts().stream().filter(impact -> before.isSteady(impact.service())).toList();
    impacts.stream()
        .filter(impact -> !impact.stopped().isEmpty())
        .forEach(
            impact ->
                lose(
                    impact.hasGap() ? Tone.BAD : Tone.WARNING,
                    "%s: %s stopped, %s"
                        .formatted(
                            impact.name(),
                            Prose.count(impact.stopped().size(), "running task"),
                            impact.lowPoint())));
    after.services().stream().filter(after::isSteady).forEach(service -> judge(service, after));
    boolean works = after.hasQuorum() && !rejected;
    var blocks =
        new ArrayList<Block>(
            List.of(new Block.Heading(heading), new Block.Commands(List.copyOf(commands))));
    blocks.add(
        works
            ? new Block.Paragraph(
                Tone.GOOD,
                "The quorum is back: %s of %s up; %s."
                    .formatted(
                        after.managers().stream().filter(after::isUp).count(),
                        Prose.count(after.managers().size(), "manager"),
                        after.spareManagers() == 0
                            ? "the next failure of a manager ends it again"
                            : after.spareManagers() + " may fail"))
            : new Block.Paragraph(Tone.BAD, "This does not work in the simulation."));
    blocks.addAll(
        losses.isEmpty() && works
            ? List.of(new Block.Paragraph(Tone.GOOD, "Nothing is lost, and no running task stops."))
            : losses);
    blocks.addAll(List.of(Pictures.chart(impacts), Pictures.nodes(before, after)));
    return new Result(
        works,
        blocks,
        new JsonObject()
            .put("name", name)
            .put("works", works)
            .put(
                "steps",
                commands.stream()
                    .map(
                        step ->
                            new JsonObject()
                                .put("command", step.line())
                                .put("comment", step.comment())
                                .build())
                    .toList())
            .put("losses", losses.stream().map(Block.Paragraph::text).toList())
            .put("managersAfter", after.managers().stream().map(after::name).toList())
            .put("services", impacts.stream().map(Impact::json).toList())
            .build(),
        rehearsal.scenario());
  }

  private void judge(Service service, SwarmState after) {
    String name = ObjectKind.SERVICE.name(service);
    List<Task> running = after.running(service);
    if (after.hasQuorum() && running.size() < after.desired(service)) {
      List<String> down =
          before.nodes().stream().filter(node -> !after.isUp(node)).map(before::name).toList();
      lose(
          Tone.BAD,
          "%s stays at %s/%s: %s"
              .formatted(
                  name,
                  running.size(),
                  after.desired(service),
                  Shortfalls.confinement(before, service, down)
                      .orElseGet(() -> Shortfalls.reason(after, service))));
    }
    // Includes tasks on machines that were already down, which the watch never saw running.
    var left = new TreeSet<String>();
    before.store().tasksOfService(service.getId()).stream()
        .filter(task -> SwarmState.isDesired(task) && !task.getNodeId().isEmpty())
        .forEach(task -> left.add(before.name(task.getNodeId())));
    running.forEach(task -> left.remove(after.name(task.getNodeId())));
    List<String> volumes = SwarmState.localVolumes(service);
    if (!left.isEmpty()
        && !volumes.isEmpty()
        && !running.isEmpty()
        && service.getSpec().hasReplicated()) {
      lose(
          Tone.BAD,
          "%s runs without the data of its local volume %s, which stays on %s"
              .formatted(name, Prose.list(volumes), Prose.list(left)));
    }
  }
}
