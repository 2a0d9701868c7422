package dev.swarmsim.simulator.advice.swarm.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.maintenance.RebootOrder;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaintenanceTest {
  private static final long DOWN_NANOS = TestSwarms.MINUTE_NANOS;
  private static final String CREATE = "service create -d --name ";

  @ParameterizedTest
  @CsvSource({
    "1, DEMOTE, BAD",
    "1, REBOOT, BAD",
    "2, REBOOT, BAD",
    "3, REBOOT, GOOD",
    "3, DEMOTE, WARNING",
    "4, REMOVE, GOOD",
    "1, DRAIN, GOOD"
  })
  void managerCountDecidesWhatIsSafe(int managers, NodeSafety.Operation operation, Tone tone) {
    Rehearsal swarm =
        TestSwarms.after("workers: 2, managers: " + managers, CREATE + "web --replicas 6 nginx");

    Advice advice = safe(swarm, "m1", List.of(operation), DOWN_NANOS);

    assertEquals(tone, advice.tone(), advice.data().toString());
  }

  @Test
  void rareHarmOfALeadersRebootIsCounted() {
    Rehearsal swarm =
        TestSwarms.after("managers: 3, workers: 9", CREATE + "agent --mode global nginx");

    Advice advice =
        NodeSafety.of(
            new SwarmUpkeep(),
            swarm,
            "m1",
            List.of(NodeSafety.Operation.REBOOT),
            DOWN_NANOS,
            OptionalInt.of(20));

    assertTrue(
        advice.verdict().matches("reboot: caution in \\d+ of 20 runs, safe in \\d+\\."),
        advice.verdict());
    assertTrue(advice.data().toString().contains("find the new leader too late"));
  }

  @Test
  void rebootWaitsForContainersThatStopSlowly() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1, workers: 1",
            CREATE + "db --constraint node.role==worker --stop-grace-period 5m alpine sleep 1d");

    Advice advice = safe(swarm, "w1", List.of(NodeSafety.Operation.REBOOT), DOWN_NANOS);

    assertTrue(advice.data().toString().contains("runningAfter=1"), advice.data().toString());
  }

  @Test
  void drainWarnsOfDataThatStaysBehind() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1, workers: 1",
            CREATE + "db --replicas 2 --mount src=data,dst=/data postgres");

    Advice advice = safe(swarm, "w1", List.of(NodeSafety.Operation.DRAIN), DOWN_NANOS);

    assertTrue(
        advice
            .blocks()
            .contains(
                new Block.Paragraph(
                    Tone.BAD, "db moves away from its data: the volume data stays on w1")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node ls", "swarm update --autolock"})
  @Tag("slow")
  void rebootOrderKeepsASingleReplicaRunning(String setup) {
    Rehearsal swarm = TestSwarms.after("managers: 3, workers: 2", CREATE + "web nginx", setup);

    // One run, which is the one checked below. In about one of 20, a worker finds the new leader
    // too late whatever the steps are, so the worst of ten runs would often have a gap.
    Advice advice = RebootOrder.of(new SwarmUpkeep(), swarm, DOWN_NANOS, OptionalInt.of(1));

    Expectations noGap =
        TestSwarms.read(
                """
                scenario: 1
                name: no-gap
                cluster: {managers: 3}
                ends: 1h
                steps: [{at: 1s, on: m1, docker: service create --name web nginx}]
                expect: {always: [{that: "running(web) >= 1 and up(managers) >= 2", from: 10s, to: 59m}]}
                """)
            .expect();
    ScenarioSpec run = advice.run().orElseThrow();
    assertEquals(
        Optional.empty(),
        ScenarioRunner.run(
                run.but().expect(noGap).endsNanos(60 * DOWN_NANOS).build(), RunOptions.DEFAULT)
            .failure());
    assertEquals(
        5,
        run.steps().stream().filter(step -> step.action() instanceof NodeFault.Shutdown).count());
    assertEquals(Tone.WARNING, advice.tone());
    assertEquals(1, swarm.state().desired(swarm.state().services().getFirst()));
  }

  @Test
  void rebootOrderKeepsAServiceWithItsVolume() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 3, workers: 1", CREATE + "db --mount src=data,dst=/data postgres");

    assertEquals(
        Tone.BAD, RebootOrder.of(new SwarmUpkeep(), swarm, DOWN_NANOS, OptionalInt.empty()).tone());

    SwarmState after = swarm.state();
    assertEquals(
        1, after.store().all(ObjectKind.TASK).stream().map(Task::getNodeId).distinct().count());
    assertEquals(
        List.of(),
        after.services().getFirst().getSpec().getTask().getPlacement().getConstraintsList());
  }

  @Test
  void rebalancingFillsAReturnedNodeOnce() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1, workers: 2",
            "node update --availability drain w2",
            CREATE + "web --replicas 6 nginx",
            CREATE + "db --replicas 3 --mount src=data,dst=/data postgres",
            "node update --availability active w2");

    Advice advice = Rebalancing.of(swarm, false);

    assertTrue(
        advice
            .blocks()
            .contains(
                new Block.Commands(
                    List.of(new Block.Command("docker service update --force web", "")))));
    assertEquals(
        Map.of("db", "its local volume would not move with it"), advice.data().get("leftAlone"));
    Rehearsal later = Rehearsal.open(advice.run().orElseThrow());
    assertEquals(2, later.state().usage(later.state().node("w2")).activeTasks());
    assertEquals(Tone.GOOD, Rebalancing.of(later, false).tone());
  }

  @Test
  void rebalancingOmitsAnUpdateThatWouldHang() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1, workers: 1, nodes: {m1: {host-paths: [/only]}}",
            "node update --availability drain w1",
            CREATE + "web --replicas 4 --mount type=bind,src=/only,dst=/d nginx",
            "node update --availability active w1");

    Advice advice = Rebalancing.of(swarm, false);

    assertEquals(List.of(), advice.data().get("updates"));
    assertTrue(advice.data().get("leftAlone").toString().contains("would not complete"));
  }

  private static Advice safe(
      Rehearsal swarm, String node, List<NodeSafety.Operation> operations, long downNanos) {
    return NodeSafety.of(
        new SwarmUpkeep(), swarm.fresh(), node, operations, downNanos, OptionalInt.empty());
  }
}
