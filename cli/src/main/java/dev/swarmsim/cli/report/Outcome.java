package dev.swarmsim.cli.report;

import dev.swarmsim.simulator.cause.FailureExplanation;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunResult;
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
      List<RunLogLine> log,
      FollowUpCommands followUp,
      long wallNanos,
      List<FailureExplanation> explanations)
      implements Outcome {
    public Ran {
      log = List.copyOf(log);
    }

    /** Creates an outcome whose real time was not measured. */
    public Ran(String file, RunResult result, List<RunLogLine> log, FollowUpCommands followUp) {
      this(file, result, log, followUp, 0, List.of());
    }

    @Override
    public String verdict() {
      if (result.held()) {
        return "held";
      }
      boolean gaveUp =
          count(CheckResult.Outcome.BROKEN) == 0 && count(CheckResult.Outcome.UNDECIDED) > 0;
      return gaveUp ? "undecided" : "broken";
    }

    /** Returns the lines to show under a check that has not passed. */
    public List<String> details(CheckResult check) {
      return FailureExplanation.linesFor(check, explanations);
    }

    /** Counts the checks with this outcome. */
    public long count(CheckResult.Outcome outcome) {
      return result.checks().stream().filter(check -> check.outcome() == outcome).count();
    }

    /** Returns whether a check broke that the scenario expects to break. */
    public boolean brokeAsExpected() {
      return result.held() && count(CheckResult.Outcome.BROKEN) > 0;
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
