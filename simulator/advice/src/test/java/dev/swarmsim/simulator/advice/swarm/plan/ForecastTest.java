package dev.swarmsim.simulator.advice.swarm.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForecastTest {
  private static Rehearsal deployed(String cluster, String stack) {
    return TestSwarms.after(cluster, "stack deploy -c - s <<< \"" + stack + "\"");
  }

  private static Advice plan(Rehearsal swarm, String line) {
    var command =
        new PlannedCommand(DockerCommandLine.parse(line), new TreeMap<>(), Workspace.EMPTY);
    return PlanAdvice.of(
        "plan",
        Forecast.of(
            swarm, run -> Planner.plan(run, command.request(false, 0)), OptionalInt.empty()));
  }

  private static Advice deploy(Rehearsal swarm, String stack) {
    return plan(swarm, "stack deploy -c - s <<< '" + stack + "'");
  }

  private static void assertMentions(String text, Advice advice) {
    String all = advice.verdict() + advice.blocks() + advice.data();
    assertTrue(all.contains(text), all);
  }

  @Test
  void healthCheckThatCannotRunIsAssumedAtItsService() {
    Advice advice =
        deploy(
            TestSwarms.after("managers: 1", "node ls"),
            "services: {db: {image: postgres, healthcheck: {test: pg_isready}},"
                + " web: {image: nginx, healthcheck: {test: nslookup db}}}");

    assertMentions("assumed: its health check passes; it needs the program pg_isready", advice);
    assertEquals(2, advice.blocks().toString().split("its health check", -1).length);
  }

  @Test
  void jobThatCannotRunIsAssumedAtItsService() {
    Advice advice =
        deploy(
            TestSwarms.after("managers: 1", "node ls"),
            "services: {db: {image: shop/app, command: migrate, deploy: {mode: replicated-job}}}");

    assertMentions("assumed: its tasks succeed; they need the program migrate", advice);
  }

  @Test
  void rejectedDeploymentMayHaveChangedAnyOtherService() {
    String stack = "services: {a: {image: nginx, ports: [%s]}, b: {image: nginx, user: %s}}";
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1",
            "service create -d -p 81:80 nginx",
            "stack deploy -c - s <<< \"" + stack.formatted("", "x") + "\"");

    Advice advice = deploy(swarm, stack.formatted("\"81:80\"", "y"));

    assertMentions(
        "any of these may have changed by then: s_b. Interrupted: s_b (in 5 of 10 runs)", advice);
    assertEquals(false, advice.data().get("exact"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restart_policy: {condition: always}",
        "update_config: {failure_action: stop}",
        "endpoint_mode: rr"
      })
  void wordThatOnlyTheDaemonRejectsFailsHalfWay(String setting) {
    Advice advice =
        deploy(
            TestSwarms.after("managers: 1", "node ls"),
            "services: {a: {image: nginx, deploy: {%s}}, b: {image: nginx}}".formatted(setting));

    assertMentions("failed to create service s_a: Error response from daemon: ", advice);
    assertMentions("may have changed by then: s_b.", advice);
  }

  @Test
  void portThatMovesBetweenServicesFailsInOneOrder() {
    String stack = "services: {a: {image: nginx, ports: [%s]}, b: {image: nginx, ports: [%s]}}";
    String port = "{published: 81, target: 80}";

    Advice advice =
        deploy(deployed("managers: 1", stack.formatted(port, "")), stack.formatted("", port));

    assertMentions("would fail in 5 of 10 runs", advice);
    assertEquals(true, advice.data().get("blocked"));
  }

  @Test
  void tieBetweenNodesDecidesWhetherDataIsLeftBehind() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1, workers: 1",
            "service create -d --name db --mount src=data,dst=/data postgres");

    assertMentions("in 5 of 10 runs: db moves", plan(swarm, "service update --force db"));
  }

  @Test
  void orderOfServicesDecidesWhichGetsTheRoom() {
    String service = "{image: nginx, deploy: {resources: {reservations: {memory: 5G}}}}";

    Advice advice =
        deploy(
            TestSwarms.after("managers: 1", "node ls"),
            "services: {a: %s, b: %1$s}".formatted(service));

    assertMentions("s_a: 1 task would stay pending (in ", advice);
    assertMentions("s_b: 1 task would stay pending (in ", advice);
  }

  @Test
  void serviceWithAGeneratedNameIsOneChange() {
    Advice advice = plan(TestSwarms.after("managers: 1", "node ls"), "service create nginx");

    assertMentions("1 to add", advice);
    assertEquals(true, advice.data().get("exact"));
  }

  @ParameterizedTest
  @CsvSource({"max-size=1m, false", "max-size=much, true"})
  void onlyVisibleLogOptionsAreChecked(String option, boolean blocked) {
    String stack =
        "services: {a: {image: nginx, logging: {driver: json-file, options: {max-size: 1m,"
            + " max-file: 3, compress: 'true'}}}}";
    ScenarioRun live =
        TestSwarms.live(
            new SplittableRandom(1), Map.of("first.yml", stack), "node ls", new SwarmObserver() {});

    Advice advice =
        plan(
            TestSwarms.imported(live),
            "service update --force --log-driver json-file --log-opt max-file=3 --log-opt"
                + " compress=true --log-opt "
                + option
                + " s_a");

    assertEquals(blocked, advice.data().get("blocked"), advice.verdict());
  }

  @Test
  void hostNetworkWithAnIngressPortIsRejected() {
    assertMentions(
        "tasks would keep failing: container cannot be disconnected from host network",
        plan(
            TestSwarms.after("managers: 1", "node ls"),
            "service create --network host -p 81:80 nginx"));
  }

  @Test
  void secretOfAnImportedStackIsAssumedUnchanged() {
    String stack = "{services: {a: {image: nginx}}, secrets: {key: {file: first.yml}}}";
    ScenarioRun live =
        TestSwarms.live(
            new SplittableRandom(1), Map.of("first.yml", stack), "node ls", new SwarmObserver() {});
    var command =
        new PlannedCommand(
            List.of("stack", "deploy", "-c", "first.yml", "s"),
            new TreeMap<>(),
            _ -> Optional.of(stack.replace("nginx", "redis")));

    assertMentions(
        "assumed: the data of secret s_key is unchanged",
        PlanAdvice.of(
            "plan",
            Forecast.of(
                TestSwarms.imported(live),
                run -> Planner.plan(run, command.request(false, 0)),
                OptionalInt.of(1))));
  }

  @ParameterizedTest
  @CsvSource({"'dns: []', ''", "'', 'driver_opts: {}'"})
  void emptySettingThatDockerKeepsIsAnotherSpec(String ofService, String ofVolume) {
    String stack = "{services: {a: {image: nginx, volumes: [data:/d], %s}}, volumes: {data: {%s}}}";

    assertMentions(
        "1 task replaced",
        deploy(
            deployed("managers: 1", stack.formatted("", "")),
            stack.formatted(ofService, ofVolume)));
  }

  @Test
  void taskThatExitsImmediatelyMayStillStopTheOldOne() {
    String stack =
        "services: {a: {image: alpine, command: [sh, -c, %s], deploy: {update_config: {order:"
            + " start-first}}}}";

    Advice advice =
        deploy(deployed("managers: 1", stack.formatted("sleep 9999")), stack.formatted("exit 3"));

    assertMentions("stopped=[0, 1]", advice);
    assertMentions("Interrupted: s_a (in ", advice);
  }

  @Test
  void planWithoutChangesNeedsOneRun() {
    String stack = "services: {a: {image: nginx}}";

    assertEquals(1, deploy(deployed("managers: 1", stack), stack).data().get("runCount"));
  }

  @Test
  void onlyATagThatNoTaskHasRunIsAnAssumption() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1", "service create -d --name web nginx:1", "service create -d nginx:2");

    Advice untried = plan(swarm.fresh(), "service update --image nginx:3 web");

    assertMentions("Assumed to exist and start: nginx:3.", untried);
    assertMentions(
        "if the image cannot be pulled, the update would pause, with 0 of 1 running", untried);
    assertEquals(
        "0 to add, 1 to change, 0 to remove. Interrupted: web.",
        plan(swarm, "service update --image nginx:2 web").verdict());
  }

  @Test
  void newOptionsOfAnExistingVolumeHaveNoEffect() {
    String stack =
        "{services: {a: {image: nginx, volumes: [data:/d]}}, volumes: {data: {driver_opts: {type:"
            + " tmpfs, device: tmpfs, o: size=%sm}}}}";

    assertMentions(
        "the new driver options of volume s_data have no effect on m1, where it exists",
        deploy(deployed("managers: 1", stack.formatted(1)), stack.formatted(2)));
  }

  @Test
  void newSettingsOfAnExistingNetworkHaveNoEffect() {
    String stack = "{services: {a: {image: nginx}}, networks: {default: {internal: %s}}}";
    Rehearsal swarm = deployed("managers: 1", stack.formatted(false));

    assertEquals("No changes.", deploy(swarm.fresh(), stack.formatted(false)).verdict());
    assertEquals(
        "No changes. A change of a network has no effect: s_default.",
        deploy(swarm, stack.formatted(true)).verdict());
  }

  @Test
  void networkMadeByHandIsNotJoinedByAStack() {
    Rehearsal swarm = TestSwarms.after("managers: 1", "network create -d overlay s_default");

    assertMentions(
        "network with name s_default already exists",
        deploy(swarm, "services: {a: {image: nginx}}"));
  }

  @Test
  void tasksThatFillASubnetLeaveTheirNodesNoAddress() {
    // A /29 has 6 addresses: the gateway, the virtual IP and 4 tasks.
    String stack =
        "{services: {a: {image: nginx, deploy: {replicas: %s}}}, networks: {default: {ipam:"
            + " {config: [{subnet: 10.9.0.0/29}]}}}}";
    Rehearsal swarm = TestSwarms.after("managers: 1, workers: 3", "node ls");

    assertMentions("ip addresses may be exhausted", deploy(swarm.fresh(), stack.formatted(4)));
    assertEquals(false, deploy(swarm, stack.formatted(2)).data().get("blocked"));
  }

  @ParameterizedTest
  @CsvSource({"start-first, 2", "stop-first, 1"})
  void importedUpdateStaysStuckWhereItWas(String order, int running) {
    String stack = "services: {a: {image: nginx, deploy: {replicas: 2}}}";
    ScenarioRun live =
        TestSwarms.live(
            new SplittableRandom(1),
            Map.of("first.yml", stack),
            "service update -d --reserve-memory 99g --update-order " + order + " s_a",
            new SwarmObserver() {});
    TestSwarms.runTo(live, 3 * TestSwarms.MINUTE_NANOS);

    Advice advice = deploy(TestSwarms.imported(live), stack);

    assertMentions(
        "runningBefore=" + running + ", fewestRunning=" + running + ", runningAfter=2, stopped=0",
        advice);
  }

  @ParameterizedTest
  @ValueSource(strings = {"isolation: default", "healthcheck: {test: [NONE], start_interval: 1s}"})
  void settingThatTheEngineDropsIsNoChange(String setting) {
    String stack = "services: {a: {image: nginx, %s}}";
    String stored = setting.replaceFirst("isolation: default|, start_interval: 1s", "");
    ScenarioRun live =
        TestSwarms.live(
            new SplittableRandom(1),
            Map.of("first.yml", stack.formatted(stored)),
            "node ls",
            new SwarmObserver() {});

    assertEquals(
        "No changes.", deploy(TestSwarms.imported(live), stack.formatted(setting)).verdict());
  }

  @Test
  void savedScenarioRepeatsAShuffledRun() {
    Rehearsal swarm = TestSwarms.after("managers: 3", "service create -d --name web nginx");
    Function<Integer, Rehearsal> updated =
        number -> {
          Rehearsal run = swarm.fresh().shuffle(number);
          run.docker("m1", List.of("service", "update", "--force", "web"));
          return run;
        };
    Rehearsal third = updated.apply(3);

    RunResult repeated =
        ScenarioRunner.run(
            TestSwarms.read(ScenarioWriter.write(third.scenario())), RunOptions.DEFAULT);

    assertEquals(third.traceHash(), repeated.traceHash());
    assertNotEquals(third.traceHash(), updated.apply(2).traceHash());
  }

  @Test
  void runsOnSeveralThreadsGiveTheSamePlan() {
    String cluster = "managers: 1, workers: 3";
    String stack = "services: {web: {image: nginx, deploy: {replicas: 4}}}";
    String update = "service update --image nginx:2 s_web";
    Advice inTurn = plan(deployed(cluster, stack), update);
    var started = new AtomicInteger();

    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      Executor counting =
          run -> {
            started.incrementAndGet();
            threads.execute(run);
          };
      Advice together = plan(deployed(cluster, stack).repeatedOn(counting), update);

      assertEquals(inTurn.blocks(), together.blocks());
      assertEquals(inTurn.data(), together.data());
      assertEquals(10, started.get(), "nine repetitions, and the run without the new image");
    }
  }
}
