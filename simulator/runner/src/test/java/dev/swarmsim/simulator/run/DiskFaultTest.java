package dev.swarmsim.simulator.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A manager on a bad disk stops rather than lie, and says what was wrong. */
final class DiskFaultTest {
  private static final String SERVICE =
      "{at: 21s, on: leader, docker: service create -d --name web nginx}";

  @Test
  void aManagerWhoseDiskFailsStopsAndTheOthersGoOn() {
    for (String on : List.of("write", "sync", "any")) {
      var told =
          Told.of(
              "{at: 20s, id: bad, disk-error: m2, on: " + on + ", for: 30s}",
              SERVICE,
              "{at: 80s, on: m1, docker: node ls, lacks: Down}");

      assertTrue(told.says("the swarm component on m2 stops: disk: "), told.toString());
      assertTrue(told.says("input/output error"), told.toString());
      assertEquals("1 call failed on m2", told.effect("bad"));
      assertTrue(told.says("m2 starts"), told.toString());
      assertTrue(told.result().held(), told.toString());
    }
  }

  @Test
  void aFullDiskStopsTheManager() {
    var told =
        Told.of(
            "{at: 20s, id: full, full: m2, for: 30s}",
            SERVICE,
            "{at: 22s, on: leader, docker: service create -d --name a --replicas 9 nginx}",
            "{at: 23s, on: leader, docker: service create -d --name b --replicas 9 nginx}",
            "{at: 24s, on: leader, docker: service create -d --name c --replicas 9 nginx}");

    assertTrue(told.says("no space left"), told.toString());
    assertFalse(told.effect("full").isEmpty(), told.toString());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void noSwarmBeginsOnADiskThatTakesNoLog() {
    var told =
        Told.of(
            "{at: 20s, on: w1, docker: swarm leave}",
            "{at: 21s, full: w1, for: 10s}",
            "{at: 22s, on: w1, docker: swarm init, may-fail: true, shows: no space left}",
            "{at: 40s, on: w1, docker: swarm init, shows: Swarm initialized}");

    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aManagerThatCannotWriteItsNewBeginningStopsAndMayTryAgain() {
    var told =
        Told.of(
            "{at: 20s, crash: [m2, m3]}",
            "{at: 21s, disk-error: m1, on: sync, for: 20s}",
            "{at: 21500ms, on: m1, docker: swarm init --force-new-cluster, may-fail: true}",
            "{at: 60s, on: m1, docker: swarm init --force-new-cluster, shows: Swarm initialized}",
            "{at: 70s, on: m1, docker: node ls, shows: Leader}");

    assertTrue(told.says("the swarm component on m1 stops: disk: "), told.toString());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aRottenLogKeepsTheManagerFromStartingAndNamesFileAndByte() {
    var told =
        Told.of(
            "{at: 20s, id: rot, rot: m2}",
            SERVICE,
            "{at: 30s, crash: m2, for: 5s}",
            "{at: 60s, on: m1, docker: service ls, shows: web}");

    assertTrue(told.effect("rot").matches("bit [0-7] of byte [0-9]+ of raft-.* on m2"));
    assertTrue(told.says("the swarm component on m2 stops: raft-"), told.toString());
    assertTrue(told.says(": byte "), told.toString());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aMisdirectedWriteIsFoundAtTheNextStart() {
    var told =
        Told.of("{at: 20s, id: lost, misdirect: m2}", SERVICE, "{at: 30s, crash: m2, for: 5s}");

    assertTrue(told.effect("lost").contains(" went to byte "), told.toString());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aDiskThatStallsLetsWritesWait() {
    var told =
        Told.of(
            "{at: 20s, id: stall, stall: m2, for: 5s}",
            "{at: 20s, id: lag, slow-disk: m3, factor: 50, for: 10s}",
            SERVICE);

    assertTrue(told.effect("stall").contains("waited on m2"), told.toString());
    assertTrue(told.effect("lag").contains("took longer on m3"), told.toString());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void whatASlowDiskWasBusyWithEndsWhenItIsQuickAgain() {
    // Each write would take ten seconds and more.
    var told =
        Told.of(
            "{at: 30s, slow-disk: managers, factor: 10000, for: 2s}",
            "{at: 31s, on: m1, docker: service create -d --name web nginx}",
            "{at: 36s, on: m1, docker: service ls, shows: 1/1}");

    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void noNodeIsCutOffWhileItsReportWaitsForASlowQuorum() {
    // Each write takes 3 s. All five tasks are written down as running at 90 s; a node whose
    // connection were given up meanwhile would be 9 s late. The paper's rules let all disks sync at
    // once.
    var told =
        Told.with(
            "settings: {election-rules: paper}\n",
            "{at: 20s, slow-disk: managers, factor: 2400}",
            "{at: 30s, kill: [w1, w2], for: 20s}",
            "{at: 60s, on: m1, docker: service create -d --name web --mode global nginx}",
            "{at: 95s, on: m1, docker: service ls, shows: 5/5}");

    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aLeaderWhoseDiskStallsOwesNobodyACleanHistory() {
    // The two others commit what it sent them; it goes on only when its own disk has answered.
    var told =
        Told.of(
            "{at: 5s, on: m1, docker: swarm update --task-history-limit 1}",
            "{at: 6s, on: m1, docker: service create -d --name web --restart-delay 100ms"
                + " --constraint node.role==worker nginx}",
            "{at: 20s, die: web.1}",
            "{at: 30s, die: web.1}",
            "{at: 40.1s, die: web.1}",
            "{at: 40.32s, stall: m1, for: 5s}",
            "{at: 41s, on: m2, docker: service create -d --name other nginx}");

    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void theDiskOfAWorkerSuffersUnnoticed() {
    var told = Told.of("{at: 20s, id: worker, full: w1, for: 5s}");

    assertEquals(1, told.result().findings().size(), told.toString());
  }

  @Test
  void aManagerLosesPowerAtEveryPointOfItsCodeAndTheGroupStaysSafe() {
    for (String point :
        List.of("before-write", "before-sync", "after-sync", "before-send", "after-apply")) {
      var told =
          Told.of(
              "{at: 20s, id: trap, crash-at: [m1, m2], point: "
                  + point
                  + ", nth: 3, losing: torn, for: 5s}",
              SERVICE,
              "{at: 35s, on: a-live-manager, docker: service create -d --name db nginx, exit: 0}",
              "{at: 90s, on: a-live-manager, docker: service ls, shows: db}");

      assertTrue(told.says("reaches " + point + ", occurrence 3"), told.toString());
      assertTrue(told.effect("trap").contains("m1 lost power"), told.toString());
      assertEquals(
          List.of(),
          told.result().checks().stream()
              .filter(check -> check.name().startsWith("always"))
              .filter(check -> check.outcome() == CheckResult.Outcome.BROKEN)
              .toList(),
          told.toString());
    }
  }

  @Test
  void aPointThatIsNeverReachedIsAFinding() {
    var told = Told.of("{at: 20s, crash-at: m2, point: before-sync, nth: 1000}");

    assertEquals(
        List.of("step 1 (crash m2 at before-sync, time 1000) had no effect"),
        told.result().findings());
  }
}
