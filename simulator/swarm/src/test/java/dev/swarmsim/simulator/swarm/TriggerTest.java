package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.swarm.world.FaultRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A step can wait for a condition instead of a time. */
final class TriggerTest {
  @Test
  void stepHappensWhenItsConditionBecomesTrue() {
    var run =
        FaultRun.of(
            "{at: 30s, id: loss, crash: leader, for: 40s}",
            "{when: candidates >= 1, id: second, pause: one-follower, for: 2s}",
            "{at: 2m, on: a-live-manager, docker: node ls}");

    assertTrue(run.mentions("freezes") || run.result().findings().isEmpty(), run.toString());
    assertEquals(
        CheckResult.Outcome.HELD,
        run.result().checks().stream()
            .filter(check -> check.name().startsWith("at 2m"))
            .findFirst()
            .orElseThrow()
            .outcome());
  }

  @Test
  void stepRepeatsEachTimeItsConditionBecomesTrue() {
    var run =
        FaultRun.of(
            "{at: 20s, when: {that: not writable, after: 1s, times: 2}, id: hit, slow: w1,"
                + " factor: 2, for: 1s}",
            "{at: 30s, crash: [m1, m2], for: 10s}",
            "{at: 90s, crash: [m1, m2], for: 10s}",
            "{at: 150s, crash: [m1, m2], for: 10s}");

    long startNanos =
        run.lines().stream().filter(line -> line.equals("w1 works 2.0 times slower")).count();
    assertEquals(2, startNanos, run.toString());
  }

  @Test
  void conditionThatNeverComesTrueIsNoPass() {
    var run = FaultRun.of("{at: 20s, when: leaders > 3, id: many, crash: leader}");

    assertEquals(
        List.of("many never happened: leaders > 3 never came true"), run.result().findings());
    assertFalse(run.result().held(), run.toString());
  }

  @Test
  void briefViolationOfAnAlwaysConditionIsDetected() {
    var run =
        FaultRun.with(
            "expect: {always: [{that: up(w1)}, {that: up(w2)}], never: [{that: not up(w1)}]}\n",
            "{at: 20020ms, crash: w1, for: 50ms}");

    assertEquals(
        List.of("always: up(w1)", "never: not up(w1)"),
        run.result().checks().stream()
            .filter(check -> check.outcome() == CheckResult.Outcome.BROKEN)
            .map(CheckResult::name)
            .toList());
  }
}
