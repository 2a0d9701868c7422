package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A simulated swarm for tests, driven step by step on a stage or by a short scenario. */
public final class Swarm {
  private static final long SEEDS = 3;
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final WorldStage stage;

  private Swarm(WorldStage stage) {
    this.stage = stage;
  }

  /** A swarm that was just formed, e.g. of {@code managers: 3, workers: 1}. */
  public static Swarm of(String cluster) {
    return of(cluster, ScenarioFiles.NONE);
  }

  /** The same for a user who has these files, given as path and text in turn. */
  public static Swarm withFiles(String cluster, String... files) {
    var inline = new TreeMap<String, String>();
    for (int i = 0; i < files.length; i += 2) {
      inline.put(files[i], files[i + 1]);
    }
    return of(cluster, new ScenarioFiles(inline, Optional.empty()));
  }

  public static Swarm of(String cluster, ScenarioFiles files) {
    ScenarioSpec scenario = read("steps: []\n", cluster).but().files(files).build();
    return new Swarm(
        SwarmRun.open(scenario, RunOptions.DEFAULT.withSeed(1).withWire(NetworkModel.Wire.DIRECT)));
  }

  /** Runs a scenario with several seeds; it must pass with each. */
  public static void holds(String cluster, String stepsAndExpectations) {
    ScenarioSpec scenario = read(stepsAndExpectations, cluster);
    for (long seed = 1; seed <= SEEDS; seed++) {
      SwarmRun result =
          SwarmRun.of(
              scenario, RunOptions.DEFAULT.withSeed(seed).withWire(NetworkModel.Wire.DIRECT));
      assertEquals(List.of(), result.failures(), "seed " + seed);
    }
  }

  private static ScenarioSpec read(String rest, String cluster) {
    String text = "scenario: 1\nname: test\ncluster: {" + cluster + "}\n" + rest;
    try {
      return SwarmRun.READER.read("test", text);
    } catch (ScenarioException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  public WorldStage stage() {
    return stage;
  }

  /** Types a docker command that must succeed, and returns what it prints. */
  public String docker(String node, String line) {
    WorldStage.Printed printed = stage.docker(node, line, TIMEOUT_NANOS);
    assertEquals(0, printed.exitCode(), printed::stderr);
    return printed.stdout();
  }

  /** Types a docker command that must fail with a text that contains this one. */
  public void rejects(String node, String line, String text) {
    WorldStage.Printed printed = stage.docker(node, line, TIMEOUT_NANOS);
    assertEquals(1, printed.exitCode(), printed::stdout);
    assertTrue(printed.stderr().contains(text), printed::stderr);
  }

  /** Types a docker command that must succeed and print these texts. */
  public void shows(String node, String line, String... texts) {
    String printed = docker(node, line);
    for (String text : texts) {
      assertTrue(printed.contains(text), () -> "no \"" + text + "\" in:\n" + printed);
    }
  }

  /** Lets seconds of virtual time pass. */
  public void pass(long seconds) {
    stage.runFor(TimeUnit.SECONDS.toNanos(seconds));
  }

  /** Virtual time since the world began, in seconds. */
  public double seconds() {
    return stage.nowNanos() / 1e9;
  }

  /** Opens a connection to a published TCP port of a node, from outside the swarm. */
  public Answer request(String node, int port) {
    return SwarmCluster.of(stage.cluster())
        .world()
        .mesh()
        .request(node, PortConfig.Protocol.TCP, port);
  }
}
