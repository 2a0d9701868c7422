package dev.swarmsim.simulator.advice.swarm.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.plan.Rollout;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans on an imported copy of a random swarm, deploys on the original, and compares. */
class PlanAgainstDeploymentTest {
  private static final String SERVICE =
      """
        %s:
          image: %s
          environment: {TOKEN: %s, MODE: private-mode}
          command: %s
          networks: [%s]
          configs: [conf]
          secrets: [key]
          deploy:
            %s
            labels: {team: %s}
            update_config: {parallelism: %s, order: %s, delay: %s}
            placement: {constraints: [%s]}
      """;

  @ParameterizedTest
  @ValueSource(longs = 0)
  void planMatchesTheDeploymentForOneSwarm(long seed) {
    planSaysWhatDeployingDoesAndThenIsEmpty(seed);
  }

  @ParameterizedTest
  @MethodSource("dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms#seeds")
  @Tag("slow")
  void planSaysWhatDeployingDoesAndThenIsEmpty(long seed) {
    var random = new SplittableRandom(seed);
    Map<String, String> files = stacks(random);

    String line = "stack deploy -c second.yml " + (random.nextBoolean() ? "--prune s" : "s");
    var fewest = new TreeMap<String, Integer>();
    ScenarioRun live = TestSwarms.live(random, files, line, watch(fewest));
    var command =
        new PlannedCommand(
            DockerCommandLine.parse(line),
            new TreeMap<>(),
            path -> Optional.ofNullable(files.get(path)));

    Plan plan = Planner.plan(TestSwarms.imported(live), command.request(false, 0));
    StoreView before = TestSwarms.runTo(live, TestSwarms.MINUTE_NANOS);
    fewest.clear();
    StoreView after = TestSwarms.runTo(live, 8 * TestSwarms.MINUTE_NANOS);

    assertEquals(Optional.empty(), plan.error());
    assertEquals(happened(before, after), planned(plan));
    for (Rollout rollout : plan.rollouts()) {
      Impact impact = Impact.of(rollout.impact());
      if (impact.before() > 0 && rollout.desired() > 0) {
        assertEquals(fewest.get(impact.service().getId()), impact.fewest(), impact.name());
      }
    }
    Advice advice = PlanAdvice.of("plan", Forecast.of(List.of(plan)));
    assertFalse(
        Pattern.compile("private|hidden:").matcher(advice.blocks() + " " + advice.data()).find());
    Plan second = Planner.plan(TestSwarms.imported(live), command.request(false, 0));
    assertEquals(Map.of(), planned(second));
    assertFalse(second.isBlocked());
  }

  private static SwarmObserver watch(Map<String, Integer> fewest) {
    return new SwarmObserver() {
      @Override
      public void committed(StoreCommit commit) {
        for (Service service : commit.store().all(ObjectKind.SERVICE)) {
          fewest.merge(
              service.getId(),
              tasks(commit.store(), service.getId(), TaskState.RUNNING).size(),
              Math::min);
        }
      }
    };
  }

  private record Effect(ObjectChange.Operation operation, int stopped, int running, int pending) {}

  private static Map<String, Effect> planned(Plan plan) {
    var effects = new TreeMap<String, Effect>();
    for (ObjectChange change : plan.changes()) {
      effects.put(
          change.name(),
          change
              .rollout()
              .map(rollout ->
                  new Effect(
                      change.operation(),
                      rollout.impact().stopped().size(),
                      rollout.impact().after(),
                      rollout.pending()))
              .orElse(new Effect(change.operation(), 0, 0, 0)));
    }
    return effects;
  }

  private static Map<String, Effect> happened(StoreView before, StoreView after) {
    var effects = new TreeMap<String, Effect>();
    for (Service service :
        Stream.of(before, after)
            .flatMap(store -> store.all(ObjectKind.SERVICE).stream())
            .toList()) {
      String id = service.getId();
      Optional<ServiceSpec> old = before.get(ObjectKind.SERVICE, id).map(Service::getSpec);
      Optional<ServiceSpec> now = after.get(ObjectKind.SERVICE, id).map(Service::getSpec);
      List<String> running = tasks(after, id, TaskState.RUNNING);
      int stopped =
          (int)
              tasks(before, id, TaskState.RUNNING).stream()
                  .filter(task -> !running.contains(task))
                  .count();
      if (!old.equals(now) || stopped > 0) {
        var operation =
            old.isEmpty()
                ? ObjectChange.Operation.ADD
                : now.isEmpty() ? ObjectChange.Operation.REMOVE : ObjectChange.Operation.CHANGE;
        effects.put(
            ObjectKind.SERVICE.name(service),
            new Effect(
                operation, stopped, running.size(), tasks(after, id, TaskState.PENDING).size()));
      }
    }
    after.all(ObjectKind.NETWORK).stream()
        .filter(network -> before.get(ObjectKind.NETWORK, network.getId()).isEmpty())
        .forEach(network ->
            effects.put(
                ObjectKind.NETWORK.name(network), new Effect(ObjectChange.Operation.ADD, 0, 0, 0)));
    return effects;
  }

  private static List<String> tasks(StoreView store, String serviceId, TaskState state) {
    return store.tasksOfService(serviceId).stream()
        .filter(task ->
            task.getStatus().getState() == state
                && task.getDesiredStateValue() <= TaskState.RUNNING_VALUE)
        .map(Task::getId)
        .toList();
  }

  /** Returns two versions of a stack, which share most services and most of their settings. */
  private static Map<String, String> stacks(RandomGenerator random) {
    String head =
        """
        networks: {front: {}, back: {}}
        configs: {conf: {file: data}}
        secrets: {key: {file: data}}
        services:
        """;
    var first = new StringBuilder(head);
    var second = new StringBuilder(head);
    for (int i = 0; i < 6; i++) {
      boolean global = random.nextInt(5) == 0;
      Object[] old = settings(random, "app" + i, global);
      Object[] other = settings(random, "app" + i, global);
      Arrays.setAll(other, index -> random.nextInt(4) == 0 ? other[index] : old[index]);
      first.append(i > 0 && random.nextInt(6) == 0 ? "" : SERVICE.formatted(old));
      second.append(i > 0 && random.nextInt(6) == 0 ? "" : SERVICE.formatted(other));
    }
    return Map.of(
        "first.yml", first.toString(), "second.yml", second.toString(), "data", "private-data");
  }

  private static Object[] settings(RandomGenerator random, String name, boolean global) {
    return new Object[] {
      name,
      "app:" + random.nextInt(2),
      "private-" + random.nextInt(2),
      "serve private-" + random.nextInt(2),
      TestSwarms.pick(random, "front", "front", "front, back"),
      global ? "mode: global" : "replicas: " + random.nextInt(7),
      "private-" + random.nextInt(3),
      random.nextInt(4),
      TestSwarms.pick(random, "stop-first", "start-first"),
      TestSwarms.pick(random, "0s", "20s"),
      TestSwarms.pick(
          random, "", "", "node.role==worker", "node.labels.zone==a", "node.labels.zone==none")
    };
  }
}
