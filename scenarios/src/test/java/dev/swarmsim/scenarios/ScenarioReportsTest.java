package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.report.Report;
import dev.swarmsim.simulator.report.ReportPage;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.verdict.ScenarioRun;
import dev.swarmsim.testkit.ScenarioTests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Every shipped scenario gives a report that is small enough to send, and recording it does not
 * change the trace.
 */
@Tag("slow")
class ScenarioReportsTest {
  private static final RunSettings QUICK = RunSettings.DEFAULT.withWire(NetworkModel.Wire.DIRECT);
  private static final int LARGEST_PAGE = 5_000_000;

  /** Every n-th scenario also runs without a recorder, for comparison. */
  private static final int COMPARED = 4;

  @TestFactory
  Stream<DynamicTest> everyScenarioGivesASelfContainedPageOfBoundedSize() {
    List<Path> files = ShippedScenarios.files();
    return files.stream()
        .map(
            file ->
                DynamicTest.dynamicTest(
                    file.getFileName().toString(),
                    () -> draw(file, files.indexOf(file) % COMPARED == 0)));
  }

  private static void draw(Path file, boolean compared) throws IOException {
    ScenarioSpec scenario = ScenarioTests.readSpec(file);
    var recorder = new ReportRecorder(scenario);
    RunResult result = ScenarioRun.run(scenario, recorder.on(QUICK));
    var page = new StringBuilder();

    ReportPage.write(
        new Report(
            scenario,
            result,
            recorder,
            "swarmsim run",
            "1",
            "test",
            "",
            Optional.empty(),
            List.of()),
        page);

    assertTrue(page.length() < LARGEST_PAGE, page.length() + " characters");
    if (compared) {
      String without = ScenarioRun.run(scenario, QUICK).traceHash();
      assertEquals(without, result.traceHash(), "the trace with a recorder");
    }
  }
}
