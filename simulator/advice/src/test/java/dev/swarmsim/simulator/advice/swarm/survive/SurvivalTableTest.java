package dev.swarmsim.simulator.advice.swarm.survive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.survive.LossRun;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.advice.survive.SurvivalAdvice;
import dev.swarmsim.simulator.advice.survive.SurvivalTable;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SurvivalTableTest {
  @ParameterizedTest
  @ValueSource(longs = 0)
  void computedRowsEqualFullRunsForOneSwarm(long seed) {
    computedRowsEqualFullRuns(seed);
  }

  @ParameterizedTest
  @MethodSource("dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms#seeds")
  @Tag("slow")
  void computedRowsEqualFullRuns(long seed) {
    var random = new SplittableRandom(seed);
    Rehearsal swarm =
        TestSwarms.imported(
            TestSwarms.live(
                random, Map.of("first.yml", stack(random)), "node ls", new SwarmObserver() {}));

    SurvivalTable<Node> table =
        SurvivalTable.of(
            new SwarmLosses(swarm), Losses.all(swarm.state(), List.of(1, 2), List.of("zone")), 12);

    for (SurvivalTable.Case<Node> row : table.verified()) {
      LossRun run = row.run().orElseThrow();

      assertEquals(run.outcome().quorum(), run.expected().quorum(), row.loss().name());
      // The model does not know which manager a healthy node is connected to.
      if (run.bystanders().isEmpty()) {
        assertEquals(run.outcome().harm(), run.expected().harm(), row.loss().name());
      }
    }
  }

  private static String stack(RandomGenerator random) {
    var stack = new StringBuilder("services:\n");
    for (int i = 0; i < 6; i++) {
      boolean global = random.nextInt(6) == 0;
      stack.append(
          """
            app%s:
              image: app
              ports: [%s]
              deploy:
                %s
                resources: {reservations: {memory: %s}}
                placement: {%s}
                restart_policy: {%s}
          """
              .formatted(
                  i,
                  random.nextInt(6) == 0 ? "{target: 80, published: 80, mode: host}" : "",
                  global ? "mode: global" : "replicas: " + random.nextInt(1, 6),
                  TestSwarms.pick(random, "64m", "1g", "2g", "3g"),
                  TestSwarms.pick(
                      random,
                      "",
                      "constraints: [node.role==worker]",
                      "constraints: [node.labels.zone==b]",
                      "preferences: [{spread: node.labels.zone}]",
                      global ? "" : "max_replicas_per_node: 1"),
                  TestSwarms.pick(
                      random,
                      "",
                      "",
                      "",
                      "condition: none",
                      "max_attempts: 1",
                      "delay: 1s",
                      "delay: 1m")));
    }
    return stack.toString();
  }

  @Test
  void weakPointsNameTheirCause() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: {count: 3, zones: [a, b]}, workers: 2",
            "node update --label-add disk=ssd w2",
            "service create -d --name db --constraint node.labels.disk==ssd postgres");

    SurvivalTable<Node> table =
        SurvivalTable.of(
            new SwarmLosses(swarm), Losses.all(swarm.state(), List.of(1), List.of("zone")), 0);

    assertEquals(
        List.of(
            "db can run on w2 alone: node.labels.disk==ssd",
            "losing zone=a leaves 1 of 3 managers, which is no quorum"),
        SurvivalAdvice.of(table, true).data().get("weakPoints"));
  }

  @Test
  void managerThatIsAlreadyDownCounts() {
    Rehearsal swarm = TestSwarms.after("managers: 3", "node ls");
    swarm.inject(new NodeFault.Crash(new Target.Node("m3")));
    swarm.settle();

    assertEquals(
        List.of("m1", "m2"),
        SurvivalTable.of(
                new SwarmLosses(swarm), Losses.all(swarm.state(), List.of(1), List.of()), 0)
            .harmful()
            .stream()
            .map(row -> row.loss().name())
            .toList());
  }

  @Test
  void fullRunCorrectsWhatTheSchedulerCannotKnow() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1, workers: 1, nodes: {w1: {host-paths: [/only]}}",
            "node update --availability pause m1",
            "service create -d --name web --mount type=bind,src=/only,dst=/d nginx",
            "node update --availability active m1");

    SurvivalTable.Case<Node> row =
        SurvivalTable.of(
                new SwarmLosses(swarm), List.of(Losses.named(swarm.state(), List.of("w1"))), 1)
            .cases()
            .getFirst();

    assertFalse(row.run().orElseThrow().agrees());
    assertTrue(
        row.outcome().shortages().getFirst().reason().contains("bind source path does not exist"));
  }

  @Test
  @Tag("slow")
  void tooManyCombinationsAreRejected() {
    SwarmState state = TestSwarms.after("managers: 1, workers: 29", "node ls").state();

    assertThrows(RehearsalException.class, () -> Losses.all(state, List.of(15), List.of()));
    assertEquals(30, Losses.all(state, List.of(29), List.of()).size());
  }
}
