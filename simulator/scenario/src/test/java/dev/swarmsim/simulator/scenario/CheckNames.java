package dev.swarmsim.simulator.scenario;

import java.util.List;

/**
 * The names of the checks that the shipped scenarios use. The language has none built in; its
 * reader receives them.
 */
public final class CheckNames {
  public static final List<String> SOME =
      List.of(
          "acknowledged-writes-last",
          "applied-once",
          "leader-completeness",
          "log-matching",
          "one-leader-per-term",
          "one-task-per-slot",
          "state-machine-safety",
          "task-transitions",
          "writable-iff-quorum");

  private CheckNames() {}
}
