package dev.swarmsim.cli.learn.quorum;

import dev.swarmsim.simulator.runner.subsets.QuorumExperiment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Results of crashing every subset of N managers, compared with the majority rule.
 *
 * @param managers N
 * @param byCrashed one entry for each number of crashed managers, from 0 to N
 * @param surprise the first subset that contradicted the prediction
 */
public record SubsetResults(
    int managers, List<Count> byCrashed, Optional<QuorumExperiment.Outcome> surprise) {

  /**
   * Subsets with the same number of crashed managers.
   *
   * @param subsets number of subsets
   * @param writable number of subsets that left the swarm writable
   * @param predicted whether the majority rule predicts a writable swarm
   */
  public record Count(int subsets, int writable, boolean predicted) {}

  /** Counts the outcomes of an experiment. */
  public static SubsetResults of(int managers, List<QuorumExperiment.Outcome> outcomes) {
    int majority = QuorumNumbers.of(managers).majority();
    var counts = new ArrayList<Count>();
    for (int crashed = 0; crashed <= managers; crashed++) {
      int number = crashed;
      List<QuorumExperiment.Outcome> same =
          outcomes.stream().filter(outcome -> outcome.crashed().size() == number).toList();
      int writable = (int) same.stream().filter(QuorumExperiment.Outcome::writable).count();
      counts.add(new Count(same.size(), writable, managers - crashed >= majority));
    }
    Optional<QuorumExperiment.Outcome> surprise =
        outcomes.stream()
            .filter(
                outcome -> outcome.writable() != (managers - outcome.crashed().size() >= majority))
            .findFirst();
    return new SubsetResults(managers, List.copyOf(counts), surprise);
  }

  /** Returns the number of subsets. */
  public int subsets() {
    return byCrashed.stream().mapToInt(Count::subsets).sum();
  }

  /** Returns the number of subsets that left the swarm writable. */
  public int writable() {
    return byCrashed.stream().mapToInt(Count::writable).sum();
  }

  /** Returns whether every subset matched the prediction. */
  public boolean agrees() {
    return surprise.isEmpty();
  }
}
