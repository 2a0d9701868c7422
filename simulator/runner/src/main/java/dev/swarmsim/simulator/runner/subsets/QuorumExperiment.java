package dev.swarmsim.simulator.runner.subsets;

import java.util.List;

/**
 * Tests the quorum formulas on simulated swarms: crashes each subset of N managers, then attempts a
 * write.
 */
public interface QuorumExperiment {
  /**
   * Runs the experiment.
   *
   * @param managers N, from 1 to 9
   * @return one outcome for each of the 2^N subsets, in the order of the subset's bits
   */
  List<Outcome> run(int managers);

  /**
   * Result for one subset.
   *
   * @param crashed the managers that were crashed
   * @param writable whether a write was then accepted
   */
  record Outcome(List<String> crashed, boolean writable) {
    public Outcome {
      crashed = List.copyOf(crashed);
    }
  }
}
