package dev.swarmsim.simulator.kube;

import static dev.swarmsim.simulator.kube.EtcdMembersTest.ONE;
import static dev.swarmsim.simulator.kube.EtcdMembersTest.passes;

import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the schedulers do with a lease that a user has changed. */
class LeaderLeaseTest {
  private static final String LEASE = "lease kube-scheduler -n kube-system";

  /** Changes the lease while no scheduler runs. One starts at 20 s. */
  private static void afterPatch(String spec, String steps) throws ScenarioException {
    passes(
        ONE,
        """
        steps:
          - {at: 10s, kill: cp1, process: scheduler, for: 10s}
          - {at: 11s, kubectl: "patch %s --type merge -p '{\\"spec\\": %s}'"}
        """
                .formatted(LEASE, spec.replace("'", "\\\""))
            + steps);
  }

  private static String transitions(String at, int count) {
    return "  - {at: %s, kubectl: \"get %s -o yaml\", shows: \"leaseTransitions: %d\"}\n"
        .formatted(at, LEASE, count);
  }

  @ParameterizedTest
  @CsvSource({"120, 138s, 152s", "1, 20s, 32s"})
  void leaseLastsForItsOwnDuration(int seconds, String held, String taken)
      throws ScenarioException {
    afterPatch(
        "{'leaseDurationSeconds': %d}".formatted(seconds),
        transitions(held, 0) + transitions(taken, 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'holderIdentity': ''}", "{'leaseDurationSeconds': null}"})
  void leaseWithoutHolderOrDurationIsTakenAtTheNextTry(String spec) throws ScenarioException {
    afterPatch(spec, transitions("27s", 1));
  }

  @Test
  void leaderWritesItsOwnDurationWithEachRenewal() throws ScenarioException {
    passes(
        ONE,
"""
steps:
  - {at: 10s, kubectl: "patch %1$s --type merge -p '{\\"spec\\": {\\"leaseDurationSeconds\\": 3600}}'"}
  - {at: 15s, kubectl: "get %1$s -o yaml", shows: "leaseDurationSeconds: 15"}
"""
            .formatted(LEASE));
  }
}
