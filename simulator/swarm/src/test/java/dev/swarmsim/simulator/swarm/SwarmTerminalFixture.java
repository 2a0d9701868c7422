package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A formed swarm, and a user who types into its terminal. */
abstract class SwarmTerminalFixture {
  static final long SEED = Long.getLong("swarmsim.seed", 42);
  static final long SECOND = 1_000_000_000L;
  static final String WEB =
      "docker service create -q --name web --replicas 3 -p 8080:80 nginx > /dev/null";

  @TempDir Path directory;
  WorldStage stage;

  @BeforeEach
  void formSwarm() throws IOException, ScenarioException {
    Files.writeString(directory.resolve("beside.txt"), "beside\n");
    Path file =
        Files.writeString(
            directory.resolve("s.yaml"),
            "{scenario: 1, name: s, seed: %d, cluster: {managers: 3, workers: 2}, files: {a.txt: inline}}"
                .formatted(SEED));
    stage = SwarmRun.open(SwarmRun.READER.read(file), RunOptions.DEFAULT);
  }

  TerminalLine start(String node, String text) {
    return stage.commands().type(node, text, TerminalLine.Listener.NONE);
  }

  Result run(String node, String text) {
    CompletableFuture<Result> result = start(node, text).result();
    assertTrue(stage.await(result, 600 * SECOND), text);
    return result.join();
  }

  /** Runs a text in which every command must succeed, and returns its output. */
  String out(String node, String text) {
    Result result = run(node, "set -e\n" + text);
    assertEquals(0, result.exitCode(), result.output());
    return result.stdout();
  }

  void assertRefused(String expected, String node, String text) {
    Result result = run(node, text + " || echo continued");
    assertEquals(125, result.exitCode(), result.output());
    assertTrue(result.stderr().contains(expected), result.stderr());
  }
}
