package dev.swarmsim.simulator.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The numbers and hashes of the events that an {@link Observer} receives. */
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

  private static ScenarioSpec read(String text) throws ScenarioException {
    return ScenarioRunner.reader().read("observed.yaml", text);
  }

  @Test
  void runOfASwarmSendsItsEvents() throws ScenarioException {
    assertTrue(ScenarioRunner.run(read(SWARM), options.countingMarks()).held());

    assertEquals(
        """
        attached 1 d02a1600
        clientEnded 8 377c5c81
        commandEnded 2 48c58c12
        committed 38 3f0e1733
        delivered 562 f5f053e9
        faultBegan 4 3e58eb75
        faultEnded 2 436d1aa0
        fileRead 1 e8353c5d
        logged 36 b6759e82
        recorded 1250 90a7ef2f
        started 4 010663b1
        stepped 625 45687c9d
        worldChanged 9 1827e9cd
        all 2542 5de5890b
        """,
        events.summary());
  }

  @Test
  void observerOfAnOpenRunReceivesTheLaterEvents() throws ScenarioException {
    ScenarioRun runner = ScenarioRun.open(read(SWARM), RunOptions.DEFAULT.withSeed(SEED));
    while (runner.nextNanos().orElseThrow() < 10 * SECOND) {
      runner.step();
    }
    runner.stage().watchedBy(events);
    while (runner.step()) {
      // Events schedule their successors.
    }
    assertTrue(runner.end().held());

    assertEquals(
        """
        attached 1 d02a1600
        clientEnded 5 775772f8
        commandEnded 1 17fa00d5
        committed 17 003ff2dc
        delivered 347 856f4624
        faultBegan 3 edd6783a
        faultEnded 2 436d1aa0
        logged 21 f1f8b7da
        recorded 732 410aede3
        started 1 a9df2602
        stepped 355 1a26693f
        worldChanged 5 25f0cd78
        all 1490 23057312
        """,
        events.summary());
  }

  @Test
  void stageOfASwarmSendsItsEvents() throws ScenarioException {
    ScenarioSpec scenario = read(SWARM);
    WorldStage stage = WorldStage.open(scenario, options, 0);
    stage.schedule(scenario.steps());
    stage.runTo(60 * SECOND);
    stage.docker("m1", "node ls", 30 * SECOND);

    assertEquals(
        List.of("fileRead [stack.yml, %s]".formatted(scenario.files().inline().get("stack.yml"))),
        events.remove("fileRead"));
    assertEquals(
        """
        attached 1 d02a1600
        commandEnded 2 48c58c12
        committed 36 c6b44a3f
        delivered 542 cbe32259
        faultBegan 4 3e58eb75
        faultEnded 2 436d1aa0
        logged 36 b29400ca
        recorded 1196 77c12347
        started 4 010663b1
        stepped 601 a5b7bef4
        worldChanged 8 3c92630b
        all 2432 697d8104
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
          public void attached(SimCluster cluster) {
            calls.add("attached");
          }

          @Override
          public void committed(long timeNanos, String node, long index) {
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
  void runOfKubernetesCallsTheSameCallbacks() throws ScenarioException {
    assertTrue(ScenarioRunner.run(read(KUBERNETES), options).held());

    assertEquals(
        "[attached, commandEnded, delivered, faultBegan, faultEnded, fileRead, logged, recorded,"
            + " started, stepped, worldChanged]",
        events.callbacks().toString());
    assertEquals(
        List.of("faultBegan [15000000000, down, crash cp2, Optional[5000000000]]"),
        events.of("faultBegan").subList(1, 2));
    assertTrue(
        events.of("commandEnded").getFirst().endsWith("cp2, kubectl create -f map.yaml, 0]"),
        events.of("commandEnded")::toString);
  }
}
