package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.record.LockHeader;
import dev.swarmsim.simulator.record.Recording;
import dev.swarmsim.simulator.record.RunRecorder;
import dev.swarmsim.simulator.record.TraceLevel;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.stored.Build;
import dev.swarmsim.simulator.verdict.ScenarioRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The lock file of a scenario's run repeats that run in an otherwise empty directory. */
@Tag("slow")
class ScenarioLocksTest {
  private static final RunSettings OPTIONS =
      RunSettings.DEFAULT.withWire(NetworkModel.Wire.DIRECT).withSeed(7);

  @TestFactory
  Stream<DynamicTest> everyScenarioIsReplayedFromItsLockFile(@TempDir Path directory) {
    return ShippedScenarios.files().stream()
        .map(file -> dynamicTest(file.getFileName().toString(), () -> repeats(file, directory)));
  }

  private static void repeats(Path scenario, Path directory) throws IOException, ScenarioException {
    Recording recording =
        RunRecorder.record(
            Orchestrators.parser().read(scenario), OPTIONS, TraceLevel.OFF, line -> {});
    RunResult recorded = recording.result();
    var header =
        new LockHeader(
            recorded.traceHash(), 0, new Build("1", "1a2b3c4", "25"), OptionalLong.empty());
    Path lock = directory.resolve(scenario.getFileName());
    Files.writeString(lock, header.over(recording.lock()));

    RunResult again = ScenarioRun.run(Orchestrators.parser().read(lock), RunSettings.DEFAULT);

    assertEquals(recorded.traceHash(), again.traceHash());
    assertEquals(recorded.held(), again.held());
  }
}
