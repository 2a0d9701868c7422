package dev.swarmsim.server.saved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares random sessions with the runs of their scenarios, without the saver's own comparison.
 */
@Tag("slow")
class RandomSessionsTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 1);
  private static final int SESSIONS = Integer.getInteger("swarmsim.sessions", 100);

  /** A state is read after each burst of messages. */
  private static final long SETTLED_NANOS = 10_000_000;

  private static final List<String> FAULTS =
      List.of(
          "{crash: NODE}",
          "{crash: leader}",
          "{crash: majority, for: TIME}",
          "{crash: one-follower}",
          "{restart: all}",
          "{restart: all}",
          "{restart: NODE}",
          "{kill: NODE, for: TIME}",
          "{pause: leader, for: TIME}",
          "{isolate: NODE}",
          "{isolate: leader, for: TIME}",
          "{partition: [[m1, w1], [m2, m3, w2]]}",
          "{heal: all}",
          "{stall: managers, for: TIME}",
          "{swizzle: managers, for: TIME}",
          "{delay: NODE, by: 200ms, for: TIME}",
          "{shutdown: NODE, for: TIME}",
          "{die: web.1}");
  private static final List<String> DOCKER =
      List.of(
          "docker service create --name web --replicas COUNT nginx",
          "docker service create -d --name agent --mode global nginx",
          "docker service scale -d web=COUNT",
          "docker service update --image nginx:COUNT web",
          "docker service update -d --force web",
          "docker node update --availability drain w1",
          "docker node update --availability active w1",
          "docker node promote w2",
          "docker service rm agent",
          "docker node ls",
          "docker servce ls");
  private static final List<String> KUBECTL =
      List.of(
          "kubectl create deployment web --image nginx --replicas COUNT",
          "kubectl run single --image nginx",
          "kubectl scale deployment web --replicas COUNT",
          "kubectl set image deployment/web nginx=nginx:COUNT",
          "kubectl rollout restart deployment/web",
          "kubectl drain w1 --force",
          "kubectl uncordon w1",
          "kubectl delete pod -l app=web",
          "kubectl get pods",
          "kubectl gett pods");

  /** The leaders of a stage, and the times since its boot at which writes stopped and resumed. */
  private static final class Outcome {
    private final List<String> leaders = new ArrayList<>();
    private final List<Long> changesNanos = new ArrayList<>();

    Outcome(WorldStage stage, long bootNanos, long fromNanos) {
      stage.afterEachEvent(() -> {
        if (stage.nowNanos() - bootNanos > fromNanos
            && stage.nextNanos() - stage.nowNanos() > SETTLED_NANOS) {
          sample(stage.facts(), stage.nowNanos() - bootNanos);
        }
      });
    }

    private void sample(Facts facts, long nowNanos) {
      facts
          .leader()
          .filter(leader -> leaders.isEmpty() || !leaders.getLast().equals(leader))
          .ifPresent(leaders::add);
      // Two changes at one time cancel each other.
      if (facts.writable() != (changesNanos.size() % 2 == 0)
          && !changesNanos.remove(Long.valueOf(nowNanos))) {
        changesNanos.add(nowNanos);
      }
    }
  }

  static LongStream seeds() {
    return LongStream.range(SEED, SEED + SESSIONS);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void savedSwarmRepeatsItsSession(long seed) throws ScenarioException {
    compare(TypedSession.SWARM, DOCKER, seed);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void savedKubernetesRepeatsItsSession(long seed) throws ScenarioException {
    compare(TypedSession.KUBERNETES, KUBECTL, seed);
  }

  private static void compare(String cluster, List<String> commands, long seed)
      throws ScenarioException {
    var session = new TypedSession(cluster, seed);
    WorldStage served = session.world.cluster();
    long bootNanos = served.beganNanos() - served.cluster().bootLeadNanos();
    long fromNanos = served.nowNanos() - bootNanos;
    var seen = new Outcome(served, bootNanos, fromNanos);
    typeAtRandom(session, commands, new SplittableRandom(seed));

    SavedScenario saved = session.save(false);
    String text = saved.text();
    ScenarioSpec scenario = TypedSession.PARSER.read("saved.yaml", text);
    long endNanos = served.nowNanos() - bootNanos;
    ScenarioRun run =
        ScenarioRun.open(
            scenario.but().endsNanos(Math.max(endNanos, scenario.endsNanos())).build(),
            RunOptions.DEFAULT);
    var played = new Outcome(run.stage(), 0, fromNanos);
    while (run.nextNanos().orElse(Long.MAX_VALUE) <= endNanos) {
      run.step();
    }

    assertFalse(text.contains("differs:"), text);
    assertEquals(seen.leaders, played.leaders, text);
    assertEquals(seen.changesNanos.size(), played.changesNanos.size(), text);
    for (int i = 0; i < seen.changesNanos.size(); i++) {
      // The file rounds its times to at most a second.
      assertTrue(
          Math.abs(seen.changesNanos.get(i) - played.changesNanos.get(i)) <= TypedSession.SECOND,
          text);
    }
    assertEquals(placement(served), placement(run.stage()), text);
    assertTrue(ScenarioRunner.run(scenario, RunOptions.DEFAULT).held(), text);
  }

  private static void typeAtRandom(
      TypedSession session, List<String> commands, SplittableRandom random) {
    WorldStage served = session.world.cluster();
    served.runFor(random.nextLong(3, 9) * TypedSession.SECOND);
    int count = random.nextInt(3, 13);
    for (int i = 0; i < count; i++) {
      List<String> lines = random.nextBoolean() ? commands : FAULTS;
      String line =
          (i == 0 ? commands.getFirst() : lines.get(random.nextInt(lines.size())))
              .replace("NODE", served.names().get(random.nextInt(served.names().size())))
              .replace("TIME", random.nextInt(2, 70) + "s")
              .replace("COUNT", Integer.toString(random.nextInt(1, 7)));
      // On a paused page, no time passes between two actions.
      session.type(line, random.nextInt(6) == 0 ? 0 : random.nextLong(40 * TypedSession.SECOND));
    }
    // The file may round its end up to a second, so the session ends at a whole one.
    served.runFor(
        3 * TypedSession.SECOND - (served.nowNanos() - served.beganNanos()) % TypedSession.SECOND);
  }

  private static List<String> placement(WorldStage stage) {
    var counts = new ArrayList<String>();
    for (String node : stage.names()) {
      for (String workload : List.of("web", "agent", "single")) {
        counts.add(
            workload
                + " on "
                + node
                + ": "
                + stage.facts().running(Optional.of(workload), Optional.of(node)));
      }
    }
    return counts;
  }
}
