package dev.swarmsim.simulator.runner.shrink;

/** One strategy for making a scenario smaller. */
interface Pass {
  /** Returns the label for progress output, such as {@code fewer faults}. */
  String name();

  /** Tries smaller variants of the best scenario for as long as that helps. */
  void improve(CandidateTester tester);
}
