package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.run.steps.FailureText;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.expression.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What was false in a failed check, since when, why, and which steps that needs.
 *
 * @param since empty for a step or a built-in check
 */
public record FailureExplanation(
    FailureReason reason, Optional<Since> since, NeededSteps needed, ClusterWords words) {
  /**
   * The value with which a condition has failed its check.
   *
   * @param timeNanos when it took that value, to a tenth of a second; empty if it had no other
   */
  public record Since(boolean value, OptionalLong timeNanos) {}

  /** Returns the failed check. */
  public CheckResult check() {
    return reason.check();
  }

  /** Returns the lines to show under a check: its explanation if it has one, or else its detail. */
  public static List<String> linesFor(CheckResult check, List<FailureExplanation> all) {
    return all.stream()
        .filter(one -> one.check().equals(check))
        .findFirst()
        .map(FailureExplanation::lines)
        .orElseGet(() -> FailureText.observed(check.name(), check.detail()).lines().toList());
  }

  /** Returns the explanation, with a sentence in each line. */
  public List<String> lines() {
    String observed = FailureText.observed(check().name(), check().detail());
    var lines = new ArrayList<String>();
    since.map(known -> what(known, observed)).orElse(observed).lines().forEach(lines::add);
    reason.sentence(words).ifPresent(lines::add);
    lines.add(needed.sentence());
    return lines;
  }

  private String what(Since known, String observed) {
    String start =
        known.timeNanos().isPresent() ? time(known.timeNanos().getAsLong()) : "the start";
    boolean isOneFact = reason.condition().orElseThrow().expression() instanceof Expression.Reading;
    return "The condition has been %s since %s%s."
        .formatted(known.value(), start, isOneFact ? "" : ", and " + observed);
  }

  /** Returns a time as in the log, to a tenth of a second. */
  static String time(long nanos) {
    return VirtualTimes.clock(nanos).replaceFirst("(\\.0)?\\d\\d$", "");
  }
}
