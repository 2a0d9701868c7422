package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Reroll;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.runner.cause.NeededSteps.Finding;
import dev.swarmsim.simulator.runner.cause.Reruns.Variant;
import dev.swarmsim.simulator.runner.shrink.DeltaDebugging;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the steps without which a check passes, by running the scenario without them.
 *
 * <p>Taking any step away shifts later events a little, so a check that fails narrowly may pass by
 * chance. The search therefore first reduces the faults to suspects that fail the check in the same
 * way by themselves, and takes only these away from the whole scenario.
 */
final class StepSearch {
  /** A failure that comes at most this much later is still the same one. */
  private static final long SLACK_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The other random continuations with which a suspect is cleared. */
  private static final int CONTINUATIONS = 12;

  private final ScenarioSpec scenario;
  private final RunOptions options;
  private final Reruns reruns;
  private final FailureReason failure;
  private final Map<String, FaultBegan> begun;
  private final List<Step> faults = new ArrayList<>();
  private final List<Step> recoveries = new ArrayList<>();
  private final List<Step> commands = new ArrayList<>();

  /** Faults that began after the failure. They are left out, since they could repeat it. */
  private final List<Step> laterFaults = new ArrayList<>();

  /** By the steps that were taken away; looked up only, and bounded by the number of runs. */
  private final Map<Set<Step>, Reruns.Rerun> known = new HashMap<>();

  /**
   * @param scenario without random choices, and with an id for each step
   * @param begun the steps that began before the failure, by id
   */
  StepSearch(
      ScenarioSpec scenario,
      RunOptions options,
      Reruns reruns,
      FailureReason failure,
      Map<String, FaultBegan> begun) {
    this.scenario = scenario;
    this.options = options;
    this.reruns = reruns;
    this.failure = failure;
    this.begun = begun;
    for (Step step : scenario.steps()) {
      boolean before = begun.containsKey(step.id().orElseThrow());
      boolean recovers = FaultCatalogue.has(step.action(), FaultKind.Trait.RECOVERY);
      if (step.action() instanceof Fault && !recovers) {
        (before ? faults : laterFaults).add(step);
      } else if (before && recovers) {
        recoveries.add(step);
      } else if (before && step.action() instanceof Action.Command) {
        commands.add(step);
      }
    }
  }

  NeededSteps search() {
    try {
      List<Step> suspects = suspects(List.of(), failure);
      return suspects.isEmpty() ? amongCommands() : amongFaults(suspects);
    } catch (Reruns.ExhaustedException exhausted) {
      return NeededSteps.none(Finding.OUT_OF_BUDGET);
    }
  }

  /** Returns the fewest of the remaining faults that cause a failure by themselves. */
  private List<Step> suspects(List<Step> removed, FailureReason of) {
    return minimal(minus(faults, removed), kept -> failsAlike(without(minus(faults, kept)), of));
  }

  private NeededSteps amongFaults(List<Step> suspects) {
    List<Step> bystanders = minus(faults, suspects);
    var needed = new ArrayList<>(suspects);
    recoveries.stream()
        .filter(step -> passesWithout(plus(bystanders, List.of(step))))
        .forEach(needed::add);
    needed.removeIf(step -> !passesWithout(List.of(step)));
    if (needed.isEmpty()) {
      return amongRedundantFaults(suspects);
    }
    // Commands come first, so that a fault stays if chance clears all others.
    needed.addAll(0, neededCommands(bystanders));
    for (Step step : List.copyOf(needed)) {
      if (needed.size() > 1 && canFailWithout(plus(bystanders, List.of(step)), suspects)) {
        needed.remove(step);
      }
    }
    return confirmed(needed, false);
  }

  /** Takes away one sufficient set of faults after the other, until the check passes. */
  private NeededSteps amongRedundantFaults(List<Step> suspects) {
    List<Step> removed = suspects;
    while (!passesWithout(removed)) {
      Optional<FailureReason> next = without(removed).failureOf(failure.check());
      List<Step> more = next.isPresent() ? suspects(removed, next.get()) : List.of();
      if (more.isEmpty()) {
        NeededSteps ofCommands = amongCommands();
        return ofCommands.steps().isEmpty() ? NeededSteps.none(Finding.NO_STEP_HELPS) : ofCommands;
      }
      removed = plus(removed, more);
    }
    return confirmed(minimal(removed, this::passesWithout), true);
  }

  /** The command that creates the check's subject is named only if no other one helps. */
  private NeededSteps amongCommands() {
    List<Step> needed = neededCommands(faults);
    if (!needed.isEmpty()) {
      return confirmed(needed, false);
    }
    for (Step command : commands.reversed()) {
      if (helps(command, faults)) {
        return confirmed(List.of(command), false);
      }
    }
    return NeededSteps.none(Finding.NO_FAULT_NEEDED);
  }

  /** Returns the commands without which the check has its subject and passes, latest first. */
  private List<Step> neededCommands(List<Step> bystanders) {
    var needed = new ArrayList<Step>();
    var _ =
        reruns.anyOf(
            commands.reversed(),
            command -> variantWithout(plus(bystanders, List.of(command))),
            (command, run) -> {
              known.computeIfAbsent(Set.copyOf(plus(bystanders, List.of(command))), _ -> run.get());
              if (helps(command, bystanders)
                  && !without(List.of(command)).lacksSubjectOf(failure.check())) {
                needed.add(command);
              }
              return false;
            });
    return needed;
  }

  private boolean helps(Step command, List<Step> bystanders) {
    return passesWithout(plus(bystanders, List.of(command))) && passesWithout(List.of(command));
  }

  /** Returns whether other random draws, from the first suspect on, bring the failure back. */
  private boolean canFailWithout(List<Step> removed, List<Step> suspects) {
    long fromNanos = asHappened(suspects.getFirst()).atNanos();
    // Only the timing may change, so each step keeps the nodes that it hit.
    List<Step> kept = minus(scenario.steps(), plus(removed, laterFaults));
    ScenarioSpec resolved =
        scenario.but().steps(kept.stream().map(this::resolved).toList()).build();
    return reruns.anyOf(
        IntStream.rangeClosed(1, CONTINUATIONS).boxed().toList(),
        salt -> new Variant(resolved, pastFailure().rerolled(new Reroll(fromNanos, salt))),
        (_, run) -> failsAlike(run.get(), failure));
  }

  /** Runs the whole scenario without the steps, so that the finding claims only what was seen. */
  private NeededSteps confirmed(List<Step> steps, boolean together) {
    var findings = EnumSet.of(Finding.RUN_PASSES);
    for (List<Step> removed : together ? List.of(steps) : steps.stream().map(List::of).toList()) {
      Reruns.Rerun whole = reruns.run(new Variant(lacking(removed), options));
      if (!whole.held() && whole.failures().isEmpty() && whole.passes(failure.check())) {
        findings.add(Finding.NOTHING_FAILS);
      } else if (!whole.held()) {
        findings.add(whole.passes(failure.check()) ? Finding.CHECK_PASSES : Finding.FAILURE_GOES);
      }
    }
    List<Step> happened =
        scenario.steps().stream().filter(steps::contains).map(this::asHappened).toList();
    return new NeededSteps(Collections.max(findings), happened, together);
  }

  private Step resolved(Step step) {
    return faults.contains(step) ? step.doing(asHappened(step).action()) : step;
  }

  private Step asHappened(Step step) {
    FaultBegan began = begun.get(step.id().orElseThrow());
    return step.doing(began.action()).at(began.timeNanos());
  }

  /** The detail of a condition has the values of its facts. That of a command may have ids. */
  private static boolean failsAlike(Reruns.Rerun rerun, FailureReason original) {
    return rerun
        .failureOf(original.check())
        .filter(again -> again.key().equals(original.key()))
        .filter(again ->
            original.condition().isEmpty()
                || again.check().detail().equals(original.check().detail()))
        .isPresent();
  }

  private boolean passesWithout(List<Step> removed) {
    return without(removed).passes(failure.check());
  }

  private Reruns.Rerun without(List<Step> removed) {
    return known.computeIfAbsent(Set.copyOf(removed), _ -> reruns.run(variantWithout(removed)));
  }

  private Variant variantWithout(List<Step> removed) {
    return new Variant(lacking(plus(removed, laterFaults)), pastFailure());
  }

  private RunOptions pastFailure() {
    return options.until(failure.check().timeNanos().orElseThrow() + SLACK_NANOS);
  }

  private ScenarioSpec lacking(List<Step> removed) {
    return scenario.but().steps(minus(scenario.steps(), removed)).build();
  }

  private static List<Step> minimal(List<Step> steps, Predicate<List<Step>> suffices) {
    return DeltaDebugging.minimal(
        steps,
        candidates ->
            IntStream.range(0, candidates.size())
                .filter(i -> suffices.test(candidates.get(i)))
                .findFirst());
  }

  private static List<Step> plus(List<Step> steps, List<Step> added) {
    return Stream.concat(steps.stream(), added.stream()).toList();
  }

  private static List<Step> minus(List<Step> steps, List<Step> removed) {
    return steps.stream().filter(Predicate.not(Set.copyOf(removed)::contains)).toList();
  }
}
