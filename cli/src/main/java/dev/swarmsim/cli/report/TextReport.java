package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.docker.output.TabWriter;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.steps.FailureText;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Problem;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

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
   * Prints the expectations, the other checks that did not pass, the verdict, and how to repeat the
   * run.
   *
   * @param verbose whether to list all checks
   */
  public void whole(Outcome.Ran ran, boolean verbose) {
    RunResult result = ran.result();
    List<RunVerdict.Entry> listed =
        ran.tested().entries().stream()
            .filter(
                entry -> verbose || entry.kind() == RunVerdict.Kind.EXPECTATION || !entry.passed())
            .toList();
    List<String> warnings = warnings(ran);
    if (!listed.isEmpty() || !warnings.isEmpty()) {
      lines.accept("");
      listed.forEach(check -> check(ran, check));
      warnings.forEach(lines);
    }
    lines.accept("");
    lines.accept(word(ran.verdict()) + result.scenario() + ": " + ran.tested().summary());
    lines.accept(
        String.format(
            Locale.ROOT,
            "seed %s, trace %s, %s virtual, %,d events",
            Seeds.format(result.seed()),
            result.traceHash(),
            VirtualTimes.clock(result.virtualNanos()),
            result.events()));
    if (ran.verdict().equals("undecided")) {
      lines.accept(
          "What was not tested is no pass. If that may happen, give its entry "
              + Expectations.MAY_BE_UNTESTED
              + ": true.");
    }
    if (!result.held()) {
      ran.followUp().lines().forEach(lines);
    }
  }

  private static List<String> warnings(Outcome.Ran ran) {
    return ran.tested().warnings().stream().map(warning -> "  " + warning).toList();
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
                    ran.tested().summary()
                        + ", seed "
                        + Seeds.format(ran.result().seed())
                        + ", "
                        + VirtualTimes.clock(ran.result().virtualNanos())
                        + " virtual"));
        for (RunVerdict.Entry entry : ran.tested().entries()) {
          // What an expected failure has cut short needs no attention.
          if (!entry.passed() && !(ran.result().held() && ran.result().failure().isPresent())) {
            check(ran, entry);
          }
        }
        warnings(ran).forEach(lines);
        if (!ran.result().held()) {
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

  /** Prints one check with its evidence, or with the reason why it did not pass. */
  private void check(Outcome.Ran ran, RunVerdict.Entry entry) {
    CheckResult check = entry.check();
    String head = "  " + word(entry.word()) + check.name();
    if (entry.passed()) {
      lines.accept(head + paint.faint(aside(check.detail())));
    } else if (entry.failed()) {
      lines.accept(
          head
              + paint.faint(
                  check.timeNanos().map(time -> "  at " + VirtualTimes.clock(time)).orElse("")));
      details(ran.details(check));
    } else {
      lines.accept(head);
      details(FailureText.observed(check.name(), entry.untested().orElseThrow()).lines().toList());
    }
  }

  private static String aside(String detail) {
    return detail.isEmpty() ? "" : "  " + String.join(" ", detail.lines().toList());
  }

  private void details(List<String> details) {
    details.stream().map(line -> " ".repeat(OUTCOME_WIDTH + 2) + line).forEach(lines);
  }

  private String word(String outcome) {
    String word = forPeople(outcome);
    return switch (word) {
          case "passed" -> paint.good(word);
          case "undecided", "untested" -> paint.warning(word);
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
