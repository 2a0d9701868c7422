package dev.swarmsim.simulator.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.explain.ExplainRecorder;
import dev.swarmsim.simulator.explain.Explanations;
import dev.swarmsim.simulator.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.machine.ClusterSoftware;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Orchestrator;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.verdict.ScenarioRun;
import dev.swarmsim.simulator.world.Answer;
import dev.swarmsim.simulator.world.World;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The released stages, runner and options drive the same cluster as their successors. */
@SuppressWarnings("deprecation") // The released classes are its subject.
class ReleasedStagesTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 1);
  private static final long SECOND = 1_000_000_000L;
  private static final RunOptions OPTIONS = RunOptions.DEFAULT.withSeed(SEED);

  private static Scenario read(String orchestrator, String steps) throws ScenarioException {
    return ScenarioRunner.reader()
        .read(
            "test.yaml",
            "{scenario: 1, name: test, cluster: {orchestrator: %s, managers: 3, workers: 1}, steps: [%s], ends: 60s}"
                .formatted(orchestrator, steps));
  }

  @Test
  void worldStageRunsCommandsFaultsAndRequests() throws ScenarioException {
    WorldStage stage = WorldStage.open(read("swarm", ""), SEED);
    Stage.Printed created =
        stage.docker(
            "m1",
            "service create --name web -p 80:80 --constraint node.role==worker nginx",
            60 * SECOND);

    assertEquals(0, created.exitCode(), created::stderr);
    assertEquals(Set.of(80), stage.publishedPorts("m2"));
    assertEquals("w1", assertInstanceOf(Answer.Served.class, stage.request("m2", 80)).node());
    assertTrue(stage.objects("m2").orElseThrow().named(ObjectKind.SERVICE, "web").isPresent());
    assertEquals(Optional.empty(), stage.objects("w1"));

    stage.faults().crash(List.of("w1"));
    stage.runFor(60 * SECOND);

    assertFalse(stage.request("m2", 80) instanceof Answer.Served);
    assertTrue(stage.explanations().of("web").toString().contains("node.role==worker"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm", "kubernetes"})
  void clusterStageHasTheTraceOfItsSuccessor(String orchestrator) throws ScenarioException {
    Scenario scenario = read(orchestrator, "{at: 10s, crash: leader}");
    ClusterStage released = ClusterStage.open(scenario, OPTIONS, 0);
    SimStage successor =
        Orchestrators.open(scenario.toSpec(), RunSettings.DEFAULT.withSeed(SEED), 0);
    String leader = released.facts().leader().orElseThrow();

    released.schedule(scenario.steps());
    released.runTo(60 * SECOND);
    successor.schedule(scenario.steps());
    successor.runTo(60 * SECOND);

    assertEquals(successor.traceHash(), released.traceHash());
    assertEquals(orchestrator.equals("swarm"), released instanceof WorldStage);
    assertNotEquals(leader, released.facts().leader().orElseThrow());
    assertEquals(2, released.look().liveManagers().size());
    assertFalse(released.runs(leader));
    assertEquals(0, released.docker("w1", "ps", 30 * SECOND).exitCode());
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm", "kubernetes"})
  void openRunShowsItsSoftwareAndEndsLikeAWholeRun(String orchestrator) throws ScenarioException {
    Scenario scenario = read(orchestrator, "{at: 20s, crash: leader, for: 10s}");
    ScenarioRunner runner = ScenarioRunner.open(scenario, OPTIONS);
    ClusterSoftware software = runner.infrastructure().software();
    while (runner.step()) {
      // Events schedule their successors.
    }

    assertEquals(Orchestrator.named(orchestrator).orElseThrow(), software.orchestrator());
    assertTrue(software.facts().writable());
    assertTrue(software.checks().contains("one-leader-per-term"), software.checks()::toString);
    assertEquals(
        ScenarioRun.run(scenario.toSpec(), RunSettings.DEFAULT.withSeed(SEED)), runner.end());
  }

  @Test
  void worldOfAnOpenRunIsTheOneThatRuns() throws ScenarioException {
    ScenarioRunner runner = ScenarioRunner.open(read("swarm", "{at: 20s, crash: m3}"), OPTIONS);
    World world = runner.world();
    while (runner.step()) {
      // Events schedule their successors.
    }

    assertEquals(List.of("m1", "m2"), world.liveManagers());
    assertEquals(WorldChange.MachineState.OFF, world.standing().machines().get("m3"));
  }

  @Test
  void runOfKubernetesHasNoWorld() throws ScenarioException {
    ScenarioRunner runner = ScenarioRunner.open(read("kubernetes", ""), OPTIONS);

    assertThrows(IllegalStateException.class, runner::world);
  }

  @Test
  void recorderOfTheOptionsExplainsTheRunAndLeavesItsTrace() throws ScenarioException {
    Scenario scenario =
        read(
            "swarm",
            "{at: 5s, on: m1, docker: service create -d --name web nginx}, {at: 20s, crash: m1}");
    var recorder = new ExplainRecorder();

    RunResult explained = ScenarioRunner.run(scenario, OPTIONS.explainedBy(recorder));

    assertEquals(ScenarioRunner.run(scenario, OPTIONS).traceHash(), explained.traceHash());
    assertEquals(List.of("m1"), recorder.elections().getLast().silent());
    assertEquals(List.of("web"), recorder.services());
    assertFalse(recorder.tasks("web.1").isEmpty());
    assertFalse(recorder.service("web").isEmpty());
    var explanations = new Explanations(recorder);
    assertTrue(explanations.of(Explanations.ELECTIONS).toString().contains("leads term"));
    assertThrows(NoSuchSubjectException.class, () -> explanations.of("wbe"));
  }

  @Test
  void checkOfTheOptionsFailsTheRunThatViolatesIt() throws ScenarioException {
    RunOptions checked = OPTIONS.checkedBy(NoServices::new);

    assertTrue(ScenarioRunner.run(read("swarm", ""), checked).held());
    RunResult result =
        ScenarioRunner.run(
            read("swarm", "{at: 5s, on: m1, docker: service create -d nginx}"), checked);
    String failure = result.failure().orElseThrow().summary();
    assertTrue(failure.contains("no-services") && failure.contains("a service exists"), failure);
  }

  private static final class NoServices implements CustomCheck {
    @Override
    public String name() {
      return "no-services";
    }

    @Override
    public void committed(StoreCommit commit) {
      if (!commit.store().all(ObjectKind.SERVICE).isEmpty()) {
        throw new AssertionError("a service exists");
      }
    }
  }
}
