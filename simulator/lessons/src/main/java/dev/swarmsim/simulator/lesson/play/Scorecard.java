package dev.swarmsim.simulator.lesson.play;

import dev.swarmsim.simulator.cluster.evaluator.ClaimWatch;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.lesson.ScriptStep;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Claim;
import java.util.List;

/** Decides which of a step's criteria the run has met. */
final class Scorecard {
  private final SimStage stage;
  private List<ClaimWatch> criteria = List.of();

  Scorecard(SimStage stage) {
    this.stage = stage;
  }

  void watch(List<ScriptStep.Criterion> all) {
    criteria.forEach(ClaimWatch::end);
    criteria = all.stream().map(this::start).toList();
  }

  private ClaimWatch start(ScriptStep.Criterion criterion) {
    long now = stage.nowNanos();
    long deadline = criterion.always() ? now : Long.MAX_VALUE;
    var claim =
        new Claim(Claim.Form.SETTLES, now, deadline, Long.MAX_VALUE, criterion.condition(), 0);
    return new ClaimWatch(stage.cluster(), claim, result -> {});
  }

  /** Ends the step, and returns for each criterion whether it is met. */
  List<Boolean> finish() {
    return criteria.stream()
        .map(watch -> watch.end().outcome() == CheckResult.Outcome.HELD)
        .toList();
  }
}
