package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A skipped period ends as the same period does when it is played in full. */
final class QuietTimeTest {
  private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final String SKIP = "- {at: 2m, skip: 238m}\n";

  /**
   * The highest share of scenarios in which a race decides. One of the first 81 seeds has one,
   * which puts the share below 4.7 % with a confidence of 90 %.
   */
  private static final double RACE_SHARE = 0.047;

  /**
   * A right skip ends in an outcome of the probability p, which n further runs miss with (1 - p)^n.
   * The product is at most 1 / (e n). With the share of races, 18 runs keep false alarms below one
   * in a thousand seeds.
   */
  private static final int TIMINGS = 18;

  private static final List<String> SERVICES =
      List.of(
          "--mode global --health-cmd true nginx",
          "--mode global --restart-delay 47m busybox sleep 2900",
          "--mode global --restart-max-attempts 2 busybox sh -c \"sleep 1500; exit 1\"",
          "--mode global-job busybox sleep 5000",
          "--mode global --restart-condition none --health-cmd \"test -f /ok\" --health-interval 7m"
              + " busybox sh -c \"touch /ok; sleep 4000; rm /ok; sleep 999999\"",
          "--mode global --restart-condition none sickly",
          "--replicas 2 --constraint node.labels.none==1 nginx",
          "--replicas 3 --constraint node.hostname==w1 nginx");

  private static final List<String> FAULTS =
      List.of(
          "crash: w2",
          "crash: w2, for: 9m",
          "shutdown: w2, for: 150m",
          "isolate: w2, for: 4m",
          "isolate: w2, for: 150m",
          "isolate: m1, for: 3m",
          "crash: m1, for: 7m",
          "kill: m1, for: 1m",
          "pause: w2, for: 5m",
          "pause: m1, for: 5m",
          "crash: all, for: 6m",
          "firewall: w2, port: 7946, for: 150m",
          "firewall: m1, port: 2377, for: 6m",
          "on: m1, docker: node update --availability drain w2");

  private static ScenarioSpec read(String text) throws ScenarioException {
    return ScenarioRunner.reader().read("test.yaml", "scenario: 1\nname: quiet\n" + text);
  }

  private static RunResult holds(String text) throws ScenarioException {
    RunResult result = ScenarioRunner.run(read(text), RunOptions.DEFAULT);
    assertTrue(result.held(), () -> result.failure().map(Failure::text).orElse(""));
    return result;
  }

  /**
   * A fault can start a race, such as a paused manager's timers against the heartbeats that wait
   * for it. Only then may a skipped run differ from the played one, and only as a played run with
   * other timings does. A bug that resembles a rare outcome makes too many seeds differ.
   */
  @Tag("slow")
  @Test
  void skippedAndPlayedPeriodsEndAlike() throws ScenarioException {
    long firstSeed = Long.getLong("swarmsim.seed", 0);
    int seeds = Integer.getInteger("swarmsim.seeds", 12);
    var raced = new ArrayList<Long>();

    for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
      String text = randomScenario(new SplittableRandom(seed));
      Ending skipped = Ending.of(text);
      Ending played = Ending.of(text.replace(SKIP, ""));
      if (!played.facts.equals(skipped.facts)) {
        raced.add(seed);
      }
      for (int timing = 1; timing <= TIMINGS && !played.facts.equals(skipped.facts); timing++) {
        played = Ending.of(text.replace(SKIP, "- {at: 2m, shuffle: " + timing + "}\n"));
      }
      assertEquals(played.facts, skipped.facts, text);
      assertTrue(skipped.events < played.events, text);
    }

    // The mean of the binomial distribution, and two standard deviations: two seeds of twelve may
    // differ, and nine of a hundred.
    double allowed = seeds * RACE_SHARE + 2 * Math.sqrt(seeds * RACE_SHARE * (1 - RACE_SHARE));
    assertTrue(raced.size() <= Math.max(1, allowed), "these seeds need other timings: " + raced);
  }

  /** Certificates last for at most 2h, so that the faults end well before or after an expiry. */
  private static String randomScenario(RandomGenerator random) {
    var text =
        new StringBuilder(
            """
            seed: %d
            ends: 4h
            cluster: {managers: %d, workers: 2}
            network: {wire: %s}
            images: {sickly: {health: {unhealthy-after: 83m}}}
            steps:
            - {at: 10s, on: m1, docker: swarm ca --rotate --detach --cert-expiry %s}
            """
                .formatted(
                    random.nextInt(1000),
                    1 + 2 * random.nextInt(2),
                    random.nextInt(4) == 0 ? "netty" : "direct",
                    random.nextBoolean() ? "2h" : "2160h"));
    for (int i = 0; i < SERVICES.size(); i++) {
      if (random.nextBoolean()) {
        text.append(
            "- {at: %ds, on: m1, docker: 'service create -d --name s%d %s'}\n"
                .formatted(60 + i, i, SERVICES.get(i)));
      }
    }
    return text.append(SKIP)
        .append(
            "- {at: %dm, %s}\n"
                .formatted(random.nextInt(5, 20), FAULTS.get(random.nextInt(FAULTS.size()))))
        .toString();
  }

  /** What a run ends with, without ids and times, which depend on the timing of heartbeats. */
  private record Ending(String facts, long events) {
    static Ending of(String text) throws ScenarioException {
      ScenarioRun run = ScenarioRun.open(read(text), RunOptions.DEFAULT);
      while (run.step()) {
        // Events schedule their successors.
      }
      SimWorld world = SwarmCluster.of(run.stage().cluster()).world();
      StoreView store = world.objects(world.leader().orElseThrow()).orElseThrow();
      Function<String, String> host =
          id ->
              store
                  .get(ObjectKind.NODE, id)
                  .map(node -> node.getDescription().getHostname())
                  .orElse("-");
      var facts = new ArrayList<String>();
      store
          .all(ObjectKind.NODE)
          .forEach(node ->
              facts.add(
                  host.apply(node.getId())
                      + " "
                      + node.getStatus().getState()
                      + " "
                      + node.getSpec()));
      for (Service service : store.all(ObjectKind.SERVICE)) {
        facts.add(service.getSpec().toString());
        store
            .tasksOfService(service.getId())
            .forEach(task ->
                facts.add(
                    "%s.%d on %s: %s %s %s"
                        .formatted(
                            ObjectKind.SERVICE.name(service),
                            task.getSlot(),
                            host.apply(task.getNodeId()),
                            task.getDesiredState(),
                            task.getStatus().getState(),
                            task.getStatus().getErr())));
      }
      for (Machine machine : world.machines().all()) {
        facts.add(
            machine.hostname()
                + " runs "
                + world.runningTasks(machine.hostname()).size()
                + ", valid: "
                + machine.certificate().map(held -> held.isValidAt(world.nowNanos())));
      }
      RunResult result = run.end();
      assertTrue(result.held(), () -> text + result.failure().map(Failure::text).orElse(""));
      return new Ending(facts.stream().sorted().collect(Collectors.joining("\n")), result.events());
    }
  }

  @Test
  void onlyTheIsolatedNodeExpiresInNinetyDays() throws ScenarioException {
    RunResult result =
        holds(
            """
            cluster: {managers: 3, workers: 2}
            clocks: {drift: 200ppm}
            steps:
            - {at: 10s, on: m1, docker: service create -d --name web --replicas 5 --health-cmd true nginx}
            - {at: 1m, isolate: w2, for: 91d}
            - {at: 1m, skip: 92d}
            - {at: 23h, on: m1, docker: service ls, shows: 6/5}
            - {at: 25h, on: m1, docker: service ls, shows: 5/5}
            - {at: 91d1h, kill: [m1, w1], for: 1s}
            - {at: 92d, on: m1, docker: "node ls --format {{.Hostname}}={{.Status}}", shows: [m1=Ready, w1=Ready, w2=Down]}
            """);

    assertTrue(result.events() < 500_000, () -> result.events() + " events");
  }

  @Test
  void swarmWithoutQuorumIsQuietAndRecovers() throws ScenarioException {
    RunResult result =
        holds(
            """
            cluster: {managers: 3, workers: 1}
            steps:
            - {at: 1m, crash: [m1, m2], for: 10d}
            - {at: 1m, skip: 11d}
            - {at: 5d, on: m3, docker: node ls, refused: does not have a leader}
            - {at: 11d, on: m3, docker: node ls, lacks: [Down, Unreachable]}
            """);

    assertTrue(result.events() < 500_000, () -> result.events() + " events");
  }

  @Test
  void longHeartbeatPeriodStillDetectsAFailure() throws ScenarioException {
    holds(
        """
        cluster: {managers: 1, workers: 1}
        steps:
        - {at: 10s, on: m1, docker: swarm update --dispatcher-heartbeat 20m}
        - {at: 1m, skip: 3d}
        - {at: 1d, crash: w1}
        - {at: 2d, on: m1, docker: node ls, shows: Down}
        """);
  }

  @Test
  void certificateBecomesValidInSkippedTime() throws ScenarioException {
    holds(
        """
        cluster: {managers: 2}
        steps:
        - {at: 10s, clock: m2, jump: -30h}
        - {at: 1m, reset: m2}
        - {at: 1m, skip: 3d}
        - {at: 1d, on: m1, docker: node ls, refused: does not have a leader}
        - {at: 2d, on: m1, docker: node ls, lacks: [Down, Unreachable]}
        """);
  }

  @Test
  void skipStopsWhereTheRunStops() throws ScenarioException {
    ScenarioSpec scenario = read("cluster: {managers: 1}\nsteps: [{at: 1m, skip: 90d}]");

    assertEquals(
        50 * HOUR_NANOS,
        ScenarioRunner.run(scenario, RunOptions.DEFAULT.until(50 * HOUR_NANOS)).virtualNanos());
  }
}
