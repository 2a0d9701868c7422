package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.docker.output.TabWriter;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.VirtualTimes;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Prints verdicts as text. */
public final class TextReport {
  private static final int OUTCOME_WIDTH = 11;

  private final Paint paint;
  private final Consumer<String> lines;

  /**
   * @param lines receives the formatted lines
   */
  public TextReport(Paint paint, Consumer<String> lines) {
    this.paint = paint;
    this.lines = lines;
  }

  /** Returns the word for people for a verdict of {@link Outcome#verdict}, which JSON keeps. */
  public static String forPeople(String verdict) {
    return switch (verdict) {
      case "held" -> "passed";
      case "broken" -> "failed";
      default -> verdict;
    };
  }

  /**
   * Prints the checks that did not pass, the verdict, and how to repeat the run.
   *
   * @param shown selects the checks to list even if they passed
   */
  public void whole(Outcome.Ran ran, Predicate<CheckResult> shown) {
    RunResult result = ran.result();
    List<CheckResult> listed =
        result.checks().stream()
            .filter(check -> shown.test(check) || needsAttention(check))
            .toList();
    List<String> warnings = warnings(result);
    if (!listed.isEmpty() || !warnings.isEmpty()) {
      lines.accept("");
      listed.forEach(check -> check(ran, check));
      warnings.forEach(lines);
    }
    lines.accept("");
    lines.accept(word(ran.verdict()) + result.scenario() + ": " + counts(ran));
    lines.accept(
        String.format(
            Locale.ROOT,
            "seed %s, trace %s, %s virtual, %,d events",
            Seeds.format(result.seed()),
            result.traceHash(),
            VirtualTimes.clock(result.virtualNanos()),
            result.events()));
    if (!result.held()) {
      ran.followUp().lines().forEach(lines);
    }
  }

  /** A liveness check also passes if the faults have left no quorum, which must not go unseen. */
  private static boolean needsAttention(CheckResult check) {
    return check.outcome() != CheckResult.Outcome.HELD
        || check.detail().endsWith("no progress is expected");
  }

  private static List<String> warnings(RunResult result) {
    return result.findings().stream()
        .filter(
            finding ->
                finding.startsWith(RunResult.NOT_CHECKED)
                    || finding.startsWith(WorkloadName.AMBIGUOUS))
        .map(finding -> "  " + finding)
        .toList();
  }

  /** Prints a one-line summary, followed by the reasons if the scenario did not hold. */
  public void brief(Outcome outcome) {
    switch (outcome) {
      case Outcome.Ran ran -> {
        lines.accept(
            word(ran.verdict())
                + ran.file()
                + "  "
                + paint.faint(
                    counts(ran)
                        + ", seed "
                        + Seeds.format(ran.result().seed())
                        + ", "
                        + VirtualTimes.clock(ran.result().virtualNanos())
                        + " virtual"));
        warnings(ran.result()).forEach(lines);
        if (!ran.result().held()) {
          ran.result().checks().stream()
              .filter(check -> check.outcome() != CheckResult.Outcome.HELD)
              .forEach(check -> check(ran, check));
          lines.accept("  repeat with: " + ran.followUp().repeat());
          lines.accept("  " + ran.followUp().brief());
        }
      }
      case Outcome.Invalid invalid -> {
        lines.accept(word(invalid.verdict()) + invalid.file());
        for (Problem problem : invalid.problems()) {
          problem.render().lines().map(line -> "  " + line).forEach(lines);
        }
      }
    }
  }

  /** Prints the number of scenarios with each verdict. */
  public void total(List<Outcome> outcomes) {
    lines.accept("");
    lines.accept(
        outcomes.size()
            + (outcomes.size() == 1 ? " scenario: " : " scenarios: ")
            + count(outcomes, "held")
            + ", "
            + count(outcomes, "broken")
            + ", "
            + count(outcomes, "invalid")
            + (outcomes.stream().anyMatch(one -> one.verdict().equals("undecided"))
                ? ", " + count(outcomes, "undecided")
                : ""));
  }

  private static String count(List<Outcome> outcomes, String verdict) {
    return outcomes.stream().filter(one -> one.verdict().equals(verdict)).count()
        + " "
        + forPeople(verdict);
  }

  /** Prints one check, with the time and details if it did not hold. */
  private void check(Outcome.Ran ran, CheckResult check) {
    String head = "  " + word(check.outcome().name().toLowerCase(Locale.ROOT)) + check.name();
    switch (check.outcome()) {
      case HELD -> lines.accept(head + paint.faint(aside(check.detail())));
      case BROKEN -> {
        String when =
            check.timeNanos().map(VirtualTimes::clock).map(time -> "  at " + time).orElse("");
        lines.accept(head + paint.faint(when));
        details(ran.details(check));
      }
      case UNDECIDED -> {
        lines.accept(head);
        details(ran.details(check));
      }
    }
  }

  private static String aside(String detail) {
    return detail.isEmpty() ? "" : "  " + String.join(" ", detail.lines().toList());
  }

  private void details(List<String> details) {
    details.stream().map(line -> " ".repeat(OUTCOME_WIDTH + 2) + line).forEach(lines);
  }

  private static String counts(Outcome.Ran ran) {
    int all = ran.result().checks().size();
    if (ran.brokeAsExpected()) {
      return "a check failed, as the scenario expects";
    }
    if (!ran.result().held() && ran.count(CheckResult.Outcome.HELD) == all) {
      return "every check passed, but the scenario expects one to fail (verdict:)";
    }
    long undecided = ran.count(CheckResult.Outcome.UNDECIDED);
    long failed = ran.count(CheckResult.Outcome.BROKEN);
    return (failed > 0 ? failed : ran.count(CheckResult.Outcome.HELD))
        + " of "
        + Prose.count(all, "check")
        + (failed > 0 ? " failed" : " passed")
        + (undecided == 0 ? "" : ", " + undecided + " undecided");
  }

  private String word(String outcome) {
    String word = forPeople(outcome);
    return switch (outcome) {
          case "held" -> paint.good(word);
          case "undecided" -> paint.warning(word);
          default -> paint.bad(word);
        }
        + " ".repeat(OUTCOME_WIDTH - word.length());
  }

  /** Prints a table after an empty line. */
  public void table(List<List<String>> rows) {
    var table = new TabWriter();
    rows.forEach(table::add);
    lines.accept("");
    table.render().lines().forEach(lines);
  }
}
