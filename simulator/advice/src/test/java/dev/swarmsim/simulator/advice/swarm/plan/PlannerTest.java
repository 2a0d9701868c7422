package dev.swarmsim.simulator.advice.swarm.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.Rollout;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlannerTest {
  private static Rehearsal web(String options) {
    return TestSwarms.after(
        "managers: 1, workers: 2", "service create -d --name web --replicas 4 " + options);
  }

  private static PlannedCommand command(String line) {
    return new PlannedCommand(DockerCommandLine.parse(line), new TreeMap<>(), Workspace.EMPTY);
  }

  private static Plan plan(Rehearsal swarm, String line) {
    return Planner.plan(swarm, command(line).request(false, 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--replicas 0 | replicas | 4 | 0",
        "--limit-memory 1g | limits.memory | 512m | 1g",
        "--limit-cpu 0.5 | limits.cpus | 0 | 0.5",
        "--update-order start-first | update.order | stop-first | start-first",
        "--update-delay 90s | update.delay | 1s | 1m30s",
        "--env-add A=2 | env.A | (hidden) | (hidden)",
        "--env-rm A | env.A | (hidden) |",
        "--args x | args | | (hidden)",
        "--network-add back | networks[back] | | target=back",
        "--mount-add dst=/d,src=v,volume-opt=o=pw | mounts[/d] | | source=v target=/d type=volume"
            + " volume.driver.options.o=(hidden)"
      })
  void settingHasItsOldAndNewValue(String option, String name, String before, String after) {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1",
            "network create -d overlay back",
            "service create -d --name web --replicas 4 -e A=1 --limit-memory 512m --update-delay 1s"
                + " nginx");

    assertEquals(
        List.of(
            new ObjectChange.Setting(
                name, Optional.ofNullable(before), Optional.ofNullable(after))),
        plan(swarm, "service update " + option + " web").changes().getFirst().settings());
  }

  @Test
  void slowJobIsFollowedToItsEnd() {
    Rehearsal swarm = web("nginx");

    Rollout rollout =
        plan(swarm, "service create -d --name backup --mode replicated-job alpine sleep 60")
            .rollouts()
            .getFirst();

    assertEquals(0, rollout.impact().after());
    assertTrue(rollout.impact().durationNanos() > TestSwarms.MINUTE_NANOS);
  }

  @Test
  void slowUpdateIsFollowedToItsEnd() {
    Rollout rollout =
        plan(web("--update-delay 20m nginx"), "service update --force web").rollouts().getFirst();

    assertEquals(Rollout.Ending.CONVERGED, rollout.ending());
    assertEquals(4, rollout.replaced());
    assertTrue(rollout.impact().durationNanos() > 60 * TestSwarms.MINUTE_NANOS);
  }

  @ParameterizedTest
  @CsvSource({"pause, PAUSED", "rollback, ROLLED_BACK", "continue, FAILING"})
  void failureActionDecidesHowAFailingUpdateEnds(String action, Rollout.Ending ending) {
    Rehearsal swarm =
        web("--update-order start-first --update-failure-action " + action + " nginx");

    Plan plan = Planner.plan(swarm, command("service update --env-add A=1 web").request(false, 1));

    assertEquals(ending, plan.rollouts().getFirst().ending());
    assertEquals("env.A", plan.changes().getFirst().settings().getFirst().name());
  }

  @Test
  void requestedRollbackConverges() {
    Rehearsal swarm = web("nginx");
    assertTrue(plan(swarm, "service update --image ghost web").isBlocked());

    assertFalse(plan(swarm, "service rollback web").isBlocked());
  }

  @Test
  void updateThatEndsARestartLoopConverges() {
    assertFalse(plan(web("ghost"), "service update --image nginx web").isBlocked());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ghost", "alpine sleep 2", "alpine sleep 9"})
  void unrelatedRestartLoopIsNoChange(String container) {
    Plan plan = plan(web(container), "service create --name other nginx");

    assertEquals(List.of("other"), plan.changes().stream().map(ObjectChange::name).toList());
  }

  @Test
  void drainShowsTheTasksThatFindNoPlace() {
    Rollout rollout =
        plan(
                web("--reserve-memory 3g --constraint node.role==worker nginx"),
                "node update --availability drain w1")
            .rollouts()
            .getFirst();

    assertEquals(2, rollout.pending());
    assertTrue(
        rollout.reason().text().endsWith("on w2: needs 3 GiB of memory, 2 GiB left"),
        rollout.reason().text());
  }

  @Test
  void imageInTheSwarmsOwnRegistryIsAssumedToExist() {
    String stack = "services: {registry: {image: 'registry:2', ports: ['5000:5000']}}";
    Rehearsal swarm =
        TestSwarms.imported(
            TestSwarms.live(
                new SplittableRandom(1),
                Map.of("first.yml", stack),
                "node ls",
                new SwarmObserver() {}));

    assertFalse(plan(swarm, "service create 127.0.0.1:5000/app:2").isBlocked());
  }

  @Test
  void restartPolicyWithoutConditionIsStoredAsAny() {
    String stack = "services: {web: {image: nginx, deploy: {restart_policy: {%smax_attempts: 3}}}}";
    Rehearsal swarm = TestSwarms.after("managers: 1", "node ls");
    plan(swarm, "stack deploy -c - s <<< '" + stack.formatted("condition: any, ") + "'");

    assertEquals(
        List.of(), plan(swarm, "stack deploy -c - s <<< '" + stack.formatted("") + "'").changes());
    assertEquals(1, swarm.state().services().size());
  }

  @Test
  void portConflictIsDockersError() {
    assertTrue(
        plan(web("-p 80:80 nginx"), "service create -p 80:80 nginx")
            .error()
            .orElseThrow()
            .contains("port '80' is already in use"));
  }

  @Test
  void tokenRotationIsAChange() {
    assertEquals(1, plan(web("nginx"), "swarm join-token --rotate worker").changes().size());
  }

  @Test
  void writtenScenarioRepeatsTheRun() {
    Rehearsal swarm = web("nginx");
    plan(swarm, "service update --env-add \"A=it's $HOME\n: #\" web");
    plan(swarm, "service rm unknown");
    swarm.inject(new NodeFault.Crash(new Target.Node("w1")));
    swarm.settle();

    RunResult repeated =
        ScenarioRunner.run(
            TestSwarms.read(ScenarioWriter.write(swarm.scenario())), RunOptions.DEFAULT);

    assertTrue(repeated.held());
    assertEquals(swarm.traceHash(), repeated.traceHash());
    assertEquals(
        "A=it's $HOME\n: #",
        swarm.state().services().getFirst().getSpec().getTask().getContainer().getEnv(0));
  }

  @Test
  void pausingTheOnlyNodeOfAServiceBlocksThePlan() {
    Plan plan =
        plan(
            TestSwarms.after(
                "managers: 1, workers: 1",
                "service create -d --name db --constraint node.role==worker app"),
            "node update --availability pause w1");
    assertEquals(List.of("replacement service db"), plan.harms().stream().map(Harm::key).toList());
    assertTrue(plan.isBlocked());
  }

  @Test
  void scalingDownAServiceThatWasShortIsNoHarm() {
    assertEquals(
        List.of(),
        plan(
                TestSwarms.after(
                    "managers: 1",
                    "service create -d --name web --replicas 3 --replicas-max-per-node 1 app"),
                "service scale web=2")
            .harms());
  }
}
