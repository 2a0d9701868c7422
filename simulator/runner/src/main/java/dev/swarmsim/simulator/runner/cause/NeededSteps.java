package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.List;

/**
 * The steps that a failure needs, as runs without them have shown.
 *
 * @param steps as they happened: with their times, and with resolved targets
 * @param together whether all must be taken away; otherwise any one is enough
 */
public record NeededSteps(Finding finding, List<Step> steps, boolean together) {
  /** What the search has found. The first four are what happens without the steps. */
  public enum Finding {
    RUN_PASSES,
    /** The run is undecided, since something that depends on the steps is then untested. */
    NOTHING_FAILS,
    CHECK_PASSES,
    /** The check fails later, or the run ends before it is decided. */
    FAILURE_GOES,
    /** It fails in the same way without any fault, and without any single command. */
    NO_FAULT_NEEDED,
    /** Faults shape the failure, but the check does not pass without them. */
    NO_STEP_HELPS,
    OUT_OF_BUDGET
  }

  public NeededSteps {
    steps = List.copyOf(steps);
  }

  static NeededSteps none(Finding finding) {
    return new NeededSteps(finding, List.of(), false);
  }

  String sentence() {
    return switch (finding) {
      case RUN_PASSES -> "The run passes without " + named() + ".";
      case NOTHING_FAILS -> "Nothing fails without " + named() + ".";
      case CHECK_PASSES ->
          "If you leave out " + named() + ", this check passes, but another one fails.";
      case FAILURE_GOES ->
          "This failure does not happen without " + named() + ", but a later one does.";
      case NO_FAULT_NEEDED -> "It needs no fault to fail in this way.";
      case NO_STEP_HELPS -> "It also fails without the faults, though in another way.";
      case OUT_OF_BUDGET ->
          "The search for the steps that it needs has reached its limit; shrink searches longer.";
    };
  }

  private String named() {
    List<String> names = steps.stream().map(NeededSteps::name).toList();
    if (names.size() == 1) {
      return "the step " + names.getFirst();
    }
    return (together ? "the steps " : "any one of the steps ")
        + String.join(", ", names.subList(0, names.size() - 1))
        + " and "
        + names.getLast();
  }

  private static String name(Step step) {
    return "\"%s\" (%s%s)"
        .formatted(
            Passwords.hide(step.action().toString()),
            step.line() > 0 ? "line " + step.line() + ", " : "",
            "at " + FailureExplanation.time(step.atNanos()));
  }
}
