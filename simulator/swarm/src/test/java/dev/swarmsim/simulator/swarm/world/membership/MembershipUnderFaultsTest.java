package dev.swarmsim.simulator.swarm.world.membership;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.FaultRun;
import org.junit.jupiter.api.Test;

/** Managers join, leave and change roles under faults. */
final class MembershipUnderFaultsTest {
  @Test
  void swarmFormsThoughItsFirstManagerLosesPowerMeanwhile() {
    var run =
        FaultRun.of(
            "{at: 80ms, crash: m1, for: 3s}", "{at: 60s, on: m1, docker: node ls, shows: m3}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void removalThatACrashTookFromTheLogIsForgotten() {
    // The new leader writes down that m1 is removed; all who know of it lose power before they
    // sync.
    var run =
        FaultRun.of(
            "{at: 20s, crash-at: m2, point: before-sync, nth: 5, for: 2s}",
            "{at: 20s, crash-at: m3, point: before-sync, nth: 5}",
            "{at: 21s, on: m1, docker: node demote m1}",
            "{at: 90s, on: m2, docker: service create -d --name web nginx}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void managerThatMissedItsDemotionAndPromotionJoinsTheGroupAgain() {
    // When it is back it is a manager, as before, but under a Raft id that was removed.
    var run =
        FaultRun.of(
            "{at: 20s, isolate: m3, for: 30s}",
            "{at: 25s, on: m1, docker: node demote m3}",
            "{at: 30s, on: m1, docker: node promote m3}",
            "{at: 2m, on: m3, docker: node ls, shows: Leader, lacks: Unreachable}",
            "{at: 2m, on: m3, docker: info, shows: 'Managers: 3'}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void managerRemovedWhileDownIsNotNotified() {
    // Recorded of a real swarm: it takes itself for a manager whose swarm has no leader.
    var run =
        FaultRun.of(
            "{at: 20s, crash: m3}",
            "{at: 25s, on: m1, docker: node demote m3}",
            "{at: 60s, on: m1, docker: node rm m3}",
            "{at: 65s, restart: m3}",
            "{at: 2m, on: m3, docker: info,"
                + " shows: ['Swarm: pending', 'Is Manager: true', 'does not have a leader']}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void leaderTransferringToASilentTargetNeedNotTrimHistory() {
    // It may write nothing for ten ticks, and what it then writes first is not the reaper's.
    var run =
        FaultRun.with(
            "network: {model: datagram}\n",
            "{at: 5s, on: m1, docker: swarm update --task-history-limit 1}",
            "{at: 6s, on: m1, docker: service create -d --name web --restart-delay 100ms"
                + " --constraint node.role==worker nginx}",
            "{at: 20s, die: web.1}",
            "{at: 30s, die: web.1}",
            "{at: 40s, pause: m3, for: 30s}",
            "{at: 40.1s, die: web.1}",
            "{at: 40.35s, on: m1, docker: node demote m1}",
            "{at: 40.36s, on: m1, docker: service create -d --name other nginx}");

    assertTrue(run.result().held(), run.toString());
  }
}
