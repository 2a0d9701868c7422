package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Expectations.NamedCheck;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.List;
import java.util.Optional;

/** Removes from a scenario what depends on its file: line numbers and the directory. */
final class WithoutPositions {
  private WithoutPositions() {}

  static ScenarioSpec of(ScenarioSpec scenario) {
    return scenario
        .exercise()
        .map(WithoutPositions::exercise)
        .map(scenario::with)
        .orElse(scenario)
        .but()
        .files(new ScenarioFiles(scenario.files().inline(), Optional.empty()))
        .workload(scenario.workload().stream().map(WithoutPositions::clients).toList())
        .steps(steps(scenario.steps()))
        .expect(expect(scenario.expect()))
        .build();
  }

  private static Goal goal(Goal goal) {
    return switch (goal) {
      case Criterion one -> new Criterion(one.text(), one.condition(), one.always(), 0);
      case Goal.Healthy one -> new Goal.Healthy(one.text(), one.except(), 0);
      case Goal.Keeps one -> new Goal.Keeps(one.text(), one.except(), 0);
      case Goal.Reads one ->
          new Goal.Reads(one.text(), one.client(), one.command(), one.shows(), one.lacks(), 0);
    };
  }

  private static Exercise exercise(Exercise task) {
    return new Exercise(
        task.title(),
        task.startNanos(),
        task.goals().stream().map(WithoutPositions::goal).toList(),
        task.staysNanos(),
        task.hints(),
        task.cause(),
        task.faults(),
        task.gone(),
        task.solution(),
        task.answer());
  }

  private static List<Step> steps(List<Step> steps) {
    return steps.stream()
        .map(step ->
            new Step(
                step.id(),
                step.atNanos(),
                step.action(),
                step.forNanos(),
                0,
                step.mayFail(),
                step.when(),
                step.mayBeUntested()))
        .toList();
  }

  private static Expectations expect(Expectations expect) {
    return new Expectations(
        expect.checks().stream().map(check -> new NamedCheck(check.name(), 0)).toList(),
        expect.claims().stream().map(WithoutPositions::claim).toList(),
        expect.sometimes(),
        expect
            .history()
            .map(history -> new Expectations.History(history.linearizable(), history.budget(), 0)));
  }

  private static ClientsPlan clients(ClientsPlan plan) {
    return new ClientsPlan(
        plan.fromNanos(),
        plan.toNanos(),
        plan.clients(),
        plan.operations(),
        plan.keys(),
        plan.perSecond(),
        plan.on(),
        plan.timeoutNanos(),
        plan.retries(),
        0);
  }

  private static Claim claim(Claim one) {
    return new Claim(
        one.form(),
        one.fromNanos(),
        one.deadlineNanos(),
        one.toNanos(),
        one.that(),
        0,
        one.fromStep(),
        one.toStep(),
        one.mayBeUntested());
  }
}
