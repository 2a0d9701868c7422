package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SimulatedSwarmTest {
  @Test
  void serviceSurvivesTheLossOfItsLeader() {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 4).seed(42).start();
    swarm.docker("service create --name web --replicas 6 nginx");
    swarm.expect("running(web) == 6");

    swarm.inject("{crash: leader}");

    swarm.eventually(Duration.ofSeconds(60), "leader exists and running(web) == 6");
  }

  @Test
  void withoutAQuorumWritesFailAndWorkersKeepRunning() {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 2).start();
    swarm.docker("service create --name web --replicas 2 --constraint node.role==worker nginx");

    swarm.inject("{crash: m2}").inject("{crash: m3}").runFor(Duration.ofSeconds(60));

    assertFalse(swarm.dockerOn("m1", "service create --detach nginx").exitCode() == 0);
    swarm.always(Duration.ofSeconds(60), "running(web) == 2");
  }

  @Test
  void unmetConditionReportsItsFactsSeedAndLog() {
    SimulatedSwarm swarm = SimulatedSwarm.of(1, 0).seed(7).start();
    swarm.docker("service create --detach --name web --constraint node.labels.a==b nginx");

    var failure =
        assertThrows(
            AssertionError.class,
            () -> swarm.eventually(Duration.ofSeconds(3), "running(web) == 1"));

    assertTrue(failure.getMessage().contains("running(web) is 0"), failure.getMessage());
    assertTrue(failure.getMessage().contains("seed 7"), failure.getMessage());
    assertTrue(
        failure.getMessage().contains("web.1 is pending: no suitable node"), failure.getMessage());
  }

  @Test
  void invalidStepOrConditionGetsASuggestion() {
    SimulatedSwarm swarm = SimulatedSwarm.of(1, 0).start();

    var step = assertThrows(IllegalArgumentException.class, () -> swarm.inject("{crsh: m1}"));
    var condition =
        assertThrows(IllegalArgumentException.class, () -> swarm.holds("runing(web) == 1"));

    assertTrue(step.getMessage().contains("crash"), step.getMessage());
    assertTrue(condition.getMessage().endsWith("did you mean: running"), condition.getMessage());
  }

  @Test
  void healingEndsFaultsOfEveryKind() {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 1).start();

    swarm.inject("{stall: managers}").inject("{registry: down, on: workers}");
    swarm.inject("{pause: m2}").inject("{crash: w1}").heal();
    swarm.docker("service create --detach --name web --replicas 4 nginx");

    swarm.eventually(Duration.ofMinutes(1), "running(web) == 4 and up(w1)");
  }

  @Test
  void healedFaultDoesNotAffectALaterOne() {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 1).start();

    swarm.inject("{crash: w1}").heal().inject("{kill: w1, for: 10s}");

    swarm.expect("not up(w1)").eventually(Duration.ofSeconds(11), "up(w1)");
  }

  @Test
  void rejectedCommandFailsTheTestWithDockersMessage() {
    SimulatedSwarm swarm = SimulatedSwarm.of(1, 0).start();

    var failure = assertThrows(AssertionError.class, () -> swarm.docker("service rm web"));

    assertTrue(failure.getMessage().contains("service web not found"), failure.getMessage());
  }

  @Test
  void equalSeedsGiveEqualLogs() {
    assertEquals(election(3), election(3));
  }

  private static java.util.List<String> election(long seed) {
    SimulatedSwarm swarm = SimulatedSwarm.of(5, 0).seed(seed).start();
    swarm.inject("{crash: leader}").runFor(Duration.ofSeconds(40));
    return swarm.explain("elections");
  }

  @Test
  void withoutALeaderCommandsRunOnAManagerOfAnyName() {
    SimulatedSwarm swarm = SimulatedSwarm.of(1, 1).start();
    swarm.docker("node promote w1");
    swarm.runFor(Duration.ofSeconds(30)).inject("{crash: m1}").runFor(Duration.ofSeconds(60));

    assertEquals("w1\n", swarm.docker("info --format {{.Name}}"));
  }

  @Test
  void eventuallyStopsInTheMiddleOfAnElection() {
    SimulatedSwarm electing = SimulatedSwarm.of(3, 0).start().inject("{crash: leader}");

    assertTrue(electing.eventually(Duration.ofMinutes(1), "candidates >= 1").holds("leaders == 0"));
    assertTrue(electing.settles(Duration.ofMinutes(1), "writable").holds("time > 2m"));
  }
}
