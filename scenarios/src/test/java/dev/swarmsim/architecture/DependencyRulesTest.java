package dev.swarmsim.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the direction of imports, and the rules for cores. */
class DependencyRulesTest {
  /**
   * These classes are in the package {@code run}, where the manual shows them, beside the events
   * that they pass on. Each counts for the package with which it works.
   */
  private static final Map<String, String> LAYER_OF =
      Map.of(
          "run.Observer", "dev.swarmsim.simulator.run.cluster",
          "run.RunOptions", "dev.swarmsim.simulator.run.cluster",
          "run.WorldStage", "dev.swarmsim.simulator.run.stage",
          "run.RunProvider", "dev.swarmsim.simulator.run.orchestrators",
          "run.ScenarioRunner", "dev.swarmsim.simulator.run.orchestrators");

  private static final SliceAssignment BY_PACKAGE =
      new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass one) {
          String name =
              one.getName().replaceFirst("\\$.*", "").replace("dev.swarmsim.simulator.", "");
          return SliceIdentifier.of(LAYER_OF.getOrDefault(name, one.getPackageName()));
        }

        @Override
        public String getDescription() {
          return "packages";
        }
      };

  private static JavaClasses classes;

  @BeforeAll
  static void read() {
    classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.swarmsim");
  }

  @Test
  void rulesSeeAllModules() {
    assertTrue(classes.size() > 300, "saw only " + classes.size() + " classes");
  }

  @Test
  void machinesKnowNoOrchestrator() {
    noClasses()
        .that()
        .resideInAnyPackage("dev.swarmsim.simulator.machine..", "dev.swarmsim.testkit.raft..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.swarmsim.scheduler..",
            "dev.swarmsim.simulator.engine..",
            "dev.swarmsim.simulator.swarm..")
        .check(classes);
  }

  @Test
  void runKnowsNoOrchestrator() {
    noClasses()
        .that()
        .resideInAPackage("dev.swarmsim.simulator.run..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.swarmsim.scheduler..", "dev.swarmsim.kubernetes..")
        .check(classes);
  }

  @Test
  void sharedAdviceKnowsNoOrchestrator() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.swarmsim.simulator.advice",
            "dev.swarmsim.simulator.advice.[advisor|rehearsal|harm|data|plan|survive|maintenance|audit|drift]..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.swarmsim.scheduler..",
            "dev.swarmsim.kubernetes..",
            "dev.swarmsim.simulator.[swarm|kube|kubectl]..",
            "dev.swarmsim.simulator.advice.[swarm|kube]..")
        .check(classes);
  }

  @Test
  void sharedCodeNeverAsksWhichOrchestratorRuns() {
    PlugInRules.NO_CODE_ASKS.check(classes);
  }

  @Test
  void kubernetesImportsNoOtherModule() {
    noClasses()
        .that()
        .resideInAPackage("dev.swarmsim.kubernetes..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.swarmsim.raft..", "dev.swarmsim.scheduler..", "dev.swarmsim.simulator..")
        .check(classes);
  }

  @Test
  void kubernetesRunsWithoutSwarmsWorld() {
    noClasses()
        .that()
        .resideInAnyPackage("dev.swarmsim.simulator.kube..", "dev.swarmsim.simulator.advice.kube..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.swarmsim.simulator.swarm..", "dev.swarmsim.simulator.advice.swarm..")
        .check(classes);
  }

  @Test
  void kubectlImportsNeitherTheClusterNorDocker() {
    noClasses()
        .that()
        .resideInAPackage("dev.swarmsim.simulator.kubectl..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.swarmsim.simulator.kube..",
            "dev.swarmsim.simulator.engine..",
            "dev.swarmsim.scheduler..")
        .check(classes);
  }

  @Test
  void raftDoesNotImportSwarm() {
    noClasses()
        .that()
        .resideInAPackage("dev.swarmsim.raft..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.swarmsim.scheduler..",
            "dev.swarmsim.simulator..",
            "dev.swarmsim.server..",
            "dev.swarmsim.cli..")
        .check(classes);
  }

  @Test
  void schedulerDoesNotImportRaft() {
    noClasses()
        .that()
        .resideInAPackage("dev.swarmsim.scheduler..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.swarmsim.raft..",
            "dev.swarmsim.simulator..",
            "dev.swarmsim.server..",
            "dev.swarmsim.cli..",
            "io.netty..")
        .check(classes);
  }

  @Test
  void simulatorImportsNeitherCliNorServer() {
    noClasses()
        .that()
        .resideInAPackage("dev.swarmsim.simulator..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.swarmsim.server..", "dev.swarmsim.cli..")
        .check(classes);
  }

  @Test
  void serverImportsNeitherCliNorRaft() {
    noClasses()
        .that()
        .resideInAnyPackage("dev.swarmsim.server..", "dev.swarmsim.sweep..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.swarmsim.cli..", "dev.swarmsim.raft..")
        .check(classes);
  }

  @Test
  void httpDoesNotImportSwarm() {
    noClasses()
        .that()
        .resideInAPackage("dev.swarmsim.server.http..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.swarmsim.scheduler..",
            "dev.swarmsim.simulator..",
            "dev.swarmsim.server.api..",
            "dev.swarmsim.server.control..",
            "dev.swarmsim.server.live..")
        .check(classes);
  }

  @Test
  void codeSharedWithTheBrowserUsesNoThreadSocketOrFile() {
    BrowserRules.NO_THREAD_SOCKET_OR_FILE.check(classes);
  }

  @Test
  void codeSharedWithTheBrowserUsesNoOtherServerCode() {
    BrowserRules.NO_OTHER_SERVER_CODE.check(classes);
  }

  @Test
  void browserImportsOnlyTheSharedPackagesOfServer() throws IOException {
    assertEquals(List.of(), BrowserRules.forbiddenImports());
  }

  @Test
  void onlyNetworkCodeImportsNetty() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "dev.swarmsim.raft.transport..",
            "dev.swarmsim.raft.host..",
            "dev.swarmsim.raft.kv..",
            "dev.swarmsim.raft.client..",
            "dev.swarmsim.simulator.machine.net..",
            "dev.swarmsim.simulator.swarm.world..",
            "dev.swarmsim.server.http..",
            "dev.swarmsim.cli.operate.remote..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.netty..")
        .check(classes);
  }

  @Test
  void coresPerformNoIo() {
    ArchitectureRules.CORES_PERFORM_NO_IO.check(classes);
  }

  @Test
  void simulationReadsNoRealClock() {
    ArchitectureRules.NO_REAL_CLOCK.check(classes);
  }

  @Test
  void simulationUsesNoUnseededRandomness() {
    ArchitectureRules.NO_UNSEEDED_RANDOMNESS.check(classes);
  }

  @Test
  void simulationStartsNoThreads() {
    ArchitectureRules.NO_THREADS.check(classes);
  }

  @Test
  void coresUseNoHashOrderedCollections() {
    ArchitectureRules.NO_HASH_ORDER.check(classes);
  }

  @Test
  void modulesHaveNoCycles() {
    slices().matching("dev.swarmsim.(*)..").should().beFreeOfCycles().check(classes);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().assignedFrom(BY_PACKAGE).should().beFreeOfCycles().check(classes);
  }

  @Test
  void templateEngineHasNoClassCycle() {
    var cycle = ClassCycles.largest(classes, "dev.swarmsim.simulator.base.template");

    assertTrue(cycle.size() <= 1, cycle.toString());
  }

  @Test
  void noClassCycleInTheWorldIsLargerThan15() {
    var cycle = ClassCycles.largest(classes, "dev.swarmsim.simulator.swarm.world");

    assertTrue(cycle.size() <= 15, cycle.size() + " classes: " + cycle);
  }
}
