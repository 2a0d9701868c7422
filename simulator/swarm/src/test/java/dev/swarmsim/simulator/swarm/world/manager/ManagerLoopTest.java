package dev.swarmsim.simulator.swarm.world.manager;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.FaultRun;
import org.junit.jupiter.api.Test;

/** Managers save before they send and drop ticks while blocked, as SwarmKit's loop does. */
class ManagerLoopTest {
  @Test
  void leaderWhoseDiskHangsIsReplaced() {
    var run =
        FaultRun.with(
            "expect: {eventually: [{after: 20s, within: 1m, that: 'leader == m2 or leader =="
                + " m3'}]}\n",
            "{at: 15s, stall: m1}",
            "{at: 16s, on: m1, docker: node update --label-add a=b w1, may-fail: true}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void hungDiskIsHarmlessUntilSomethingIsWritten() {
    var run =
        FaultRun.with(
            "expect: {always: [{that: 'leader == m1', from: 10s, to: 90s}]}\n",
            "{at: 15s, stall: m1}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void followersWhoseDisksHangStopAnsweringHeartbeats() {
    var run =
        FaultRun.with(
            "expect: {eventually: [{after: 20s, within: 25s, that: 'leaders == 0'}]}\n",
            "{at: 15s, stall: [m2, m3], for: 10m}",
            "{at: 16s, on: m1, docker: node update --label-add a=b w1, may-fail: true}",
            "{at: 15m, on: m1, docker: node ls, shows: Leader}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void pausedFollowerDoesNotCountTheTicksThatItMissed() {
    var run =
        FaultRun.with(
            "expect: {always: [{that: 'leader == m1', from: 10s, to: 90s}]}\n",
            "{at: 15s, isolate: m3, for: 40s}",
            "{at: 16s, pause: m3, for: 39s}");

    assertTrue(run.result().held(), run.toString());
  }
}
