package dev.swarmsim.simulator.lessons.experiment;

import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Figure 16 of the Raft paper (§9.3): the time to replace a crashed leader, by election timeout.
 * Each trial is an {@link ElectionTrial} with its own seed, on the scenario's network and disks.
 */
public record ElectionTimeoutExperiment(List<TimeoutRange> timeouts, int trials)
    implements Experiment {
  public ElectionTimeoutExperiment {
    timeouts = List.copyOf(timeouts);
  }

  @Override
  public ExperimentResult run(ScenarioSpec scenario, long seed) {
    return new ExperimentResult(
        "Time without a leader, by election timeout; " + trials + " seeds each",
        "terms",
        timeouts.stream().map(range -> series(range, scenario, seed)).toList());
  }

  private ExperimentResult.Series series(TimeoutRange range, ScenarioSpec scenario, long seed) {
    var downtimes = new ArrayList<Long>();
    double terms = 0;
    for (int i = 0; i < trials; i++) {
      var trial =
          new ElectionTrial(
              range,
              scenario.network().delay(),
              scenario.disk().sync(),
              new RandomStreams(seed + i).stream("election trial"));
      downtimes.add(trial.run());
      terms += trial.terms();
    }
    return new ExperimentResult.Series(range.toString(), downtimes, terms / trials);
  }
}
