package dev.swarmsim.testkit;

import static dev.swarmsim.testkit.Failures.assertContains;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.AssertionFailedError;

class RunningPropertyTest {
  @Test
  void coverageCountsTriesAndCanBeRequired() {
    PropertyRun run = run("losesOneManagerOrTwo");
    assertContains(
        "(3) tries: election in 1, quorum-lost in 1, node-down in 1, eviction in 1, up(managers) <"
            + " 3 in 2",
        run.text());
    assertContains("no fault had an effect (1)", run.text());
    assertTrue(
        run.error().getMessage().matches("\"quorum-lost\" was reached in 1 of 3 tries, but 34 %.*"),
        run.text());
  }

  @Test
  void kubernetesReachesAnUpdateAndAnEvictionOnlyWhenTheyHappen() {
    assertContains(
        "node-down in 2, eviction in 1, task-updated in 1", run("updatesAndLosesAWorker").text());
  }

  @Test
  void ownAssertionKeepsItsTypeAndLeavesTheShrunkScenario() {
    PropertyRun run = run("assertsByItself");
    assertInstanceOf(AssertionFailedError.class, run.error());
    assertEquals("at 0s crash leader for 1s", run.timeline().toString());
    assertContains("it reaches the same state", run.text());
    assertEquals(1, ScenarioTests.read(Failures.file(run.text())).steps().size());
    assertContains("(" + run.tries() + ") tries", run.text());
  }

  @Test
  void falseResultLeavesAScenario() {
    assertContains("it reaches the same state", run("returnsFalse").text());
  }

  @Test
  void conditionThatWasTrueFromTheStartCoversNothing() {
    PropertyRun run = run("requiresAMistypedService");
    assertContains("reached in 0 of 15 tries", run.error().getMessage());
    assertTrue(run.text().lines().anyMatch(line -> line.matches("warning: .*wbe.*")), run.text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"discardsAllVariants", "failsOtherwiseForAllVariants"})
  void rejectedVariantsAreNotExploredAndTheSeedStays(String name) {
    assertEquals("the first", run(name).error().getMessage());
  }

  @Test
  void commandThatOutlastsItsTryStillFailsIt() {
    Failures.assertReproduces(run("endsBeforeItsCommand").text());
  }

  @Test
  void commandThatNeverSucceedsFailsTheProperty() {
    assertContains("wbe not found", run("scalesAMistypedService").error().getMessage());
  }

  @Test
  void momentThatNeverComesGetsAWarning() {
    assertContains(
        "the moment \"rollback\" had no effect in any try", run("scalesAMistypedService").text());
  }

  @Test
  void expectationMustBeTestedInSomeTry() {
    assertTrue(run("createsItsServiceSometimes").passed());
    assertContains(
        "no try has tested running(web) <= 3", run("neverCreatesItsService").error().getMessage());
  }

  @Test
  void lostQuorumDoesNotShrinkToTheLossOfTheOnlyManager() {
    assertEquals(2, shrunkCluster("losesTwoManagers").managers().count());
  }

  @Test
  void shrinkingKeepsTheNeedForACommand() {
    assertEquals(3, shrunkCluster("drainsAWorker").workers().count());
  }

  private static ClusterLayout shrunkCluster(String property) {
    return ScenarioTests.read(Failures.file(run(property).text())).cluster();
  }

  private static PropertyRun run(String name) {
    return PropertyRun.of(Subjects.class, name, 1, ShrinkingMode.FULL);
  }

  @AddLifecycleHook(PropertyRun.Hook.class)
  @PropertyDefaults(tries = 15)
  static class Subjects {
    private final List<Long> seeds = new ArrayList<>();
    private boolean hadThree;

    @Provide
    Timelines crashes() {
      return Timelines.on(SimulatedSwarm.of(1, 0))
          .kinds("crash")
          .targets("leader")
          .lengths(ofSeconds(1), ofSeconds(9));
    }

    @Provide
    Timelines mistyped() {
      return crashes()
          .maxFaults(2)
          .maxCommands(20)
          .commands("service scale wbe=1")
          .moments("rollback");
    }

    @Provide
    Arbitrary<Integer> sizes() {
      return Arbitraries.integers().between(1, 3).withoutEdgeCases();
    }

    @Property
    void createsItsServiceSometimes(@ForAll boolean creates) {
      SimulatedSwarm swarm = SimulatedSwarm.of(1, 0).start();
      swarm.docker("service create --name " + (creates ? "web" : "db") + " nginx");
      swarm.expect("running(web) <= 3");
    }

    @Property
    void neverCreatesItsService(@ForAll boolean unused) {
      createsItsServiceSometimes(false);
    }

    @Property(generation = GenerationMode.RANDOMIZED)
    void losesTwoManagers(@ForAll("sizes") int managers) {
      Assume.that(startsWithThree(managers));
      SimulatedSwarm swarm = SimulatedSwarm.of(managers, 0).start();
      swarm.inject(managers == 1 ? "{crash: m1}" : "{crash: [m1, m2]}").expect("writable");
    }

    @Property(generation = GenerationMode.RANDOMIZED)
    void drainsAWorker(@ForAll("sizes") int workers) {
      Assume.that(startsWithThree(workers));
      SimulatedSwarm swarm = SimulatedSwarm.of(1, workers).start();
      swarm.docker(
          "service create -d --name web --replicas 3 --constraint node.role==worker"
              + " --replicas-max-per-node 1 nginx");
      swarm.runFor(ofSeconds(10)).docker("node update --availability drain w1");
      swarm.runFor(ofSeconds(30)).expect("running(web) == 3");
    }

    /** Lets the first failure have the size 3, and its smaller variants any size. */
    private boolean startsWithThree(int size) {
      hadThree |= size == 3;
      return hadThree;
    }

    @Property
    void losesOneManagerOrTwo(@ForAll @IntRange(max = 2) int lost) {
      SimulatedSwarm swarm =
          SimulatedSwarm.of(3, 0)
              .start()
              .requireCoverage("up(managers) < 3", 66)
              .requireCoverage("quorum-lost", 34);
      swarm.docker("service create --replicas 3 nginx");
      for (int i = 1; i <= lost; i++) {
        swarm.inject("{crash: m" + i + "}");
      }
      swarm.runFor(ofMinutes(2));
    }

    @Property
    void updatesAndLosesAWorker(@ForAll boolean both) {
      SimulatedKubernetes cluster =
          SimulatedKubernetes.of(1, 1).start().requireCoverage("task-updated", 0);
      cluster.kubectl("create deployment web --image nginx");
      cluster.kubectl(
          both ? "rollout restart deployment/web" : "scale deployment web --replicas 2");
      cluster.runFor(ofSeconds(10)).inject("{crash: w1}").runFor(ofMinutes(both ? 6 : 5));
    }

    @Property
    void assertsByItself(@ForAll long seed, @ForAll("crashes") FaultTimeline faults) {
      SimulatedSwarm swarm = SimulatedSwarm.of(1, 0).seed(seed).start();
      long term = swarm.stage().facts().term();
      assertEquals(term, swarm.inject(faults).runFor(ofMinutes(1)).stage().facts().term());
    }

    @Property
    boolean returnsFalse() {
      return SimulatedSwarm.of(1, 1).start().inject("{crash: w1}").holds("up(w1)");
    }

    @Property
    void requiresAMistypedService() {
      SimulatedSwarm.of(1, 0).start().requireCoverage("running(wbe) < 3", 50).runFor(ofSeconds(1));
    }

    @Property
    void discardsAllVariants(@ForAll long seed, @ForAll("mistyped") FaultTimeline unused) {
      failFirst(seed);
      Assume.that(false);
    }

    @Property
    void failsOtherwiseForAllVariants(@ForAll long seed, @ForAll("mistyped") FaultTimeline unused) {
      failFirst(seed);
      throw new IllegalStateException("another failure");
    }

    /**
     * 22 entries have fewer than 250 direct variants. Beyond these, it fails at the same line,
     * which jqwik accepts.
     */
    private void failFirst(long seed) {
      seeds.add(SimulatedSwarm.of(1, 0).seed(seed).start().seed());
      if (seeds.size() == 1 || seeds.size() > 250 || seed != seeds.getFirst()) {
        throw new AssertionError(seeds.size() == 1 ? "the first" : "a needless run");
      }
    }

    @Property
    void endsBeforeItsCommand() {
      SimulatedSwarm.of(2, 0)
          .start()
          .inject("{crash: m2}")
          .inject("{on: m1, docker: service create nginx}");
    }

    @Property
    void scalesAMistypedService(@ForAll("mistyped") FaultTimeline work) {
      SimulatedSwarm.of(1, 0).start().inject(work);
    }
  }
}
