package dev.swarmsim.simulator.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * An {@link Observer} receives the same events as in 078c7a8. The expected values are those that
 * this class computes with the classes of that release.
 */
class ObserverTest {
  private static final long SEED = 7;
  private static final long SECOND = 1_000_000_000L;
  private static final String SWARM =
      """
      scenario: 1
      name: observed
      cluster: {managers: 3, workers: 1}
      files:
        stack.yml: "{version: '3.8', services: {web: {image: nginx, deploy: {replicas: 2}}}}"
      workload: {from: 5s, to: 20s, clients: 2, ops: [put, get], keys: 1, rate: 1/s}
      steps:
        - {at: 5s, on: m1, docker: stack deploy -c stack.yml shop}
        - {at: 15s, crash: leader, for: 20s, id: down}
        - {at: 40s, isolate: w1, for: 5s, id: cut}
        - {at: 50s, on: m2, docker: service ps nothing, refused: no such service}
      ends: 60s
      """;
  private static final String KUBERNETES =
      """
      scenario: 1
      name: observed
      cluster: {orchestrator: kubernetes, managers: 3, workers: 1}
      files:
        map.yaml: "# YAML\\n{apiVersion: v1, kind: ConfigMap, metadata: {name: one}}"
      steps:
        - {at: 5s, on: cp2, kubectl: create -f map.yaml}
        - {at: 15s, crash: cp2, for: 5s, id: down}
      ends: 30s
      """;

  private final ObservedEvents events = new ObservedEvents();
  private final RunOptions options = RunOptions.DEFAULT.withSeed(SEED).watchedBy(events);

  private static Scenario read(String text) throws ScenarioException {
    return ScenarioRunner.reader().read("observed.yaml", text);
  }

  @Test
  void runOfASwarmSendsTheReleasedEvents() throws ScenarioException {
    assertTrue(ScenarioRunner.run(read(SWARM), options.but().countingMarks().build()).held());

    assertEquals(
        """
        attached 1 d02a1600
        clientEnded 8 377c5c81
        committed 38 e6da10dc
        controlled 23 b5a1a509
        delivered 562 f5f053e9
        dockerEnded 2 12eb76aa
        faultBegan 4 3e58eb75
        faultEnded 2 436d1aa0
        fileRead 1 e8353c5d
        logged 36 b6759e82
        recorded 1250 84758944
        started 4 010663b1
        stepped 625 45687c9d
        worldChanged 9 1827e9cd
        all 2565 485f88db
        """,
        events.summary());
  }

  @Test
  @SuppressWarnings("deprecation") // Only the released world accepts an observer.
  void observerThatIsAddedToTheWorldOfAnOpenRunReceivesTheReleasedEvents()
      throws ScenarioException {
    ScenarioRunner runner = ScenarioRunner.open(read(SWARM), RunOptions.DEFAULT.withSeed(SEED));
    while (runner.nextNanos().orElseThrow() < 10 * SECOND) {
      runner.step();
    }
    runner.world().watchedBy(events);
    while (runner.step()) {
      // Events schedule their successors.
    }
    assertTrue(runner.end().held());

    assertEquals(
        """
        attached 1 d02a1600
        clientEnded 5 775772f8
        committed 17 1adbc7c1
        controlled 15 d057822b
        delivered 347 856f4624
        dockerEnded 1 803e4e4a
        faultBegan 3 edd6783a
        faultEnded 2 436d1aa0
        logged 21 f1f8b7da
        recorded 732 34d887f8
        started 1 a9df2602
        stepped 355 1a26693f
        worldChanged 5 25f0cd78
        all 1505 49f5b4b9
        """,
        events.summary());
  }

  @Test
  void stageOfASwarmSendsTheReleasedEvents() throws ScenarioException {
    Scenario scenario = read(SWARM);
    WorldStage stage = WorldStage.open(scenario, options);
    stage.schedule(scenario.steps());
    stage.runTo(60 * SECOND);
    stage.docker("m1", "node ls", 30 * SECOND);

    // The stage of 078c7a8 did not report the files that a step reads, although a run did.
    assertEquals(
        List.of("fileRead [stack.yml, %s]".formatted(scenario.files().inline().get("stack.yml"))),
        events.remove("fileRead"));
    assertEquals(
        """
        attached 1 d02a1600
        committed 36 18b55c08
        controlled 21 18f29908
        delivered 542 cbe32259
        dockerEnded 2 12eb76aa
        faultBegan 4 3e58eb75
        faultEnded 2 436d1aa0
        logged 36 b29400ca
        recorded 1196 77c12347
        started 4 010663b1
        stepped 601 a5b7bef4
        worldChanged 8 3c92630b
        all 2453 1b74e60e
        """,
        events.summary());
  }

  @Test
  void observerThatOnlyRecordsReceivesNothingElse() throws ScenarioException {
    var calls = new TreeSet<String>();
    var observer =
        new Observer() {
          @Override
          public boolean onlyRecords() {
            return true;
          }

          @Override
          public void recorded(
              long number, long timeNanos, String node, String what, long detail, long hash) {
            calls.add("recorded");
          }

          @Override
          public void attached(StageLook look) {
            calls.add("attached");
          }

          @Override
          public void committed(StoreCommit commit) {
            calls.add("committed");
          }

          @Override
          public void logged(RunLogLine line) {
            calls.add("logged");
          }
        };

    ScenarioRunner.run(read(SWARM), RunOptions.DEFAULT.withSeed(SEED).watchedBy(observer));

    assertEquals(Set.of("recorded"), calls);
  }

  /** Times and numbers of events are left out: they follow what is simulated of Kubernetes. */
  @Test
  void runOfKubernetesCallsTheReleasedCallbacks() throws ScenarioException {
    assertTrue(ScenarioRunner.run(read(KUBERNETES), options).held());

    assertEquals(
        "[delivered, dockerEnded, faultBegan, faultEnded, fileRead, logged, recorded, started,"
            + " stepped, worldChanged]",
        events.callbacks().toString());
    assertEquals(
        List.of("faultBegan [15000000000, down, crash cp2, Optional[5000000000]]"),
        events.of("faultBegan").subList(1, 2));
    assertTrue(
        events.of("dockerEnded").getFirst().endsWith("cp2, kubectl create -f map.yaml, 0]"),
        events.of("dockerEnded")::toString);
  }
}
