package dev.swarmsim.simulator.runner.subsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubsetExperimentTest {
  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  @Tag("slow")
  void largeGroupIsWritableExactlyWithAMajority(int managers) {
    swarmIsWritableExactlyWithAMajorityOfManagers(managers);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void swarmIsWritableExactlyWithAMajorityOfManagers(int managers) {
    List<QuorumExperiment.Outcome> outcomes =
        new SubsetExperiment(7, OrchestratorProfile.SWARM).run(managers);

    assertEquals(1 << managers, outcomes.size());
    for (QuorumExperiment.Outcome outcome : outcomes) {
      int left = managers - outcome.crashed().size();
      assertEquals(
          left >= QuorumRule.MAJORITY.quorum(managers), outcome.writable(), outcome.toString());
    }
  }

  @Test
  void experimentIsForOneToNineManagers() {
    assertThrows(
        IllegalArgumentException.class,
        () -> new SubsetExperiment(7, OrchestratorProfile.SWARM).run(0));
    assertThrows(
        IllegalArgumentException.class,
        () -> new SubsetExperiment(7, OrchestratorProfile.SWARM).run(10));
  }
}
