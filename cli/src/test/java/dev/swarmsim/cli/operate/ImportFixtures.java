package dev.swarmsim.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.WorldCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Swarms and comparisons for the tests of import and recover. */
final class ImportFixtures {
  static final Path SHOP = Path.of("../docs/examples/shop.swarm").toAbsolutePath();
  static final Path STACK = SHOP.resolveSibling("shop-stack.yml");
  static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private ImportFixtures() {}

  /** Returns a shell that cannot find the machine's own Docker. */
  static TestTerminal shell(Path home) {
    return new TestTerminal(new WorldSimulator())
        .with("HOME", home.toString())
        .with("DOCKER_HOST", "unix://" + home.resolve("none.sock"));
  }

  static SwarmFile shop() throws IOException {
    return SwarmFile.parse(Files.readString(SHOP));
  }

  static ScenarioSpec scenario(String yaml) throws ScenarioException {
    return ScenarioRunner.reader()
        .read("test", "scenario: 1\nname: test\nnetwork: {wire: direct}\n" + yaml);
  }

  static SwarmFile imported(TestTerminal shell, String... arguments) {
    TestTerminal.CommandResult result =
        shell.type(
            Stream.concat(Stream.of("import", "-o", "-"), Stream.of(arguments))
                .toArray(String[]::new));
    assertEquals(0, result.exitCode(), result.err());
    return SwarmFile.parse(result.out());
  }

  static void assertRejected(String message, TestTerminal.CommandResult result) {
    assertEquals(3, result.exitCode(), result.out() + result.err());
    assertContains(message, result.err());
    assertEquals(1, result.err().lines().count(), result.err());
  }

  static void assertContains(String part, Object whole) {
    assertTrue(whole.toString().contains(part), whole::toString);
  }

  static SimWorld world(WorldStage stage) {
    return SwarmCluster.of(stage.cluster()).world();
  }

  static SwarmFile capture(WorldStage stage) {
    return WorldCapture.of(world(stage));
  }

  static WorldStage open(ScenarioSpec scenario) {
    return WorldStage.open(scenario, RunOptions.DEFAULT, 0);
  }

  /** Opens a swarm file with the files and settings of another scenario. */
  static WorldStage open(SwarmFile file, ScenarioSpec like) {
    return open(
        like.but()
            .cluster(ClusterLayout.of(file))
            .containers(ContainerBehaviours.standard())
            .build());
  }

  static WorldStage open(SwarmFile file) {
    return open(
        file.spec("test")
            .but()
            .files(new ScenarioFiles(new TreeMap<>(), Optional.of(SHOP.getParent())))
            .build());
  }

  /** Runs a command that must succeed on the first machine. */
  static String docker(WorldStage stage, String line) {
    var printed = stage.docker(stage.names().getFirst(), line, MINUTE_NANOS);
    assertEquals(0, printed.exitCode(), line + ": " + printed.stderr());
    return printed.stdout();
  }

  /** Returns the ids of the tasks that run a minute later. */
  static List<String> runningLater(WorldStage stage) {
    stage.runFor(MINUTE_NANOS);
    return running(capture(stage));
  }

  static List<String> running(SwarmFile file) {
    return file.objects().getTasksList().stream()
        .filter(task ->
            task.getStatus().getState() == TaskState.RUNNING
                && task.getDesiredState() == TaskState.RUNNING)
        .map(Task::getId)
        .toList();
  }
}
