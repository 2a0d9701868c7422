package dev.swarmsim.cli.report;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.Problem;
import java.util.List;

/** The outcome of one scenario file. */
public sealed interface Outcome {
  /** Returns the path as given on the command line. */
  String file();

  /** Returns {@code held}, {@code broken}, {@code undecided} or {@code invalid}. */
  String verdict();

  /**
   * A scenario that was run.
   *
   * @param log the log; empty unless {@code --verbose} was given
   * @param followUp suggested follow-up commands
   * @param wallNanos how long it took, in real nanoseconds; 0 if not measured
   * @param explanations those of the failed checks
   */
  record Ran(
      String file,
      RunResult result,
      RunVerdict tested,
      List<RunLogLine> log,
      FollowUpCommands followUp,
      long wallNanos,
      List<FailureExplanation> explanations)
      implements Outcome {
    public Ran {
      log = List.copyOf(log);
    }

    @Override
    public String verdict() {
      return switch (tested.word()) {
        case "passed" -> "held";
        case "failed" -> "broken";
        default -> "undecided";
      };
    }

    /** Returns the lines to show under a check that has not passed. */
    public List<String> details(CheckResult check) {
      return FailureExplanation.linesFor(check, explanations);
    }

    /** Counts the checks with this outcome. */
    public long count(CheckResult.Outcome outcome) {
      return result.checks().stream().filter(check -> check.outcome() == outcome).count();
    }
  }

  /** A file that is not a valid scenario. */
  record Invalid(String file, List<Problem> problems) implements Outcome {
    public Invalid {
      problems = List.copyOf(problems);
    }

    @Override
    public String verdict() {
      return "invalid";
    }
  }
}
