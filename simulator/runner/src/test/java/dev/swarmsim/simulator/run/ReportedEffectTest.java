package dev.swarmsim.simulator.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault is said to have had no effect only if it had none. */
final class ReportedEffectTest {
  private static final String WEB =
      "{at: 5s, on: m1, docker: service create -d --name web --mode global -p 80:80 nginx}";
  private static final String CUT = "{at: 20s, id: it, partition: [[w1], [w2]], for: 20s}";

  @Test
  void aCutCountsTheRequestsThatItDrops() {
    var told = Told.of(WEB, CUT, "{at: 21s, on: w1, request: 80, times: 5, shows: no answer}");

    assertEquals("1 attempt to connect unanswered", told.effect("it"));
  }

  @Test
  void aCutThroughAnOverlayHasAnEffectWithoutRequests() {
    assertEquals("containers were cut off from other nodes", Told.of(WEB, CUT).effect("it"));
  }

  @Test
  void aCutBetweenWorkersThatShareNothingHasNone() {
    assertEquals("", Told.of(WEB.replace("-p 80:80 ", ""), CUT).effect("it"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"partition: [[w1], [w2]] | unanswered", "delay: w1, to: w2, by: 50ms | late"})
  void aLinkFaultCountsTheTrafficOfContainers(String fault, String effect) {
    var told =
        Told.of(
            "{at: 20s, id: it, for: 30s, " + fault + "}",
            "{at: 21s, on: w1, docker: run alpine ping -c 1 w2, may-fail: true}");

    assertTrue(told.effect("it").endsWith(effect), told.toString());
  }

  @Test
  void aClockJumpCountsAlthoughItsNodeIsDownAtTheEnd() {
    var told = Told.of("{at: 20s, id: it, clock: w1, jump: 1h}", "{at: 25s, crash: w1}");

    assertEquals("the clock of w1 went 1h ahead", told.effect("it"));
  }

  @Test
  void aRegistryOutageCountsThePullOfAKnownImage() {
    var told =
        Told.of(
            "{at: 5s, on: w1, docker: pull alpine}",
            "{at: 20s, id: it, registry: down}",
            "{at: 21s, on: w1, docker: pull alpine, exit: 1}");

    assertEquals("1 pull failed on w1", told.effect("it"));
  }
}
