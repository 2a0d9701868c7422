package dev.swarmsim.cli.report;

import dev.swarmsim.cli.ci.CiCase;
import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.ci.FileLine;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.sweep.SweepResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Formats the result of a sweep as text, as JSON, or for build servers.
 *
 * @param repeat the command that repeats a trial of a given name
 */
public record SweepReport(
    SweepResult result, String file, long wallNanos, UnaryOperator<String> repeat) {
  public int exitCode() {
    return !result.failures().isEmpty()
        ? ExitCode.CHECK_FAILED
        : result.holds() ? ExitCode.SUCCESS : ExitCode.UNDECIDED;
  }

  public List<String> text() {
    return result.text(repeat).stream().map(InertText::of).toList();
  }

  /** Returns the report as JSON, without a trailing line feed. */
  public String json(Build build) {
    return JsonOutput.text(
        JsonOutput.by(build)
            .put("file", file)
            .put("program", result.subject())
            .put("wallNanos", wallNanos)
            .put("trials", result.planned())
            .put("notRun", result.notRun())
            .put("passed", result.passed())
            .put("failures", result.failures().stream().map(this::json).toList())
            .put("undecided", result.undecided().stream().map(this::json).toList())
            .put("notes", result.notes()));
  }

  private Map<String, Object> json(SweepResult.Finding finding) {
    return new JsonObject()
        .put("text", finding.sentence())
        .put("trials", finding.trials())
        .put("differences", finding.differences())
        .put("output", finding.output())
        .put("journal", finding.journal().map(Path::toString).orElse(null))
        .put("repeat", finding.trials().stream().findFirst().map(repeat).orElse(null))
        .build();
  }

  /**
   * Returns one test case for the whole sweep, and one for each finding. What is undecided is an
   * error.
   */
  public CiResult forCi() {
    var cases = new ArrayList<CiCase>();
    CiCase whole =
        CiCase.of(Prose.count(result.planned(), "trial"), "sweep", Optional.empty(), wallNanos);
    String missing = Prose.count(result.notRun(), "trial") + " did not run";
    cases.add(
        result.notRun() == 0
            ? whole
            : whole
                .ended(CiCase.Status.ERROR, "the sweep is unfinished", missing)
                .alerting(missing));
    result.failures().forEach(finding -> cases.add(caseOf(finding, CiCase.Status.FAILED)));
    result.undecided().forEach(finding -> cases.add(caseOf(finding, CiCase.Status.ERROR)));
    return new CiResult(
        List.of(new CiResult.Suite("sweep", Optional.empty(), wallNanos, List.of(), cases)));
  }

  private CiCase caseOf(SweepResult.Finding finding, CiCase.Status status) {
    String details = String.join("\n", finding.details(repeat));
    return CiCase.of(finding.sentence(), "sweep", FileLine.of(file, 0), 0)
        .ended(status, Prose.count(finding.trials().size(), "trial"), details)
        .alerting(details);
  }
}
