package dev.swarmsim.simulator.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On random scenarios, each figure of a comparison equals what conditions measure on that side, and
 * agrees with real requests. So do the visitors of the page.
 */
class ComparedFiguresTest {
  private static final long SECOND = MeasuredSide.SECOND;

  /** The meter may read each change of the replicas late, here by less than a millisecond. */
  private static final double SECONDS_TOLERANCE = 0.1;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void figuresEqualConditionsAndRealRequests(int seed) throws ScenarioException {
    assertEquals(List.of(), differences(seed), () -> scenario(seed));
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void soTheyDoForManyScenarios(int part) throws ScenarioException {
    int count = 40;
    int first = Integer.getInteger("swarmsim.seed", 1000) + part * count;
    var wrong = new ArrayList<String>();
    for (int seed = first; seed < first + count; seed++) {
      List<String> differences = differences(seed);
      if (!differences.isEmpty()) {
        wrong.add(seed + ": " + differences);
      }
    }
    assertTrue(
        wrong.isEmpty(),
        () -> "%d of %d are wrong:\n%s".formatted(wrong.size(), count, String.join("\n", wrong)));
  }

  private static List<String> differences(int seed) throws ScenarioException {
    ScenarioSpec scenario = ScenarioRunner.reader().read("test", scenario(seed));
    var recorder = new DiagramRecorder(0);
    SwarmInput input = SwarmInput.ofRun(scenario, recorder);
    var swarm = new MeasuredSide(scenario, recorder, 39 * SECOND);
    long endNanos =
        ScenarioRunner.run(
                scenario, RunOptions.DEFAULT.watchedBy(recorder).watchedBy(input).watchedBy(swarm))
            .virtualNanos();
    var twin = new Twin(input);
    var kubernetes = new MeasuredSide(scenario, twin.recorder(), 39 * SECOND);
    twin.stage().watchedBy(kubernetes);
    KubernetesComparison comparison = twin.finish(endNanos, () -> false);

    var found = new ArrayList<String>();
    differences(comparison.swarm(), swarm, endNanos, endNanos)
        .forEach(text -> found.add("Swarm: " + text));
    differences(comparison.kubernetes(), kubernetes, endNanos, twin.nowNanos())
        .forEach(text -> found.add("Kubernetes: " + text));
    return found;
  }

  /**
   * @param lastNanos how far this side has run. An outage that has ended by then counts whole
   */
  private static List<String> differences(
      Outages said, MeasuredSide truth, long endNanos, long lastNanos) {
    record Column(
        String name, Outages.Figure figure, long unit, MeasuredSide.Levels levels, double slack) {}
    var found = new ArrayList<>(truth.wrongPages);
    for (Column column :
        List.of(
            new Column("writes", said.withoutWrites(), SECOND, truth.withoutWrites, 1e-6),
            new Column(
                "replicas",
                said.shortOfReplicas(),
                SECOND,
                truth.shortOfReplicas,
                SECONDS_TOLERANCE),
            new Column(
                "requests",
                said.failedRequests().orElseThrow(),
                1,
                truth.failedRequests,
                truth.requestTolerance()))) {
      boolean open = column.figure.open();
      double expected = column.levels.secondsUntil(open ? endNanos : lastNanos);
      double amount = column.figure.amount() / (double) column.unit;
      // The last requests are up to a second old, so they cannot tell whether an outage is over.
      boolean wrongFlag = column.unit == SECOND && open != column.levels.at(lastNanos) > 0;
      if (Math.abs(amount - expected) > column.slack || wrongFlag) {
        found.add(
            "%s %.2f%s, measured %.2f"
                .formatted(column.name, amount, open ? " and counting" : "", expected));
      }
    }
    return found;
  }

  private static String scenario(int seed) {
    // The first draws of a java.util.Random are alike for neighbouring seeds.
    var random = new Random(seed * 0x9E3779B97F4A7C15L);
    int workers = random.nextInt(2, 5);
    String health = one(random, "", "--health-cmd \"curl -f localhost\" --health-interval 5s");
    String order = one(random, "", "", "--update-order start-first");
    String failure = one(random, "", "--update-failure-action rollback");
    var steps = new StringBuilder();
    int seconds = 40;
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      steps.append(
          "  - {at: %dms, %s}\n"
              .formatted(seconds * 1000 + random.nextInt(1000), step(random, workers)));
      seconds += random.nextInt(3, 50);
    }
    return """
    scenario: 1
    name: figures
    seed: %d
    cluster: {managers: %s, workers: %d}
    images:
      "shop:sick": {health: {fails: 1}}
      "shop:gone": {missing: true}
      "shop:exits": {exits: {after: 8s, code: 1}}
    steps:
      - {at: 15s, docker: service create -d --name web --replicas %d -p %d:80 %s %s %s shop:1}
      - {at: 15s, docker: service create -d --name db --constraint node.role==worker redis}
    %sends: %ds
    """
        .formatted(
            seed,
            one(random, "1", "3"),
            workers,
            random.nextInt(1, 5),
            MeasuredSide.PORT,
            health,
            order,
            failure,
            steps,
            seconds + 70);
  }

  private static String step(Random random, int workers) {
    String worker = "w" + random.nextInt(1, workers + 1);
    String lasts = one(random, "", ", for: %ds".formatted(random.nextInt(2, 70)));
    String command = "may-fail: true, on: m1, docker: ";
    return switch (random.nextInt(10)) {
      case 0, 1 -> "hang: " + one(random, "web", "web.1") + lasts;
      case 2, 3 ->
          command
              + "service update -d web --image shop:"
              + one(random, "sick", "gone", "exits", "2");
      case 4, 5 -> command + "node update --availability drain " + worker;
      case 6, 7 -> "crash: " + one(random, worker, worker, "leader") + lasts;
      case 8 -> "isolate: " + one(random, worker, "leader") + lasts;
      default ->
          one(random, "die: web.1", command + "service scale -d web=" + random.nextInt(1, 5));
    };
  }

  private static String one(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
