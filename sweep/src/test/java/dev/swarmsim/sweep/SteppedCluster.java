package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The cluster of a trial without a program. A test plays its commands one by one. */
final class SteppedCluster implements AutoCloseable {
  private final SweptCluster cluster;
  private int played;

  /**
   * @param commands lines that begin with {@code kubectl} or {@code docker}, or steps in YAML
   * @param files the files that they read
   */
  SteppedCluster(Path directory, List<String> commands, Map<String, String> files)
      throws IOException, ScenarioException {
    String layout =
        commands.getFirst().startsWith("kubectl")
            ? "{orchestrator: kubernetes, control-planes: 1, workers: 2}"
            : "{managers: 1}";
    List<String> steps = commands.stream().map(SteppedCluster::step).toList();
    String yaml =
        "{scenario: 1, name: test, cluster: %s, files: %s, steps: %s}"
            .formatted(layout, Json.compact(files), steps);
    cluster =
        new SweptCluster(
            ScenarioRunner.reader().read("test", yaml),
            new Build("test", "test", "test"),
            directory,
            new HashMap<>());
  }

  private static String step(String command) {
    String[] words = command.split(" ", 2);
    return switch (words[0]) {
      case "kubectl" -> "{at: 0s, kubectl: %s}".formatted(Json.compact(words[1]));
      case "docker" -> "{at: 0s, on: m1, docker: %s}".formatted(Json.compact(words[1]));
      default -> "{at: 0s, %s}".formatted(command);
    };
  }

  SweptCluster cluster() {
    return cluster;
  }

  /** Plays the next commands, which must succeed. */
  void play(int count) {
    for (int i = 0; i < count; i++) {
      cluster.startStep(played++);
      cluster.live().skip(TimeUnit.SECONDS.toNanos(45)).join();
      assertTrue(cluster.<Boolean>ask(_ -> cluster.live().playedSteps().ended()));
      assertEquals(Optional.empty(), cluster.ask(_ -> cluster.live().playedSteps().error()));
      cluster.run(_ -> cluster.observer().effects());
    }
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
