package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants each way of asking for the orchestrator, and expects the rules to find it. */
class PlugInRulesTest {
  record ComparesProfiles(WorldStage stage) {
    boolean isSwarm() {
      return stage.orchestrator().equals(OrchestratorProfile.SWARM);
    }
  }

  record TestsTheClass(WorldStage stage) {
    boolean isKubernetes() {
      return stage.cluster() instanceof KubeCluster;
    }
  }

  record ReachesForTheSwarm(WorldStage stage) {
    Object world() {
      return SwarmCluster.of(stage.cluster()).world();
    }
  }

  record AsksForACapability(WorldStage stage) {
    boolean skips() {
      return stage.orchestrator().has(Capability.QUIET_TIME);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {ComparesProfiles.class, TestsTheClass.class, ReachesForTheSwarm.class})
  void questionAboutTheOrchestratorIsFound(Class<?> planted) {
    assertTrue(violates(PlugInRules.NO_CODE_ASKS, planted));
  }

  @Test
  void questionAboutACapabilityIsAllowed() {
    assertFalse(violates(PlugInRules.NO_CODE_ASKS, AsksForACapability.class));
  }

  private static boolean violates(ArchRule rule, Class<?> type) {
    return rule.evaluate(new ClassFileImporter().importClasses(type)).hasViolation();
  }
}
