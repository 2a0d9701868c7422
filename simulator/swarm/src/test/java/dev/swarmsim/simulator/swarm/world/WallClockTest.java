package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A step of the wall clock changes dates and no timeout. */
class WallClockTest {
  @Test
  void stepsCauseNoOutage() {
    var run =
        FaultRun.with(
            "expect: {always: [{that: 'node(w2) == ready and leader == m1', from: 10s, to:"
                + " 90s}]}\n",
            "{at: 15s, clock: w2, jump: -40m}",
            "{at: 20s, clock: m2, jump: 2h}",
            "{at: 25s, clock: m1, jump: 5m, for: 20s}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void objectsAreDatedByTheLeaderAndStatusesByTheirNode() {
    var run =
        FaultRun.with(
            "",
            "{at: 10s, clock: m1, jump: 3h}",
            "{at: 10s, clock: w1, jump: -30m}",
            "{at: 11s, on: m2, docker: service create -d --name api --constraint node.hostname==w1"
                + " nginx}",
            "{at: 30s, on: m2, docker: service inspect api, shows: '2026-01-01T03:00'}",
            "{at: 30s, on: m2, docker: service ps api, shows: Running 30 minutes ago}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void infoShowsTheStepUntilItIsUndone() {
    var run =
        FaultRun.with(
            "",
            "{at: 10s, clock: w1, jump: 5h, for: 10s}",
            "{at: 15s, on: w1, docker: 'info -f {{.SystemTime}}', shows: 'T05:00'}",
            "{at: 25s, on: w1, docker: 'info -f {{.SystemTime}}', shows: 'T00:00'}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void newLeaderMeasuresTheRestOfARestartDelayOnItsWallClock() {
    var run =
        FaultRun.with(
            "",
            "{at: 5s, clock: managers, jump: -20m}",
            "{at: 6s, on: m1, docker: service create -d --name api --restart-delay 3m --constraint"
                + " node.role==worker nginx}",
            "{at: 20s, die: api.1}",
            "{at: 30s, crash: m1}",
            "{at: 180s, on: m2, docker: service ls, shows: 0/1}",
            "{at: 215s, on: m2, docker: service ls, shows: 1/1}");

    assertTrue(run.result().held(), run.toString());
  }
}
