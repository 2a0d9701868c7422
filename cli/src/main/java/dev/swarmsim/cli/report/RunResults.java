package dev.swarmsim.cli.report;

import dev.swarmsim.cli.ci.Alert;
import dev.swarmsim.cli.ci.CiCase;
import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.ci.FileLine;
import dev.swarmsim.cli.ci.JUnitXml;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes verdicts for build servers: one suite per file, one test case per check. All checks run
 * together, so each gets an equal share of the time. A run that fails without a broken check gets
 * an extra failing case, {@code verdict}.
 */
public final class RunResults {
  private static final String UNEXPECTED = "the run did not end with the expected verdict";
  private static final String UNDECIDED =
      "the run is undecided, since what was not tested is no pass";

  private RunResults() {}

  public static CiResult of(List<Outcome> outcomes, Build build) {
    var suites = new ArrayList<CiResult.Suite>();
    for (Outcome outcome : outcomes) {
      suites.add(
          switch (outcome) {
            case Outcome.Ran ran -> suite(ran, build);
            case Outcome.Invalid invalid -> suite(invalid);
          });
    }
    return new CiResult(suites);
  }

  private static CiResult.Suite suite(Outcome.Ran ran, Build build) {
    RunResult result = ran.result();
    boolean unexplained = !result.held() && ran.count(CheckResult.Outcome.BROKEN) == 0;
    long caseNanos = ran.wallNanos() / Math.max(result.checks().size() + (unexplained ? 1 : 0), 1);
    var cases = new ArrayList<CiCase>();
    ran.tested().entries().forEach(entry -> cases.add(caseOf(ran, entry, unexplained, caseNanos)));
    Optional<FileLine> file = FileLine.of(ran.file(), 0);
    if (unexplained) {
      String problem = RunVerdict.isUndecided(result) ? UNDECIDED : UNEXPECTED;
      CiCase verdict =
          CiCase.of("verdict", result.scenario(), file, caseNanos)
              .ended(
                  CiCase.Status.FAILED,
                  problem + ": " + ran.tested().summary(),
                  String.join("\n", ran.followUp().lines()));
      boolean alerted = ran.count(CheckResult.Outcome.UNDECIDED) > 0;
      cases.add(alerted ? verdict : verdict.alerting(problem + repeat(ran)));
    }
    return new CiResult.Suite(
        result.scenario(),
        file,
        ran.wallNanos(),
        List.of(
            Map.entry("seed", Seeds.format(result.seed())),
            Map.entry("traceHash", result.traceHash()),
            Map.entry("commit", build.commit()),
            Map.entry("tested", ran.tested().summary()),
            Map.entry("warnings", String.join("; ", ran.tested().warnings())),
            Map.entry("virtualSeconds", JUnitXml.seconds(result.virtualNanos()))),
        cases);
  }

  /**
   * @param unexplained whether the run has failed without a broken check
   */
  private static CiCase caseOf(
      Outcome.Ran ran, RunVerdict.Entry entry, boolean unexplained, long nanos) {
    CheckResult check = entry.check();
    CiCase passed =
        CiCase.of(
            check.name(), ran.result().scenario(), FileLine.of(ran.file(), check.line()), nanos);
    if (check.outcome() == CheckResult.Outcome.HELD) {
      return entry.kind() == RunVerdict.Kind.EXPECTATION
          ? passed.ended(CiCase.Status.PASSED, "", check.detail())
          : passed;
    }
    String details = String.join("\n", ran.details(check));
    if (check.outcome() == CheckResult.Outcome.UNDECIDED) {
      CiCase skipped = passed.ended(CiCase.Status.SKIPPED, "not tested: " + check.detail(), "");
      return unexplained ? skipped.alerting(details + repeat(ran)) : skipped;
    }
    String summary = check.detail().isEmpty() ? "broken" : check.detail();
    if (ran.result().held()) {
      return passed.ended(CiCase.Status.PASSED, "", "broken as expected: " + summary);
    }
    String text = check.detail().isEmpty() ? summary : details;
    return passed
        .ended(
            CiCase.Status.FAILED, summary, text + "\n" + String.join("\n", ran.followUp().lines()))
        .alerting(text + repeat(ran));
  }

  private static String repeat(Outcome.Ran ran) {
    return "\n" + ran.followUp().lines().getFirst();
  }

  private static CiResult.Suite suite(Outcome.Invalid invalid) {
    var text = new StringBuilder();
    var alerts = new ArrayList<Alert>();
    for (Problem problem : invalid.problems()) {
      text.append(problem.render());
      alerts.add(
          Alert.error(
              "invalid scenario", FileLine.of(problem.file(), problem.line()), problem.message()));
    }
    Problem first = invalid.problems().getFirst();
    CiCase only =
        CiCase.of("is a scenario", invalid.file(), FileLine.of(first.file(), first.line()), 0)
            .ended(CiCase.Status.ERROR, first.message(), text.toString())
            .alerting(alerts);
    return new CiResult.Suite(
        invalid.file(), FileLine.of(invalid.file(), 0), 0, List.of(), List.of(only));
  }
}
