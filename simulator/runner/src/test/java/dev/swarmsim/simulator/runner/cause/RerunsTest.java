package dev.swarmsim.simulator.runner.cause;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.runner.shrink.ShrinkDeadline;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RerunsTest {
  /** Half of the budget is spent by the 51st run, and only each second item asks for its run. */
  @ParameterizedTest(name = "{0} workers, wanted {1}")
  @CsvSource({"0, 8, true, 8", "3, 8, true, 8", "0, 104, false, 102", "3, 104, false, 102"})
  void itemsAreTestedInOrderAndOnlyRequestedRunsCount(int jobs, int wanted, boolean found, int last)
      throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read("one", "{scenario: 1, name: one, cluster: {managers: 1}, ends: 1s}");
    RunResult original = ScenarioRunner.run(scenario, RunOptions.DEFAULT);
    var tested = new ArrayList<Integer>();

    try (ExecutorService pool = Executors.newCachedThreadPool()) {
      var never = ShrinkDeadline.after(() -> 0, 1, () -> false);
      Optional<OrderedExecutor> workers =
          jobs == 0 ? Optional.empty() : Optional.of(new OrderedExecutor(pool, jobs, never));
      boolean accepted =
          new Reruns(original, Reruns.MAX_EVENTS, workers)
              .anyOf(
                  upTo(120),
                  _ -> new Reruns.Variant(scenario, RunOptions.DEFAULT),
                  (item, run) -> {
                    tested.add(item);
                    return item % 2 == 0
                        && run.get().checks().equals(original.checks())
                        && item == wanted;
                  });

      assertEquals(found, accepted);
    }
    assertEquals(upTo(last), tested);
  }

  private static List<Integer> upTo(int last) {
    return IntStream.rangeClosed(1, last).boxed().toList();
  }
}
