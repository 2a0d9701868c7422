package dev.swarmsim.browser.worker;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What the editor shows about the text of a scenario: its errors, and the verdict of its run. */
final class ScenarioReview {
  /** A browser ends a tab that runs out of memory, and the page cannot say why then. */
  static final int MAX_MACHINES = 500;

  private static final String FILE = "scenario";

  private final ScenarioReader reader;

  ScenarioReview(ScenarioReader reader) {
    this.reader = reader;
  }

  /**
   * Reads a scenario.
   *
   * @throws IllegalArgumentException if it is invalid, or too large for a browser
   */
  ScenarioSpec requireRunnable(String file, String text) {
    try {
      ScenarioSpec scenario = reader.read(file, text);
      int machines = ScenarioGenerator.concrete(scenario, scenario.seed()).cluster().names().size();
      if (machines > MAX_MACHINES) {
        throw new IllegalArgumentException(
            "the cluster has %s machines, and the page runs at most %s; download the scenario for the installed program: swarmsim serve FILE --steps"
                .formatted(machines, MAX_MACHINES));
      }
      return scenario;
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** Returns the parser's errors as JSON. */
  List<Map<String, Object>> problems(String text) {
    try {
      reader.read(FILE, text);
      return List.of();
    } catch (ScenarioException invalid) {
      return invalid.problems().stream().map(ScenarioReview::json).toList();
    }
  }

  /** Runs a scenario as {@code swarmsim run} does, and returns the result as JSON. */
  Map<String, Object> verdict(String text) {
    ScenarioSpec scenario = requireRunnable(FILE, text);
    RunResult result = ScenarioRunner.run(scenario, RunOptions.DEFAULT);
    RunVerdict verdict = RunVerdict.of(scenario, result);
    var remarks = new ArrayList<Map<String, Object>>();
    var evidence = new ArrayList<Map<String, Object>>();
    for (RunVerdict.Entry entry : verdict.entries()) {
      if (!entry.passed()) {
        remarks.add(remark(entry.check().line(), describe(entry)).build());
      } else if (entry.kind() == RunVerdict.Kind.EXPECTATION) {
        evidence.add(remark(0, describe(entry)).build());
      }
    }
    verdict.warnings().forEach(finding -> remarks.add(remark(0, finding).build()));
    remarks.addAll(evidence);
    return new JsonObject()
        .put("held", result.held())
        .put("verdict", verdict.word())
        .put("summary", verdict.summary())
        .put("hash", result.traceHash())
        .put("remarks", remarks)
        .build();
  }

  private static String describe(RunVerdict.Entry entry) {
    CheckResult check = entry.check();
    String time =
        entry.failed() ? " at " + VirtualTimes.clock(check.timeNanos().orElseThrow()) : "";
    return (entry.word()
            + time
            + ": "
            + check.name()
            + "\n"
            + entry.untested().orElse(check.detail()))
        .strip();
  }

  private static Map<String, Object> json(Problem problem) {
    String hint = problem.suggestion().map(meant -> "; did you mean: " + meant).orElse("");
    return remark(problem.line(), problem.message() + hint)
        .put("column", problem.column())
        .put("length", problem.length())
        .build();
  }

  private static JsonObject remark(int line, String text) {
    return new JsonObject().put("line", line).put("text", text);
  }
}
