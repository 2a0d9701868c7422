package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A fake run: a scenario that matches a predicate fails one second after its last step. */
final class FakeTrial implements Trial {
  private static final long SECOND = 1_000_000_000L;

  private final Predicate<ScenarioSpec> fails;
  private final List<String> tried = new ArrayList<>();

  FakeTrial(Predicate<ScenarioSpec> fails) {
    this.fails = fails;
  }

  /** How often something was run. */
  int runs() {
    return tried.size();
  }

  /** The texts of what was run. */
  List<String> tried() {
    return tried;
  }

  @Override
  public Result run(ScenarioSpec scenario) {
    tried.add(ScenarioWriter.write(scenario));
    if (!fails.test(scenario)) {
      return new Result(Optional.empty(), true, "well", scenario.endsNanos());
    }
    long last = scenario.steps().stream().mapToLong(Step::atNanos).max().orElse(0) + SECOND;
    return new Result(
        Optional.of(Failure.of("always log-matching", last, "m1 and m2 differ at 3")),
        true,
        "fails",
        last);
  }
}
