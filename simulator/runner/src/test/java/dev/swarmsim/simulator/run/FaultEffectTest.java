package dev.swarmsim.simulator.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Each fault says what it did; one that did nothing is a finding and fails nothing. */
final class FaultEffectTest {
  @Test
  void aCutSaysHowManyMessagesItHeldUp() {
    var told = Told.of("{at: 20s, id: cut, partition: [[m1], [m2, m3]], for: 5s}");

    assertTrue(told.effect("cut").contains("messages held up"), told.toString());
    assertEquals(List.of(), told.result().findings());
  }

  @Test
  void aFaultThatHitsNothingIsAFindingAndNoFailure() {
    var told =
        Told.of(
            "{at: 20s, id: ill, unhealthy: web.1, for: 5s}",
            "{at: 21s, id: off, kill: w1}",
            "{at: 22s, id: again, kill: w1}",
            "{at: 30s, on: m1, docker: service create -d --name web nginx}");

    assertEquals(
        List.of("ill (unhealthy web.1) had no effect", "again (kill w1) had no effect"),
        told.result().findings());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aFaultThatIsHealedByHandEndsThen() {
    var told =
        Told.of(
            "{at: 20s, id: lag, slow: m2, factor: 20}",
            "{at: 21s, on: m1, docker: service create -d --name web nginx}",
            "{at: 25s, id: cut, isolate: m1}",
            "{at: 30s, heal: all}");

    assertFalse(told.effect("cut").isEmpty(), told.toString());
    assertTrue(told.effect("lag").contains("took longer"), told.toString());
    assertTrue(told.says("m2 is back to normal speed"), told.toString());
  }

  @Test
  void powerThatIsLostTakesWritesAndContainers() {
    var told =
        Told.of(
            "{at: 20s, on: m1, docker: service create --name web --replicas 4 nginx}",
            "{at: 40s, id: loss, crash: w1}");

    assertTrue(told.effect("loss").startsWith("w1 lost power, 0 writes and "), told.toString());
    assertFalse(told.effect("loss").endsWith(" 0 containers"), told.toString());
  }

  @Test
  void aFrozenNodeSaysWhatWaitedForIt() {
    var told = Told.of("{at: 20s, id: ice, pause: leader, for: 4s}");

    assertTrue(told.effect("ice").contains(" waited for m1"), told.toString());
  }

  @Test
  void aNodeThatWasThawedByHandStillSaysWhatWaitedForIt() {
    var told =
        Told.of(
            "{at: 20s, id: ice, pause: leader}",
            "{at: 24s, resume: m1}",
            "{at: 40s, id: nap, pause: w1, for: 30s}",
            "{at: 50s, crash: w1}");

    assertTrue(told.effect("ice").contains(" waited for m1"), told.toString());
    assertTrue(told.effect("nap").contains(" waited for w1"), told.toString());
  }

  @Test
  void aMachineIsOffUntilTheLastFaultThatTookItsPowerHasEnded() {
    var told =
        Told.with(
            "expect: {at: [{time: 50s, that: not up(w1)}, {time: 82s, that: up(w1)}]}\n",
            "{at: 20s, kill: w1, for: 10s}",
            "{at: 21s, crash: w1, for: 60s}");

    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void whereFaultsOverlapTheNewestThatGoesOnCounts() {
    var told =
        Told.of(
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
        told.lines().stream().filter(line -> line.startsWith("the disk of m2 is")).toList());
    assertEquals(
        List.of("new connections of m2 are accepted again"),
        told.lines().stream().filter(line -> line.endsWith("accepted again")).toList());
  }

  @Test
  void whatIsDoneToAllLinksOfSeveralNodesIsDoneToThoseAmongThem() {
    var late = Told.of("{at: 20s, id: lag, delay: managers, by: 100ms, for: 10s}");
    var reset = Told.of("{at: 20s, id: cut, reset: all}");
    var swizzled = Told.of("{at: 20s, id: out, swizzle: managers, for: 30s}");

    assertTrue(late.effect("lag").contains("messages late"), late.toString());
    assertTrue(reset.effect("cut").contains("reset"), reset.toString());
    assertTrue(swizzled.effect("out").contains("held up"), swizzled.toString());
  }

  @Test
  void theNetworkIsWholeAgainWhenTheLastFaultOfItsLinksHasEnded() {
    var told =
        Told.of(
            "{at: 20s, partition: [[m1], [m2, m3]], for: 20s}",
            "{at: 25s, partition: [[m1], [m2, m3]], for: 5s}");

    assertEquals(
        List.of("0 links healed, 4 still cut or slow", "the network is healed (4 links)"),
        told.lines().stream().filter(line -> line.contains("healed")).toList());
  }

  @Test
  void aSickContainerStaysSickWhenAnotherOfItsFaultsEnds() {
    var told =
        Told.with(
            "expect: {eventually: [{after: 61s, within: 50s, that: running(web) == 0}]}\n",
            "{at: 20s, on: m1, docker: service create -d --name web --health-cmd true"
                + " --health-interval 5s nginx}",
            "{at: 60s, unhealthy: web, for: 60s}",
            "{at: 61s, hang: web.1, for: 1s}",
            "{at: 62s, unhealthy: web.1, for: 1s}");

    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aMachineGetsBackWhatTheFaultThatEndsHadTaken() {
    var told =
        Told.of("{at: 20s, shrink: w1, memory: 2g}", "{at: 30s, shrink: w1, cpu: 1, for: 5s}");

    assertTrue(told.says("w1 has 4 processors and 2g of memory"), told.toString());
    assertEquals("w1 has 4 processors and 2g of memory", told.lines().getLast(), told.toString());
  }

  @Test
  void aMachineThatWasStartedByHandIsNotHeldByOlderFaults() {
    var told =
        Told.with(
            "expect: {at: [{time: 45s, that: up(w1)}]}\n",
            "{at: 20s, crash: w1, for: 100s}",
            "{at: 25s, restart: w1}",
            "{at: 30s, kill: w1, for: 10s}");

    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aRingOfThreeCutsNothingAndOneOfFiveLeavesAllAMajority() {
    var three = Told.of("{at: 20s, id: ring, ring: managers, for: 10s}");
    var five =
        Told.with(
            "settings: {check-quorum: false}\n",
            "{at: 20s, id: ring, ring: [m1, m2, m3, w1, w2], for: 10s}");

    assertEquals(1, three.result().findings().size(), three.toString());
    assertFalse(five.effect("ring").isEmpty(), five.toString());
  }

  @Test
  void refusedConnectionsLeaveThoseThatStand() {
    var told = Told.of("{at: 20s, id: door, refuse: m2, for: 20s}", "{at: 21s, reset: m2, to: m1}");

    assertTrue(told.effect("door").contains("attempts to connect refused"), told.toString());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void refusalCoversLinksThatAreFirstUsedLater() {
    var told =
        Told.of(
            "{at: 20s, id: unused, refuse: w1, to: [m2, m3], for: 80s}", "{at: 21s, crash: m1}");

    assertTrue(told.effect("unused").contains("attempts to connect refused"), told.toString());
  }

  @Test
  void clogsAndSwizzlesHoldMessagesUpAndEnd() {
    var told =
        Told.of(
            "{at: 20s, id: clog, clog: m1, spells: {exp: 300ms}, every: {exp: 1s}, for: 10s}",
            "{at: 40s, id: swizzle, swizzle: managers, for: 12s}",
            "{at: 150s, on: m2, docker: node ls}");

    assertTrue(told.effect("clog").contains("held up"), told.toString());
    assertTrue(told.effect("swizzle").contains("held up"), told.toString());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aRegistryThatIsDownFailsPulls() {
    var told =
        Told.of(
            "{at: 20s, id: down, registry: down, on: workers, for: 20s}",
            "{at: 21s, on: m1, docker: \"service create -d --name web --replicas 2 --constraint"
                + " node.role==worker nginx\"}",
            "{at: 30s, on: m1, docker: service ps --no-trunc web, shows: \"No such image\"}",
            "{at: 90s, on: m1, docker: service ls, shows: 2/2}");

    assertTrue(told.effect("down").contains("failed on w"), told.toString());
    assertTrue(told.result().held(), told.toString());
  }

  @Test
  void aSmallerMachineIsKnownToTheSwarm() {
    var told =
        Told.of(
            "{at: 20s, id: small, shrink: w1, memory: 1g}",
            "{at: 40s, on: m1, docker: \"node inspect w1\", shows: \"1073741824\"}");

    assertEquals("w1 has 4 processors and 1g of memory", told.effect("small"));
    assertTrue(told.result().held(), told.toString());
  }
}
