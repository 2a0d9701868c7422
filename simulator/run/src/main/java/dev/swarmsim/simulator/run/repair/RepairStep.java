package dev.swarmsim.simulator.run.repair;

import java.util.List;

/**
 * Lines for a shell, with their purpose.
 *
 * @param goal words that can follow "to", such as {@code unlock m2}
 * @param machine where they are typed; for a {@link Kind#START}, the machine that starts
 * @param lines each may end with two spaces and a comment
 */
public record RepairStep(Kind kind, String goal, String machine, List<String> lines) {
  /** What a step risks. */
  public enum Kind {
    /** It switches a machine on, which is impossible if the machine is gone for good. */
    START,
    /** It destroys nothing. */
    MILD,
    /** It removes members, or lets them join again, while there is a quorum. */
    MEMBERSHIP,
    /** It adds a voter to a cluster that works. */
    GROWTH,
    /** It forces a new cluster, or restores a backup. */
    LAST_RESORT
  }

  public RepairStep {
    lines = List.copyOf(lines);
  }

  public static RepairStep start(String machine) {
    return new RepairStep(Kind.START, "start " + machine, machine, List.of("restart " + machine));
  }

  /** Returns a step that destroys nothing. The goal has %s for the machine. */
  public static RepairStep mild(String goal, String machine, String... lines) {
    return new RepairStep(Kind.MILD, goal.replace("%s", machine), machine, List.of(lines));
  }
}
