package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.LessonAction;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.Pointer;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares what a learner does to the swarm with what a step's task asks for. */
final class TaskJudge {
  private final WorldStage stage;
  private final Optional<Condition> goal;
  private final List<Step> solution;
  private final boolean edits;

  /** The machines and tasks of the solution's faults, as they were when the step began. */
  private final List<Pointer> targets;

  TaskJudge(WorldStage stage, Optional<LessonStep.Task> task) {
    this.stage = stage;
    this.goal = task.flatMap(LessonStep.Task::goal);
    this.solution =
        task.stream()
            .flatMap(one -> one.solution().stream())
            .flatMap(action ->
                action instanceof LessonAction.Run run ? Stream.of(run.step()) : Stream.empty())
            .toList();
    this.edits =
        task.stream()
            .flatMap(one -> one.solution().stream())
            .anyMatch(LessonAction.Edit.class::isInstance);
    this.targets = faults().flatMap(fault -> targets(fault).stream()).distinct().toList();
  }

  List<Step> solution() {
    return solution;
  }

  List<Pointer> targets() {
    return targets;
  }

  /** Returns the machines that a target certainly means; none for a random one. */
  static List<String> machines(Target target, WorldStage stage) {
    return switch (target) {
      case Target.Node(String name) -> List.of(name);
      case Target.Several several ->
          several.targets().stream().flatMap(part -> machines(part, stage).stream()).toList();
      case Target.Group group when group == Target.Group.LEADER ->
          stage.facts().leader().stream().toList();
      default -> List.of();
    };
  }

  /** Returns the machines or tasks that a fault hits. */
  List<Pointer> targets(Fault fault) {
    if (fault instanceof ContainerFault.Die die) {
      return die.tasks().stream()
          .flatMap(task -> stage.cluster().containers().drawnAs(task).stream())
          .map(Pointer::toContainers)
          .toList();
    }
    return ActionTargets.of(fault).stream()
        .flatMap(target -> machines(target, stage).stream())
        .map(name -> new Pointer(Pointer.Kind.NODE, name))
        .toList();
  }

  /** Returns whether a fault that has just been applied does the task, or a part of it. */
  boolean accepts(Fault done) {
    if (goal.isEmpty()) {
      return false;
    }
    if (done instanceof LinkFault.Partition || done instanceof LinkFault.Isolate) {
      List<LinkFault.Partition> asked =
          faults()
              .filter(LinkFault.Partition.class::isInstance)
              .map(LinkFault.Partition.class::cast)
              .toList();
      if (!asked.isEmpty()) {
        return asked.stream().anyMatch(partition -> follows(done, partition));
      }
    }
    if (!prerequisites(done).isEmpty()) {
      return false;
    }
    // A paused machine counts as down, but a later restart would not bring it back.
    boolean anotherWay = !(done instanceof NodeFault.Pause) && isDone();
    return faults().anyMatch(asked -> (sameKind(asked, done) || anotherWay) && covers(asked, done))
        || (anotherWay && faults().findAny().isEmpty());
  }

  /** Returns whether a command is one of the solution's, or a part of one. */
  boolean accepts(DockerWords typed) {
    return goal.isPresent() && commands().anyMatch(asked -> typed.follows(asked, stage.names()));
  }

  boolean isDone() {
    return goal.filter(state -> state.holds(stage.facts())).isPresent();
  }

  /** Returns whether a command may turn out to be another way to the goal. */
  boolean mayAccept(DockerWords typed) {
    // Which commands a line of the shell runs may show only when it runs.
    boolean hasLine =
        solution.stream()
            .anyMatch(step -> step.action() instanceof Action.Command command && command.isShell());
    return goal.isPresent() && (hasLine || edits || commands().anyMatch(typed::sameGroup));
  }

  /** Says what is wrong with a fault that the task does not accept. */
  String objection(Fault done, String words) {
    if (!prerequisites(done).isEmpty()) {
      return "That was `%s`, too early. %s".formatted(words, prerequisites(done));
    }
    List<Pointer> others = targets(done).stream().filter(hit -> !targets.contains(hit)).toList();
    return !others.isEmpty()
            && !targets.isEmpty()
            && faults().anyMatch(asked -> sameKind(asked, done))
        ? "That was %s, not %s.".formatted(names(others), names(targets))
        : objection(words);
  }

  String objection(String words) {
    return goal.isPresent()
        ? "That was `%s`, which the task does not ask for.".formatted(words)
        : "That was `%s`. In this step, the lesson runs the commands for you.".formatted(words);
  }

  /** Says in words what remains to be done. */
  String remainder() {
    return remainder(faults());
  }

  /** Says what the solution does before a fault of this kind, and is still to be done. */
  private String prerequisites(Fault done) {
    return faults().anyMatch(asked -> sameKind(asked, done) && covers(asked, done))
        ? remainder(faults().takeWhile(asked -> !sameKind(asked, done)))
        : "";
  }

  private String remainder(Stream<Fault> faults) {
    var sentences = new ArrayList<String>();
    faults
        .filter(fault -> fault instanceof NodeFault.Crash || fault instanceof NodeFault.Restart)
        .forEach(fault -> {
          boolean crash = fault instanceof NodeFault.Crash;
          targets(fault).stream()
              .filter(node -> stage.facts().up(node.name()) == crash)
              .forEach(node ->
                  sentences.add(node.name() + (crash ? " is still running." : " is still off.")));
        });
    return String.join(" ", sentences);
  }

  private boolean covers(Fault asked, Fault done) {
    return targets(asked).isEmpty() || targets.containsAll(targets(done));
  }

  /** Returns whether a cut separates only machines that the partition separates or leaves out. */
  private boolean follows(Fault done, LinkFault.Partition partition) {
    WorldChange now = stage.view().machines();
    List<List<String>> sides =
        partition.groups().stream().map(group -> machines(group, stage)).toList();
    return sides.stream().allMatch(side -> now.cutAmong(new TreeSet<>(side)).isEmpty())
        && (targets.isEmpty() || targets(done).stream().anyMatch(targets::contains));
  }

  private static boolean sameKind(Fault one, Fault other) {
    return one.getClass().equals(other.getClass());
  }

  private Stream<Fault> faults() {
    return solution.stream()
        .map(Step::action)
        .filter(Fault.class::isInstance)
        .map(Fault.class::cast);
  }

  private Stream<DockerWords> commands() {
    return solution.stream()
        .flatMap(step ->
            step.action() instanceof Action.Command command ? lines(command) : Stream.empty())
        .map(DockerWords::of);
  }

  private static Stream<String> lines(Action.Command command) {
    return command.isShell()
        ? ClusterTerminal.clientCommands(command.command()).stream()
        : Stream.of(command.toString());
  }

  private static String names(List<Pointer> things) {
    return things.stream().map(Pointer::name).collect(Collectors.joining(" and "));
  }
}
