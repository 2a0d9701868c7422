package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KubectlCustomResourcesTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/custom-resources");

  /** The transcript is from kubectl and Kubernetes 1.34.3. */
  @Test
  void commandsPrintWhatTheRealOnesPrint() throws IOException, ScenarioException {
    WorldStage stage =
        KubeRun.open(
            KubeRun.READER.read(
                "test",
                "{scenario: 1, name: custom, cluster: {orchestrator: kubernetes, managers: 1}}"),
            RunOptions.DEFAULT);
    StageCommands commands =
        stage.commands(new ScenarioFiles(new TreeMap<>(), Optional.of(DIRECTORY)));

    assertAll(
        Stream.of(Files.readString(DIRECTORY.resolve("transcript.txt")).split("(?m)^\\$ ", -1))
            .skip(1)
            .map(step -> step.split("\n", 2))
            .map(step ->
                () -> {
                  var printed =
                      commands.run("kubectl", "cp1", step[0], TimeUnit.MINUTES.toNanos(1));
                  assertEquals(step[1], printed.stdout() + printed.stderr(), step[0]);
                }));
  }
}
