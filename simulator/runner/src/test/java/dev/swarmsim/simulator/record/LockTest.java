package dev.swarmsim.simulator.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockTest {
  @TempDir private Path directory;

  @Test
  void targetsAreResolvedToMachines() {
    Recording recording = recorded(Samples.LEADER_CRASH, RunOptions.DEFAULT);

    String lock = ScenarioWriter.write(recording.lock());

    assertTrue(lock.contains("crash: m"), lock);
    assertFalse(lock.contains("leader"), lock);
    assertFalse(lock.contains("one-follower"), lock);
    assertFalse(lock.contains("a-live-manager"), lock);
  }

  @Test
  void lockRepeatsARunOfAnotherSeedAndWire() {
    RunOptions options =
        RunOptions.DEFAULT.withSeed(4711).withWire(NetworkModel.Wire.NETTY).until(70_000_000_000L);
    Recording recording = recorded(Samples.LEADER_CRASH, options);

    ScenarioSpec again = Samples.read(directory, ScenarioWriter.write(recording.lock()));

    assertEquals(
        recording.result().traceHash(),
        ScenarioRunner.run(again, RunOptions.DEFAULT.until(70_000_000_000L)).traceHash());
    assertEquals(NetworkModel.Wire.NETTY, again.network().wire());
  }

  @Test
  void lockIncludesEmptyAndLargeFiles() throws IOException {
    Files.writeString(directory.resolve("web.env"), "");
    Files.writeString(directory.resolve("big.txt"), "0123456789abcdef\n".repeat(40_000));
    Files.writeString(
        directory.resolve("stack.yml"),
        """
        services: {web: {image: nginx, env_file: [web.env], configs: [a, b]}}
        configs: {a: {file: ./big.txt}, b: {file: ./big.txt}}
        """);
    String text =
        """
        scenario: 1
        name: sample
        cluster: {managers: 1}
        steps:
          - {at: 10s, on: m1, docker: stack deploy --detach=true -c stack.yml app}
        """;

    Recording recording =
        RunRecorder.record(
            Samples.read(directory, text), RunOptions.DEFAULT, TraceLevel.LAST, _ -> {});
    ScenarioSpec again = Samples.read(directory, ScenarioWriter.write(recording.lock()));

    assertEquals(Optional.of(""), again.files().read("web.env"));
    assertEquals(
        recording.result().traceHash(), ScenarioRunner.run(again, RunOptions.DEFAULT).traceHash());
  }

  @Test
  void lockIncludesTheFilesThatWereRead() throws IOException {
    Files.writeString(directory.resolve("greeting.txt"), "hello");
    String text =
        """
        scenario: 1
        name: sample
        cluster: {managers: 1}
        steps:
          - {at: 10s, on: m1, docker: config create greeting ./greeting.txt}
        """;
    Recording recording = recorded(text, RunOptions.DEFAULT);
    Files.delete(directory.resolve("greeting.txt"));

    ScenarioSpec again = Samples.read(directory, ScenarioWriter.write(recording.lock()));

    assertEquals(Optional.of("hello"), again.files().read("./greeting.txt"));
    assertEquals(
        recording.result().traceHash(), ScenarioRunner.run(again, RunOptions.DEFAULT).traceHash());
  }

  @Test
  void stepsThatNeverRanAreUnchanged() {
    Recording recording = recorded(Samples.LEADER_CRASH, RunOptions.DEFAULT.until(15_000_000_000L));

    assertTrue(ScenarioWriter.write(recording.lock()).contains("crash: leader"));
  }

  @Test
  void headerIsReadBack() {
    var header =
        new LockHeader(
            "0123456789abcdef",
            77,
            new Build("1.2", "1a2b3c4", "25 (x)"),
            OptionalLong.of(70_500_000_000L));

    String text = header.over(Samples.read(directory, Samples.LEADER_CRASH));

    assertEquals(Optional.of(header), LockHeader.of(text));
    assertEquals("sample", Samples.read(directory, text).name());
  }

  @Test
  void plainScenarioIsNotALock() {
    String remarked = "# commit:   the second\n" + Samples.LEADER_CRASH;

    assertEquals(Optional.empty(), LockHeader.of(Samples.LEADER_CRASH));
    assertEquals(Checksum.Seal.NONE, LockHeader.seal(remarked.getBytes(StandardCharsets.UTF_8)));
  }

  private Recording recorded(String text, RunOptions options) {
    return RunRecorder.record(Samples.read(directory, text), options, TraceLevel.OFF, _ -> {});
  }
}
