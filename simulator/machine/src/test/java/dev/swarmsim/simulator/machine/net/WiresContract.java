package dev.swarmsim.simulator.machine.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that every kind of wires must pass. */
abstract class WiresContract {
  private TestHosts world;

  abstract Wires wires(SimNetwork network);

  @BeforeEach
  void begin() {
    world = new TestHosts(1, this::wires);
    world.start("a", "b");
    world.runTo(0);
  }

  @Test
  void messagesArriveInOrderAndRepliesUseTheSameConnection() {
    for (long number = 1; number <= 9; number += 2) {
      world.send("a", "b", number);
    }
    world.send("a", "b", 10);
    world.runTo(50);

    assertEquals(
        List.of(
            "b reaches a:2377",
            "a reaches b:2377",
            "b <- a:2377 1",
            "b <- a:2377 3",
            "b <- a:2377 5",
            "b <- a:2377 7",
            "b <- a:2377 9",
            "b <- a:2377 10",
            "a <- b:2377 11"),
        world.log());
  }

  @Test
  void delayOfALinkIsTheDelayOfItsMessages() {
    introduce();
    world.network.delay("a", "b", new Delay(70_000_000, 0));
    world.network.slow("a", "b", 2);

    world.send("a", "b", 1);
    world.runTo(1000);

    assertEquals(List.of("190000000 b <- a:2377 1"), world.trace);
  }

  @Test
  void blockedLinkStallsWhatIsSentAndHealingDeliversIt() {
    introduce();
    world.network.block("a", "b");
    world.send("a", "b", 1);
    world.send("a", "b", 3);
    world.runTo(1000);
    List<String> during = world.log();
    NetCounters counters = world.network.counters("a", "b");

    world.network.unblock("a", "b");
    world.runTo(1200);

    assertEquals(List.of(), during);
    assertEquals(2, counters.stalled());
    assertEquals(List.of("b <- a:2377 1", "b <- a:2377 3"), world.log());
  }

  @Test
  void requestThatCannotArriveMakesItsPeerUnreachableAfterTwoSeconds() {
    introduce();
    world.network.block("a", "b");

    world.send("a", "b", 2);
    world.runTo(2049);
    List<String> before = world.log();
    world.runTo(2050);

    assertEquals(List.of(), before);
    assertEquals(List.of("a lost b:2377"), world.log());
  }

  @Test
  void oneWayBlockPassesRequestsButNotReplies() {
    introduce();
    world.network.block("b", "a");

    world.send("a", "b", 2);
    world.runTo(2060);

    assertEquals(List.of("b <- a:2377 2", "a lost b:2377", "b lost a:2377"), world.log());
  }

  @Test
  void connectOverABlockedLinkGetsNoResponse() {
    world.network.block("b", "a");

    world.send("a", "b", 1);
    world.runTo(1999);
    List<String> before = world.log();
    world.runTo(2000);

    assertEquals(List.of(), before);
    assertEquals(List.of("a lost b:2377"), world.log());
    assertEquals(1, world.network.counters("b", "a").silent());
  }

  @Test
  void resetReachesBothSidesAndDropsDataInFlight() {
    introduce();
    world.network.delay("a", "b", new Delay(10_000_000, 0));
    world.send("a", "b", 1);

    world.network.reset("b", "a");
    world.runTo(1000);

    assertEquals(List.of("a lost b:2377", "b lost a:2377"), world.log());
    assertEquals(1, world.network.counters("a", "b").lost());
    world.send("a", "b", 3);
    world.runTo(2000);
    assertTrue(world.log().contains("b <- a:2377 3"));
  }

  @Test
  void hostWithoutAListenerRefusesConnections() {
    world.close("b");
    world.runTo(1);

    world.send("a", "b", 1);
    world.runTo(50);

    assertEquals(List.of("a lost b:2377"), world.log());
    assertEquals(1, world.network.counters("a", "b").rejected());
  }

  @Test
  void killedNodeIsNoticedImmediatelyAndRefusesConnections() {
    introduce();

    world.wires.kill("b");
    world.runTo(60);
    List<String> atOnce = world.log();
    world.runTo(200);
    world.send("a", "b", 1);
    world.runTo(250);

    assertEquals(List.of("a lost b:2377"), atOnce);
    assertEquals(1, world.network.counters("a", "b").rejected());
  }

  @Test
  void crashedMachineIsSilentAndThenResetsOldConnections() {
    introduce();
    world.wires.crash("b");
    world.send("a", "b", 1);
    world.runTo(1000);
    List<String> silence = world.log();

    world.start("b");
    world.runTo(1300);

    assertEquals(List.of(), silence);
    assertEquals(List.of("a lost b:2377"), world.log());
    world.send("a", "b", 3);
    world.runTo(2000);
    assertEquals(List.of("b reaches a:2377", "a reaches b:2377", "b <- a:2377 3"), world.log());
  }

  @Test
  void pausedNodeNoticesNothingAndCatchesUpInOrder() {
    introduce();
    world.wires.pause("b");
    world.send("a", "b", 1);
    world.send("a", "b", 3);
    world.gate("b").execute(() -> world.trace.add("0 task"));
    world.runTo(500);
    List<String> standingStill = world.log();

    world.wires.resume("b");
    world.runTo(500);

    assertEquals(List.of(), standingStill);
    assertEquals(List.of("task", "b <- a:2377 1", "b <- a:2377 3"), world.log());
  }

  @Test
  void nothingOfANodeRunsAfterItsCrash() {
    introduce();
    NodeGate gate = world.gate("b");
    gate.execute(() -> world.trace.add("0 task"));

    world.wires.crash("b");
    gate.execute(() -> world.trace.add("0 late task"));
    world.runTo(100);

    assertTrue(gate.crashed());
    assertEquals(List.of(), world.log());
  }

  @Test
  void equalSeedsGiveEqualTracesAndOthersDoNot() {
    List<String> one = chatter(7);

    assertEquals(one, chatter(7));
    assertFalse(one.equals(chatter(8)));
  }

  private List<String> chatter(long seed) {
    var other = new TestHosts(seed, this::wires);
    other.start("a", "b", "c");
    for (int i = 0; i < 100; i++) {
      other.send("a", "b", i);
      other.send("b", "c", i);
      other.send("c", "a", i);
      other.runTo(i);
    }
    other.runTo(5000);
    return other.trace;
  }

  /** Connects a and b, and ends at 50 ms. */
  private void introduce() {
    world.send("a", "b", 1);
    world.runTo(50);
    world.log();
  }
}
