package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.List;

/**
 * A goal of an exercise that is a condition, or something that earns a point in a lesson.
 *
 * @param always whether the condition must hold all the time, or only in the end
 * @param line its line in the file, from 1
 */
public record Criterion(String text, Condition condition, boolean always, int line)
    implements Goal {
  @Override
  public List<Object> demand() {
    return List.of(always, condition.expression());
  }
}
