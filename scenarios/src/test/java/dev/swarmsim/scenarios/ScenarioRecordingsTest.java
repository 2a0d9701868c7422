package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.record.LockHeader;
import dev.swarmsim.simulator.record.Recording;
import dev.swarmsim.simulator.record.RunRecorder;
import dev.swarmsim.simulator.record.TraceLevel;
import dev.swarmsim.simulator.report.Report;
import dev.swarmsim.simulator.report.ReportPage;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.testkit.ScenarioTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each shipped scenario twice: with all recorders on the direct wire, and from its lock file
 * with none over Netty. Equal traces show that the lock file is complete, that recording changes
 * nothing, and that the wires agree.
 */
@Tag("slow")
class ScenarioRecordingsTest {
  /** No scenario has this seed, so the lock file must store it. */
  private static final RunOptions DIRECT =
      RunOptions.DEFAULT.withWire(NetworkModel.Wire.DIRECT).withSeed(7);

  private static final int LARGEST_PAGE = 5_000_000;

  /** Has none of the files that a scenario names. */
  @TempDir private Path directory;

  @ParameterizedTest
  @MethodSource("dev.swarmsim.scenarios.ShippedScenarios#files")
  void reportIsSmallAndLockFileRepeatsTheRunOverNetty(Path file) throws IOException {
    ScenarioSpec scenario = ScenarioTests.read(file);
    var forLock = new RunRecorder(scenario, DIRECT, TraceLevel.OFF);
    var forReport = new ReportRecorder(scenario);

    RunResult recorded = ScenarioRunner.run(scenario, forReport.on(forLock.watching()));
    ScenarioSpec lock = writtenAndRead(forLock.recording(recorded));
    RunResult again =
        ScenarioRunner.run(lock, RunOptions.DEFAULT.withWire(NetworkModel.Wire.NETTY));

    assertEquals(recorded.traceHash(), again.traceHash(), () -> tracesInBetween(scenario, lock));
    assertEquals(recorded.held(), again.held(), scenario.name());
    int length = pageLength(scenario, recorded, forReport);
    assertTrue(length < LARGEST_PAGE, scenario.name() + " has " + length + " characters");
  }

  /** Shows whether the recorders, the lock file or the wire made the difference. */
  private static String tracesInBetween(ScenarioSpec scenario, ScenarioSpec lock) {
    return "on the direct wire without recorders, %s has the trace %s, and its lock file %s"
        .formatted(
            scenario.name(),
            ScenarioRunner.run(scenario, DIRECT).traceHash(),
            ScenarioRunner.run(lock, RunOptions.DEFAULT.withWire(NetworkModel.Wire.DIRECT))
                .traceHash());
  }

  private ScenarioSpec writtenAndRead(Recording recording) throws IOException {
    var header =
        new LockHeader(
            recording.result().traceHash(),
            0,
            new Build("1", "1a2b3c4", "25"),
            OptionalLong.empty());
    return ScenarioTests.read(
        Files.writeString(directory.resolve("run.lock.yaml"), header.over(recording.lock())));
  }

  private static int pageLength(ScenarioSpec scenario, RunResult result, ReportRecorder recorder)
      throws IOException {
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
    return page.length();
  }
}
