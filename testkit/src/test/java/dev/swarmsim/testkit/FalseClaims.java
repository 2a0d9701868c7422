package dev.swarmsim.testkit;

import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ConditionWatch;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Plausible properties that are false, with the generator and the tries of the guide. */
@AddLifecycleHook(PropertyRun.Hook.class)
@PropertyDefaults(tries = 100)
class FalseClaims extends Claims {
  @Property
  void halfOfTheManagersAreEnough(@ForAll long seed, @ForAll @IntRange(min = 2, max = 7) int n) {
    SimulatedSwarm swarm = SimulatedSwarm.of(n, 0).seed(seed).start();
    for (int i = 1; i <= n / 2; i++) {
      swarm.inject("{crash: m" + i + "}");
    }
    swarm.settles(ofMinutes(2), "writable");
  }

  @Property
  void halfOfTheControlPlanesAreEnough(
      @ForAll long seed, @ForAll @IntRange(min = 2, max = 5) int n) {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(n, 0).seed(seed).start();
    for (int i = 1; i <= n / 2; i++) {
      cluster.inject("{isolate: cp" + i + "}");
    }
    cluster.settles(ofMinutes(1), "writable");
  }

  @Property
  void thereIsAtMostOneLeader(@ForAll long seed, @ForAll("onSwarm") FaultTimeline faults) {
    SimulatedSwarm.of(3, 2).seed(seed).start().alwaysUnder(faults, "leaders <= 1");
  }

  @Property
  void singleTaskNeverRunsTwice(@ForAll long seed, @ForAll("onSwarm") FaultTimeline faults) {
    web(seed, "").alwaysUnder(faults, "running(web) <= 1");
  }

  @Property
  void singlePodNeverRunsTwice(@ForAll long seed, @ForAll("onKubernetes") FaultTimeline faults) {
    deployment(seed, 1).alwaysUnder(faults, "running(web) <= 1");
  }

  @Property
  void budgetKeepsTwoPods(@ForAll long seed, @ForAll("onKubernetes") FaultTimeline faults) {
    SimulatedKubernetes cluster = deployment(seed, 3);
    cluster.kubectl("create poddisruptionbudget web --selector app=web --min-available 2");
    cluster.alwaysUnder(faults, "running(web) >= 2");
  }

  @Provide
  Timelines updatesAndOneWorker() {
    return updates().targets("w1").maxCommands(1);
  }

  @Property
  void updateKeepsTwoOfThreeReplicas(
      @ForAll long seed, @ForAll("updatesAndOneWorker") FaultTimeline faults) {
    web(seed, "--replicas 3 --replicas-max-per-node 1").alwaysUnder(faults, "running(web) >= 2");
  }

  @Provide
  Timelines rolesAndOneCrash() {
    return onSwarm()
        .commands("node {promote|demote} {m1|m2|m3|w1|w2}")
        .kinds("crash")
        .targets("a-live-manager")
        .maxFaults(1);
  }

  @Property
  void quorumSurvivesOneCrashAmongChangesOfRoles(
      @ForAll long seed, @ForAll("rolesAndOneCrash") FaultTimeline faults) {
    SimulatedSwarm.of(3, 2)
        .seed(seed)
        .start()
        .alwaysUnder(faults, "up(managers) >= quorum(managers)");
  }

  @Property
  void serviceRecoversWithoutRestarts(@ForAll long seed, @ForAll("ofReadme") FaultTimeline faults) {
    recovers(seed, faults, "--restart-condition none");
  }

  @Property
  void tasksAreBalancedAgain(@ForAll long seed, @ForAll("onSwarm") FaultTimeline faults) {
    SimulatedSwarm swarm = web(seed, "--replicas 5").inject(faults).runFor(ofMinutes(5));
    assertEquals(1, swarm.dockerOn("w1", "ps -q").stdout().lines().count());
  }

  @Property
  void halfOfFourKeepsAcknowledgedServices(
      @ForAll long seed, @ForAll("services") FaultTimeline faults) {
    keepsServices(SimulatedSwarm.of(4, 1).seed(seed).quorumRule(QuorumRule.HALF), faults);
  }

  @Property
  void noCandidateCrashesAfterItHasAskedForVotes(
      @ForAll long seed, @ForAll("onSwarm") FaultTimeline faults) {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 2).seed(seed).start();
    assertNoCrash(
        () -> swarm.inject(faults),
        (stage, node) ->
            node.role().equals("candidate")
                && stage.nodes().stream()
                    .anyMatch(
                        voter -> voter.role().equals("follower") && voter.term() == node.term()));
  }

  @Property
  void noLeaderCrashesAsAnUpdateReplacesATask(
      @ForAll long seed, @ForAll("updates") FaultTimeline faults) {
    SimulatedSwarm swarm = web(seed, "--replicas 3");
    // The missing task must have gone during the update, and not with an earlier crash.
    var wasWhole = new AtomicBoolean();
    Condition whole =
        StageDriver.read("running(web) == 3 and updated(web) < 3", stage().scenario().cluster());
    ConditionWatch.start(
        stage().cluster(),
        whole,
        sample -> {
          wasWhole.compareAndSet(false, sample.is(true));
          return true;
        });
    assertNoCrash(
        () -> swarm.inject(faults),
        (_, node) ->
            wasWhole.getAndSet(false)
                && node.role().equals("leader")
                && swarm.holds(
                    "up(managers) + up(workers) == 5 and running(web) == 2 and updated(web) < 2"));
  }

  @Provide
  Timelines joins() {
    return Timelines.on(SimulatedKubernetes.of(3, 1).spare(1))
        .commands("{on: n1, kubeadm: join --control-plane}");
  }

  @Property
  void noMemberCrashesBeforeAnAddedOneHasStarted(
      @ForAll long seed, @ForAll("joins") FaultTimeline faults) {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(3, 1).spare(1).seed(seed).start();
    assertNoCrash(
        () -> cluster.inject(faults),
        (stage, node) ->
            !stage.view().holdsMember("n1")
                && stage
                    .view()
                    .member(node.name())
                    .filter(member ->
                        member.configuration().voters().size()
                                + member.configuration().learners().size()
                            == 4)
                    .isPresent());
  }

  /** Tests the state of each crashed node just before its crash, without the marks that time it. */
  private static void assertNoCrash(Runnable test, BiPredicate<WorldStage, NodeView> window) {
    WorldStage stage = stage();
    var hits = new ArrayList<NodeView>();
    stage.watchedBy(
        new Observer() {
          @Override
          public void faultBegan(FaultBegan fault) {
            if (fault.action() instanceof NodeFault.Crash crash) {
              crash.target().names().stream()
                  .map(stage.view()::node)
                  .filter(node -> window.test(stage, node))
                  .forEach(hits::add);
            }
          }
        });
    test.run();
    assertEquals(List.of(), hits);
  }

  private static WorldStage stage() {
    return PropertyTry.current().orElseThrow().clusters().getLast().stage();
  }
}
