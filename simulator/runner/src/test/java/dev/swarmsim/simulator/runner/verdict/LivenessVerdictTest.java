package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A scenario may expect that its swarm does not recover. */
final class LivenessVerdictTest {
  private static FaultRun breaking(String within) {
    return FaultRun.with(
        "liveness: {heal: 30s, converge-within: %s}\nverdict: {breaks: liveness}\n"
            .formatted(within),
        "{at: 20s, crash: leader}");
  }

  @Test
  void managerWithANewAddressDoesNotExcuseTheOthers() {
    var late =
        FaultRun.with(
            "liveness: {heal: 30s, core: all, converge-within: 1ms}\nverdict: {breaks: liveness}\n",
            "{at: 20s, readdress: leader, ip: 10.4.0.1}");

    assertTrue(late.result().held(), late.toString());
  }

  @Test
  void swarmThatMissesTheLivenessDeadlineFails() {
    var late = breaking("1ms");
    var inTime = breaking("1m");

    assertTrue(late.result().held(), late.toString());
    assertFalse(inTime.result().held(), inTime.toString());
  }
}
