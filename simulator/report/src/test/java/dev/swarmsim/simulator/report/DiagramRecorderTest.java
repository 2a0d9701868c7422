package dev.swarmsim.simulator.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagramRecorderTest {
  private static final String WEB =
      "service create -d --name web --replicas 4 -p 80:80 --constraint node.role==worker nginx";

  private WorldStage stage;
  private DiagramRecorder recorder;

  private void open(long seed, boolean recorded) throws ScenarioException {
    stage =
        WorldStage.open(
            ScenarioRunner.reader()
                .read(
                    "drawn",
"""
scenario: 1
name: drawn
network: {wire: direct}
cluster: {managers: 3, workers: 2}
"""),
            RunOptions.DEFAULT.withSeed(seed),
            0);
    recorder = new DiagramRecorder(0);
    if (recorded) {
      stage.watchedBy(recorder);
    }
    docker(WEB);
    pass(20);
  }

  private void docker(String line) {
    var _ = stage.commands().type("docker", "m1", line, TimeUnit.MINUTES.toNanos(1));
  }

  private void pass(long seconds) {
    stage.runTo(stage.nowNanos() + TimeUnit.SECONDS.toNanos(seconds));
  }

  private List<Object> values(String kind) {
    return ((List<?>) ((Map<?, ?>) Json.parse(recorder.json())).get("rows"))
        .stream()
            .map(row -> (List<?>) row)
            .filter(row -> row.get(1).equals(kind))
            .<Object>map(row -> row.get(3))
            .toList();
  }

  private Object percentServed() {
    return ((Map<?, ?>) values("visits").getLast()).get("percent");
  }

  private long running() {
    return (Long) ((List<?>) values("workload").getLast()).get(2);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void visitorsAreServedWithoutAQuorum(long seed) throws ScenarioException {
    open(seed, true);
    stage.crash(List.of("m2", "m3"));
    pass(60);

    assertFalse(recorder.quorum().isReached());
    assertEquals(List.of("m1"), recorder.quorum().reach());
    assertEquals(100L, percentServed());
    assertEquals(4, running());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void visitorsFailUntilTheMeshDropsADeadWorker(long seed) throws ScenarioException {
    open(seed, true);
    stage.crash(List.of("w1"));
    pass(2);
    assertEquals(50L, percentServed());
    assertEquals(List.of(4L, 4L, 2L), values("workload").getLast());
    pass(6);
    assertEquals(100L, percentServed());
    stage.crash(List.of("w2"));
    pass(6);
    assertEquals(0L, percentServed());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void visitorsMoveNeitherTraceNorRoundRobin(long seed) throws ScenarioException {
    assertEquals(requestsAndHash(seed, false), requestsAndHash(seed, true));
  }

  private List<Object> requestsAndHash(long seed, boolean recorded) throws ScenarioException {
    open(seed, recorded);
    var seen = new ArrayList<Object>();
    stage.crash(List.of("w1"));
    for (int second = 0; second < 40; second++) {
      seen.add(stage.cluster().containers().request("m2", "tcp", 80).text());
      pass(1);
    }
    seen.add(stage.traceHash());
    return seen;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void logEntriesAreNamedAfterWhatTheyChange(long seed) throws ScenarioException {
    open(seed, true);
    for (String line :
        List.of(
            "service scale -d web=10",
            "service update -d --image nginx:1.28 --env-add KEY=secret web",
            "node update --availability drain w1")) {
      docker(line);
      pass(1);
    }

    List<String> major =
        values("entry").stream()
            .map(entry -> (List<?>) entry)
            .filter(entry -> entry.get(3).equals(true))
            .map(entry -> (String) entry.get(2))
            .toList();
    assertEquals(
        List.of("create web", "scale web=10", "web to nginx:1.28", "drain w1"),
        major.subList(major.size() - 4, major.size()));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aLeaderWithoutAQuorumIsStaleUntilItStepsDown(long seed) throws ScenarioException {
    open(seed, true);
    stage.crash(List.of("m2", "m3"));
    pass(1);
    assertEquals(List.of("m1"), recorder.quorum().stale());
    assertEquals("", recorder.quorum().leaderName());
    pass(30);
    assertEquals(List.of(), recorder.quorum().stale());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void theVotersAreRememberedWhenAllAreDown(long seed) throws ScenarioException {
    open(seed, true);
    stage.crash(List.of("m1", "m2", "m3"));

    assertEquals(List.of("m1", "m2", "m3"), recorder.quorum().voters());
    assertEquals(List.of(), recorder.quorum().up());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void whatIsDrawnAgreesWithTheFactsOfConditions(long seed) throws ScenarioException {
    open(seed, true);
    var random = new Random(seed);
    var down = new TreeSet<String>();
    for (int round = 0; round < 30; round++) {
      String node = stage.names().get(random.nextInt(stage.names().size()));
      if (down.add(node)) {
        stage.crash(List.of(node));
      } else {
        down.remove(node);
        stage.restart(List.of(node));
      }
      pass(1 + random.nextInt(25));
      recorder.poll();
      assertEquals(stage.facts().running(Optional.of("web"), Optional.empty()), running());
      assertEquals(stage.facts().writable(), recorder.quorum().leader().isPresent());
    }
  }
}
