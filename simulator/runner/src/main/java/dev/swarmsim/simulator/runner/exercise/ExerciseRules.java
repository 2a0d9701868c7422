package dev.swarmsim.simulator.runner.exercise;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.terminal.TerminalRules;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Rejects the faults that an exercise does not list, and {@code explain} for a hidden cause. */
record ExerciseRules(Exercise exercise, BooleanSupplier hidesCause) implements TerminalRules {
  @Override
  public Optional<String> refusal(Fault fault, boolean named) {
    Optional<String> gone = ofGone(ActionTargets.of(fault));
    String kind = FaultCatalogue.kindOf(fault).name();
    if (gone.isPresent() || !named || exercise.faults().contains(kind)) {
      return gone.or(() -> ofGroups(ActionTargets.of(fault)));
    }
    String others =
        exercise.faults().isEmpty() ? "" : ", and the faults " + Prose.list(exercise.faults());
    return Optional.of(
        "this exercise rules out the fault %s; use the commands of a real cluster%s"
            .formatted(kind, others));
  }

  private Optional<String> ofGone(List<Target> targets) {
    return parts(targets).stream()
        .filter(part -> part instanceof Target.Node(var name) && exercise.gone().contains(name))
        .findFirst()
        .map(machine -> machine + " is gone for good in this exercise");
  }

  /** A group such as {@code all} is looked up later, and may contain a machine that is gone. */
  private Optional<String> ofGroups(List<Target> targets) {
    boolean hasGroup = !parts(targets).stream().allMatch(Target.Node.class::isInstance);
    return hasGroup && !exercise.gone().isEmpty()
        ? Optional.of(
            "name the machines, because %s cannot return".formatted(Prose.list(exercise.gone())))
        : Optional.empty();
  }

  private static List<Target> parts(List<Target> targets) {
    return targets.stream()
        .flatMap(target ->
            (target instanceof Target.Several(var inner) ? parts(inner) : List.of(target)).stream())
        .toList();
  }

  @Override
  public Optional<String> refusalToExplain() {
    return hidesCause.getAsBoolean()
        ? Optional.of("this exercise hides its cause until it is solved; take a hint instead")
        : Optional.empty();
  }
}
