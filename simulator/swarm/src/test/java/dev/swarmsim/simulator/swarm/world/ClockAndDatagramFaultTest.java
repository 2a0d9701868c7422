package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Wrong clocks and lost datagrams cost time, never safety. */
final class ClockAndDatagramFaultTest {
  private static final String DATAGRAMS =
      "network: {model: datagram, loss: 0.02, duplicate: 0.02}\n";

  @Test
  void onlySkewedClocksChangeARun() {
    var right = FaultRun.of("{at: 30s, crash: leader}");
    var exact = FaultRun.with("clocks: {drift: 0ppm}\n", "{at: 30s, crash: leader}");
    var wrong = FaultRun.with("clocks: {drift: 100..300ppm}\n", "{at: 30s, crash: leader}");

    assertEquals(right.result().traceHash(), exact.result().traceHash());
    assertNotEquals(right.result().traceHash(), wrong.result().traceHash());
    assertTrue(wrong.result().held(), wrong.toString());
  }

  @Test
  void clockThatRunsATenthFastStillFollowsSafely() {
    var run =
        FaultRun.of(
            "{at: 20s, id: fast, clock: m2, drift: 100000ppm, for: 60s}",
            "{at: 30s, crash: leader, for: 20s}",
            "{at: 100s, on: a-live-manager, docker: node ls, lacks: Down}");

    assertTrue(run.effect("fast").contains("the clock of m2 went 6s ahead"), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void leaderWhoseClockIsSetForwardOrBackKeepsWorking() {
    for (String by : new String[] {"30s", "-30s"}) {
      var run =
          FaultRun.of(
              "{at: 20s, id: jump, clock: leader, jump: " + by + ", for: 40s}",
              "{at: 55s, on: a-live-manager, docker: service create -d --name web nginx}",
              "{at: 100s, on: a-live-manager, docker: node ls, lacks: Down}");

      assertTrue(run.effect("jump").contains("30s"), run.toString());
      assertTrue(run.result().held(), run.toString());
    }
  }

  @Test
  void eachClockFaultReportsItsOwnEffect() {
    var run =
        FaultRun.of(
            "{at: 20s, id: fast, clock: m2, drift: 100000ppm, for: 40s}",
            "{at: 25s, id: back, clock: m2, jump: -3s, for: 30s}",
            "{at: 30s, id: slow, clock: m2, drift: -100000ppm, for: 10s}");

    // For ten seconds the clock ran too slow.
    assertEquals("the clock of m2 went 3s ahead", run.effect("fast"), run.toString());
    assertEquals("the clock of m2 went 3s behind", run.effect("back"), run.toString());
    assertEquals("the clock of m2 went 1s behind", run.effect("slow"), run.toString());
  }

  @Test
  void backwardJumpIsReportedDespiteALaterForwardJump() {
    var run =
        FaultRun.of(
            "{at: 20s, id: back, clock: m2, jump: -30s, for: 60s}",
            "{at: 30s, id: ahead, clock: m2, jump: 30s}");

    assertEquals("the clock of m2 went 30s behind", run.effect("back"), run.toString());
    assertEquals("the clock of m2 went 30s ahead", run.effect("ahead"), run.toString());
  }

  @Test
  void overlappingJumpsEachCountInFull() {
    var run =
        FaultRun.of(
            "{at: 20s, id: first, clock: m2, jump: -30s, for: 20s}",
            "{at: 25s, id: second, clock: m2, jump: -30s, for: 10s}");

    assertEquals("the clock of m2 went 30s behind", run.effect("first"), run.toString());
    assertEquals("the clock of m2 went 30s behind", run.effect("second"), run.toString());
  }

  @Test
  void leaderWhoseClockIsSetBackStillTrimsTheHistory() {
    var run =
        FaultRun.of(
            "{at: 5s, on: m1, docker: swarm update --task-history-limit 1}",
            "{at: 6s, on: m1, docker: service create -d --name web --restart-delay 100ms"
                + " --constraint node.role==worker nginx}",
            "{at: 20s, die: web.1}",
            "{at: 30s, die: web.1}",
            "{at: 40.1s, die: web.1}",
            "{at: 40.35s, clock: m1, jump: -60s}",
            "{at: 40.6s, on: m1, docker: service create -d --name other nginx}",
            "{at: 44s, on: m1, docker: service create -d --name another nginx}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void raftToleratesLostDuplicatedAndReorderedDatagrams() {
    var run =
        FaultRun.with(
            DATAGRAMS,
            "{at: 20s, id: storm, lose: managers, chance: 0.3, for: 20s}",
            "{at: 20s, id: echo, duplicate: m1, to: m2, chance: 0.5, for: 20s}",
            "{at: 20s, id: mess, reorder: managers, chance: 0.5, for: 20s}",
            "{at: 60s, on: a-live-manager, docker: service create -d --name web nginx}",
            "{at: 80s, on: a-live-manager, docker: service ls, shows: 1/1}");

    assertTrue(run.effect("storm").endsWith(" lost"), run.toString());
    assertTrue(run.effect("echo").endsWith(" duplicated"), run.toString());
    assertTrue(run.effect("mess").endsWith(" held back"), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void runOverDatagramsIsDeterministic() {
    var once = FaultRun.with(DATAGRAMS, "{at: 30s, crash: leader}");
    var again = FaultRun.with(DATAGRAMS, "{at: 30s, crash: leader}");

    assertEquals(once.result().traceHash(), again.result().traceHash());
  }
}
