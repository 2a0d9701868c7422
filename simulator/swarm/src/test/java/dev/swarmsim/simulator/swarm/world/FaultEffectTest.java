package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Each fault reports its effect. A fault without effect is a finding, not a failure. */
final class FaultEffectTest {
  @Test
  void cutReportsHowManyMessagesItDelayed() {
    var run = FaultRun.of("{at: 20s, id: cut, partition: [[m1], [m2, m3]], for: 5s}");

    assertTrue(run.effect("cut").contains("messages held up"), run.toString());
    assertEquals(List.of(), run.result().findings());
  }

  @Test
  void faultThatHitsNothingIsAFindingAndNoFailure() {
    var run =
        FaultRun.of(
            "{at: 20s, id: ill, unhealthy: web.1, for: 5s}",
            "{at: 21s, id: off, kill: w1}",
            "{at: 22s, id: again, kill: w1}",
            "{at: 30s, on: m1, docker: service create -d --name web nginx}");

    assertEquals(
        List.of("ill (unhealthy web.1) had no effect", "again (kill w1) had no effect"),
        run.result().findings());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void manualHealEndsAFault() {
    var run =
        FaultRun.of(
            "{at: 20s, id: lag, slow: m2, factor: 20}",
            "{at: 21s, on: m1, docker: service create -d --name web nginx}",
            "{at: 25s, id: cut, isolate: m1}",
            "{at: 30s, heal: all}");

    assertFalse(run.effect("cut").isEmpty(), run.toString());
    assertTrue(run.effect("lag").contains("took longer"), run.toString());
    assertTrue(run.mentions("m2 is back to normal speed"), run.toString());
  }

  @Test
  void powerLossDropsWritesAndContainers() {
    var run =
        FaultRun.of(
            "{at: 20s, on: m1, docker: service create --name web --replicas 4 nginx}",
            "{at: 40s, id: loss, crash: w1}");

    assertTrue(run.effect("loss").startsWith("w1 lost power, 0 writes and "), run.toString());
    assertFalse(run.effect("loss").endsWith(" 0 containers"), run.toString());
  }

  @Test
  void pausedNodeReportsItsQueuedEvents() {
    var run = FaultRun.of("{at: 20s, id: ice, pause: leader, for: 4s}");

    assertTrue(run.effect("ice").contains(" waited for m1"), run.toString());
  }

  @Test
  void manuallyResumedNodeReportsItsQueuedEvents() {
    var run =
        FaultRun.of(
            "{at: 20s, id: ice, pause: leader}",
            "{at: 24s, resume: m1}",
            "{at: 40s, id: nap, pause: w1, for: 30s}",
            "{at: 50s, crash: w1}");

    assertTrue(run.effect("ice").contains(" waited for m1"), run.toString());
    assertTrue(run.effect("nap").contains(" waited for w1"), run.toString());
  }

  @Test
  void machineStaysOffUntilItsLastPowerFaultEnds() {
    var run =
        FaultRun.with(
            "expect: {at: [{time: 50s, that: not up(w1)}, {time: 82s, that: up(w1)}]}\n",
            "{at: 20s, kill: w1, for: 10s}",
            "{at: 21s, crash: w1, for: 60s}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void newestActiveFaultWinsWhereFaultsOverlap() {
    var run =
        FaultRun.of(
            "{at: 20s, slow-disk: m2, factor: 20, for: 60s}",
            "{at: 30s, slow-disk: m2, factor: 5, for: 10s}",
            "{at: 31s, refuse: m2, for: 10s}",
            "{at: 32s, refuse: m2, for: 30s}");

    assertEquals(
        List.of(
            "the disk of m2 is 20.0 times slower",
            "the disk of m2 is 5.0 times slower",
            "the disk of m2 is 20.0 times slower",
            "the disk of m2 is back to normal speed"),
        run.lines().stream().filter(line -> line.startsWith("the disk of m2 is")).toList());
    assertEquals(
        List.of("new connections of m2 are accepted again"),
        run.lines().stream().filter(line -> line.endsWith("accepted again")).toList());
  }

  @Test
  void faultOnAllLinksOfSeveralNodesIncludesLinksAmongThem() {
    var late = FaultRun.of("{at: 20s, id: lag, delay: managers, by: 100ms, for: 10s}");
    var reset = FaultRun.of("{at: 20s, id: cut, reset: all}");
    var swizzled = FaultRun.of("{at: 20s, id: out, swizzle: managers, for: 30s}");

    assertTrue(late.effect("lag").contains("messages late"), late.toString());
    assertTrue(reset.effect("cut").contains("reset"), reset.toString());
    assertTrue(swizzled.effect("out").contains("held up"), swizzled.toString());
  }

  @Test
  void networkIsWholeAgainWhenTheLastFaultOfItsLinksHasEnded() {
    var run =
        FaultRun.of(
            "{at: 20s, partition: [[m1], [m2, m3]], for: 20s}",
            "{at: 25s, partition: [[m1], [m2, m3]], for: 5s}");

    assertEquals(
        List.of("0 links healed, 4 still cut or slow", "the network is healed (4 links)"),
        run.lines().stream().filter(line -> line.contains("healed")).toList());
  }

  @Test
  void containerStaysUnhealthyWhenAnotherFaultEnds() {
    var run =
        FaultRun.with(
            "expect: {eventually: [{after: 61s, within: 50s, that: running(web) == 0}]}\n",
            "{at: 20s, on: m1, docker: service create -d --name web --health-cmd true"
                + " --health-interval 5s nginx}",
            "{at: 60s, unhealthy: web, for: 60s}",
            "{at: 61s, hang: web.1, for: 1s}",
            "{at: 62s, unhealthy: web.1, for: 1s}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void endingFaultRestoresOnlyWhatItTook() {
    var run =
        FaultRun.of("{at: 20s, shrink: w1, memory: 2g}", "{at: 30s, shrink: w1, cpu: 1, for: 5s}");

    assertTrue(run.mentions("w1 has 4 processors and 2g of memory"), run.toString());
    assertEquals("w1 has 4 processors and 2g of memory", run.lines().getLast(), run.toString());
  }

  @Test
  void manualStartOverridesOlderFaults() {
    var run =
        FaultRun.with(
            "expect: {at: [{time: 45s, that: up(w1)}]}\n",
            "{at: 20s, crash: w1, for: 100s}",
            "{at: 25s, restart: w1}",
            "{at: 30s, kill: w1, for: 10s}");

    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void ringCutsNothingWithThreeAndLeavesMajoritiesWithFive() {
    var three = FaultRun.of("{at: 20s, id: ring, ring: managers, for: 10s}");
    var five =
        FaultRun.with(
            "settings: {check-quorum: false}\n",
            "{at: 20s, id: ring, ring: [m1, m2, m3, w1, w2], for: 10s}");

    assertEquals(1, three.result().findings().size(), three.toString());
    assertFalse(five.effect("ring").isEmpty(), five.toString());
  }

  @Test
  void refusingConnectionsKeepsEstablishedOnes() {
    var run =
        FaultRun.of("{at: 20s, id: door, refuse: m2, for: 20s}", "{at: 21s, reset: m2, to: m1}");

    assertTrue(run.effect("door").contains("attempts to connect refused"), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void refusalCoversLinksThatAreFirstUsedLater() {
    var run =
        FaultRun.of(
            "{at: 20s, id: unused, refuse: w1, to: [m2, m3], for: 80s}", "{at: 21s, crash: m1}");

    assertTrue(run.effect("unused").contains("attempts to connect refused"), run.toString());
  }

  @Test
  void clogsAndSwizzlesDelayMessagesAndEnd() {
    var run =
        FaultRun.of(
            "{at: 20s, id: clog, clog: m1, spells: {exp: 300ms}, every: {exp: 1s}, for: 10s}",
            "{at: 40s, id: swizzle, swizzle: managers, for: 12s}",
            "{at: 150s, on: m2, docker: node ls}");

    assertTrue(run.effect("clog").contains("held up"), run.toString());
    assertTrue(run.effect("swizzle").contains("held up"), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void registryThatIsDownFailsPulls() {
    var run =
        FaultRun.of(
            "{at: 20s, id: down, registry: down, on: workers, for: 20s}",
            "{at: 21s, on: m1, docker: \"service create -d --name web --replicas 2 --constraint"
                + " node.role==worker nginx\"}",
            "{at: 30s, on: m1, docker: service ps --no-trunc web, shows: \"No such image\"}",
            "{at: 90s, on: m1, docker: service ls, shows: 2/2}");

    assertTrue(run.effect("down").contains("failed on w"), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void resizedMachineIsReportedToTheSwarm() {
    var run =
        FaultRun.of(
            "{at: 20s, id: small, shrink: w1, memory: 1g}",
            "{at: 40s, on: m1, docker: \"node inspect w1\", shows: \"1073741824\"}");

    assertEquals("w1 has 4 processors and 1g of memory", run.effect("small"));
    assertTrue(run.result().held(), run.toString());
  }
}
