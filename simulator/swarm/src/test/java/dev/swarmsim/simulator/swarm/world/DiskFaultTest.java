package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.CheckResult;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A manager on a bad disk stops instead of returning wrong data, and reports the cause. */
final class DiskFaultTest {
  private static final String SERVICE =
      "{at: 21s, on: leader, docker: service create -d --name web nginx}";

  @Test
  void managerWithAFailingDiskStopsAndTheOthersContinue() {
    for (String on : List.of("write", "sync", "any")) {
      var run =
          FaultRun.of(
              "{at: 20s, id: bad, disk-error: m2, on: " + on + ", for: 30s}",
              SERVICE,
              "{at: 80s, on: m1, docker: node ls, lacks: Down}");

      assertTrue(run.mentions("the swarm component on m2 stops: disk: "), run.toString());
      assertTrue(run.mentions("input/output error"), run.toString());
      assertEquals("1 call failed on m2", run.effect("bad"));
      assertTrue(run.mentions("m2 starts"), run.toString());
      assertTrue(run.result().held(), run.toString());
    }
  }

  @Test
  void fullDiskStopsTheManager() {
    var run =
        FaultRun.of(
            "{at: 20s, id: full, full: m2, for: 30s}",
            SERVICE,
            "{at: 22s, on: leader, docker: service create -d --name a --replicas 9 nginx}",
            "{at: 23s, on: leader, docker: service create -d --name b --replicas 9 nginx}",
            "{at: 24s, on: leader, docker: service create -d --name c --replicas 9 nginx}");

    assertTrue(run.mentions("no space left"), run.toString());
    assertFalse(run.effect("full").isEmpty(), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void swarmInitFailsOnAnUnwritableDisk() {
    var run =
        FaultRun.of(
            "{at: 20s, on: w1, docker: swarm leave}",
            "{at: 21s, full: w1, for: 10s}",
            "{at: 22s, on: w1, docker: swarm init, may-fail: true, shows: no space left}",
            "{at: 40s, on: w1, docker: swarm init, shows: Swarm initialized}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void failedWriteOfAForcedClusterStopsTheManagerAndAllowsARetry() {
    var run =
        FaultRun.of(
            "{at: 20s, crash: [m2, m3]}",
            "{at: 21s, disk-error: m1, on: sync, for: 20s}",
            "{at: 21500ms, on: m1, docker: swarm init --force-new-cluster, may-fail: true}",
            "{at: 60s, on: m1, docker: swarm init --force-new-cluster, shows: Swarm initialized}",
            "{at: 70s, on: m1, docker: node ls, shows: Leader}");

    assertTrue(run.mentions("the swarm component on m1 stops: disk: "), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void corruptLogBlocksTheStartAndNamesFileAndOffset() {
    var run =
        FaultRun.of(
            "{at: 20s, id: rot, rot: m2}",
            SERVICE,
            "{at: 30s, crash: m2, for: 5s}",
            "{at: 60s, on: m1, docker: service ls, shows: web}");

    assertTrue(run.effect("rot").matches("bit [0-7] of byte [0-9]+ of raft-.* on m2"));
    assertTrue(run.mentions("the swarm component on m2 stops: raft-"), run.toString());
    assertTrue(run.mentions(": byte "), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void misdirectedWriteIsFoundAtTheNextStart() {
    var run =
        FaultRun.of("{at: 20s, id: lost, misdirect: m2}", SERVICE, "{at: 30s, crash: m2, for: 5s}");

    assertTrue(run.effect("lost").contains(" went to byte "), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void stalledDiskDelaysWrites() {
    var run =
        FaultRun.of(
            "{at: 20s, id: stall, stall: m2, for: 5s}",
            "{at: 20s, id: lag, slow-disk: m3, factor: 50, for: 10s}",
            SERVICE);

    assertTrue(run.effect("stall").contains("waited on m2"), run.toString());
    assertTrue(run.effect("lag").contains("took longer on m3"), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void pendingWritesFinishWhenASlowDiskRecovers() {
    // Each write would take ten seconds and more.
    var run =
        FaultRun.of(
            "{at: 30s, slow-disk: managers, factor: 10000, for: 2s}",
            "{at: 31s, on: m1, docker: service create -d --name web nginx}",
            "{at: 36s, on: m1, docker: service ls, shows: 1/1}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void syncTakesTheGivenTimeUntilTheFaultEnds() {
    var run =
        FaultRun.with(
            "expect: {never: [{from: 31s, to: 49s, that: writable}]}\n",
            "{at: 30s, slow-disk: managers, sync: 40s, for: 20s}",
            "{at: 100s, on: m1, docker: service create -d --name web nginx}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void noNodeIsCutOffWhileItsReportWaitsForASlowQuorum() {
    // Each write takes 3 s. All five tasks are stored as running at 90 s; a node whose
    // connection were given up meanwhile would be 9 s late. The paper's rules let all disks sync
    // concurrently.
    var run =
        FaultRun.with(
            "settings: {election-rules: paper}\n",
            "{at: 20s, slow-disk: managers, factor: 2400}",
            "{at: 30s, kill: [w1, w2], for: 20s}",
            "{at: 60s, on: m1, docker: service create -d --name web --mode global nginx}",
            "{at: 95s, on: m1, docker: service ls, shows: 5/5}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void leaderWithAStalledDiskNeedNotTrimHistory() {
    // The other two commit what it sent; it continues only when its own write has finished.
    var run =
        FaultRun.of(
            "{at: 5s, on: m1, docker: swarm update --task-history-limit 1}",
            "{at: 6s, on: m1, docker: service create -d --name web --restart-delay 100ms"
                + " --constraint node.role==worker nginx}",
            "{at: 20s, die: web.1}",
            "{at: 30s, die: web.1}",
            "{at: 40.1s, die: web.1}",
            "{at: 40.32s, stall: m1, for: 5s}",
            "{at: 41s, on: m2, docker: service create -d --name other nginx}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void diskFaultOnAWorkerHasNoEffect() {
    var run = FaultRun.of("{at: 20s, id: worker, full: w1, for: 5s}");

    assertLinesMatch(
        List.of("a full disk is not simulated on w1.*", ".* had no effect"),
        run.result().findings());
  }

  @Test
  void groupStaysSafeAfterPowerLossAtEveryCrashPoint() {
    for (String point :
        List.of("before-write", "before-sync", "after-sync", "before-send", "after-apply")) {
      var run =
          FaultRun.of(
              "{at: 20s, id: trap, crash-at: [m1, m2], point: "
                  + point
                  + ", nth: 3, losing: torn, for: 5s}",
              SERVICE,
              "{at: 35s, on: a-live-manager, docker: service create -d --name db nginx, exit: 0}",
              "{at: 90s, on: a-live-manager, docker: service ls, shows: db}");

      assertTrue(run.mentions("reaches " + point + ", occurrence 3"), run.toString());
      assertTrue(run.effect("trap").contains("m1 lost power"), run.toString());
      assertEquals(
          List.of(),
          run.result().checks().stream()
              .filter(check -> check.name().startsWith("always"))
              .filter(check -> check.outcome() == CheckResult.Outcome.BROKEN)
              .toList(),
          run.toString());
    }
  }

  @Test
  void pointThatIsNeverReachedIsAFinding() {
    var run = FaultRun.of("{at: 20s, crash-at: m2, point: before-sync, nth: 1000}");

    assertEquals(
        List.of("step 1 (crash m2 at before-sync, time 1000) had no effect"),
        run.result().findings());
  }
}
