package dev.swarmsim.simulator.lesson.play;

import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.lesson.ScriptStep;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Decides which of a step's criteria the run has met. */
final class Scorecard {
  private final SimStage stage;
  private final Set<Integer> broken = new TreeSet<>();
  private List<ScriptStep.Criterion> criteria = List.of();

  Scorecard(SimStage stage) {
    this.stage = stage;
  }

  void watch(List<ScriptStep.Criterion> all) {
    criteria = all;
    broken.clear();
  }

  /** Tests the criteria that must always hold. Call it between events. */
  void check() {
    for (int i = 0; i < criteria.size(); i++) {
      if (criteria.get(i).always() && !holds(i)) {
        broken.add(i);
      }
    }
  }

  /** Ends the step, and returns for each criterion whether it is met. */
  List<Boolean> finish() {
    List<Boolean> met =
        IntStream.range(0, criteria.size()).mapToObj(i -> !broken.contains(i) && holds(i)).toList();
    criteria = List.of();
    return met;
  }

  private boolean holds(int index) {
    return criteria.get(index).condition().holds(stage.facts());
  }
}
