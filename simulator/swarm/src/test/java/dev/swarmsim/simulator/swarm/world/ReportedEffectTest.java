package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault is reported as having no effect only if it had none. */
final class ReportedEffectTest {
  private static final String WEB =
      "{at: 5s, on: m1, docker: service create -d --name web --mode global -p 80:80 nginx}";
  private static final String CUT = "{at: 20s, id: it, partition: [[w1], [w2]], for: 20s}";

  @Test
  void cutCountsTheRequestsThatItDrops() {
    var run = FaultRun.of(WEB, CUT, "{at: 21s, on: w1, request: 80, times: 5, shows: no answer}");

    assertEquals("1 attempt to connect unanswered", run.effect("it"));
  }

  @Test
  void cutThroughAnOverlayHasAnEffectWithoutRequests() {
    assertEquals("containers were cut off from other nodes", FaultRun.of(WEB, CUT).effect("it"));
  }

  @Test
  void cutBetweenUnrelatedWorkersHasNoEffect() {
    assertEquals("", FaultRun.of(WEB.replace("-p 80:80 ", ""), CUT).effect("it"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"partition: [[w1], [w2]] | unanswered", "delay: w1, to: w2, by: 50ms | late"})
  void linkFaultCountsTheTrafficOfContainers(String fault, String effect) {
    var run =
        FaultRun.of(
            "{at: 20s, id: it, for: 30s, " + fault + "}",
            "{at: 21s, on: w1, docker: run alpine ping -c 1 w2, may-fail: true}");

    assertTrue(run.effect("it").endsWith(effect), run.toString());
  }

  @Test
  void clockJumpCountsAlthoughItsNodeIsDownAtTheEnd() {
    var run = FaultRun.of("{at: 20s, id: it, clock: w1, jump: 1h}", "{at: 25s, crash: w1}");

    assertEquals("the clock of w1 went 1h ahead", run.effect("it"));
  }

  @Test
  void registryOutageCountsThePullOfAKnownImage() {
    var run =
        FaultRun.of(
            "{at: 5s, on: w1, docker: pull alpine}",
            "{at: 20s, id: it, registry: down}",
            "{at: 21s, on: w1, docker: pull alpine, exit: 1}");

    assertEquals("1 pull failed on w1", run.effect("it"));
  }
}
