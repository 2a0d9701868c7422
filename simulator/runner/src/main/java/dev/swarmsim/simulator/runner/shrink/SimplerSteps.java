package dev.swarmsim.simulator.runner.shrink;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shrink pass that simplifies each step: fewer targets, no options, round times. */
final class SimplerSteps implements Pass {

  /** No step moves before this time, by which the swarm has formed. */
  private static final long FORMED_NANOS = 5 * SECOND_NANOS;

  @Override
  public String name() {
    return "simpler steps";
  }

  @Override
  public void improve(CandidateTester tester) {
    for (int i = tester.best().steps().size() - 1; i >= 0 && !tester.timedOut(); i--) {
      improve(tester, i);
    }
  }

  /** Simplifies one step until no change helps; the number of steps stays the same. */
  private static void improve(CandidateTester tester, int number) {
    boolean helped = true;
    while (helped && !tester.timedOut() && number < tester.best().steps().size()) {
      ScenarioSpec from = tester.best();
      Step step = from.steps().get(number);
      List<ScenarioSpec> candidates =
          simpler(step).stream()
              .filter(other -> length(other) < length(step))
              .map(other -> ScenarioEdits.replaced(from, step, other))
              .toList();
      helped = tester.improve(candidates).isPresent();
    }
  }

  private static int length(Step step) {
    return ScenarioWriter.step(step).length();
  }

  private static List<Step> simpler(Step step) {
    var simpler = new ArrayList<Step>();
    fewerTargets(step.action()).forEach(action -> simpler.add(ScenarioEdits.doing(step, action)));
    plainer(step.action()).forEach(action -> simpler.add(ScenarioEdits.doing(step, action)));
    step.forNanos()
        .ifPresent(length -> {
          simpler.add(ScenarioEdits.lasting(step, Optional.empty()));
          Durations.roundings(length)
              .filter(nanos -> nanos > 0)
              .forEach(nanos -> simpler.add(ScenarioEdits.lasting(step, Optional.of(nanos))));
        });
    Durations.roundings(step.atNanos())
        .filter(nanos -> nanos >= Math.min(step.atNanos(), FORMED_NANOS))
        .forEach(nanos -> simpler.add(ScenarioEdits.at(step, nanos)));
    if (step.id().isPresent()) {
      simpler.add(ScenarioEdits.nameless(step));
    }
    return simpler;
  }

  /** Returns variants of the action with one machine removed from a target. */
  private static List<Action> fewerTargets(Action action) {
    List<Target> targets = ActionTargets.of(action);
    var fewer = new ArrayList<Action>();
    for (int i = 0; i < targets.size(); i++) {
      if (targets.get(i) instanceof Target.Several several) {
        for (Target gone : several.targets().reversed()) {
          List<Target> kept = several.targets().stream().filter(t -> !t.equals(gone)).toList();
          if (kept.size() == 1) {
            fewer.add(withTarget(action, i, kept.getFirst()));
          } else if (!kept.isEmpty()) {
            fewer.add(withTarget(action, i, new Target.Several(kept)));
          }
        }
        if (several.targets().size() == 1) {
          fewer.add(withTarget(action, i, several.targets().getFirst()));
        }
      }
    }
    return fewer;
  }

  private static Action withTarget(Action action, int number, Target other) {
    int[] asked = {0};
    return ActionTargets.mapped(action, target -> asked[0]++ == number ? other : target);
  }

  /** Returns variants of the action with an option removed or simplified; not all are shorter. */
  private static List<Action> plainer(Action action) {
    if (action instanceof Fault fault) {
      return List.copyOf(FaultCatalogue.kindOf(fault).simplifications(fault));
    }
    return action instanceof Action.Command command
        ? List.of(command.expectingNothing())
        : List.of();
  }
}
