package dev.swarmsim.simulator.advice.swarm.harm;

import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.brief;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.copy;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.plan;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.swarm;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.swarm.maintenance.SwarmUpkeep;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.advice.swarm.survive.LossModel;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps the next task of a service from running, although the scheduler has a node for it. */
class NextTaskTest {
  private static final SwarmCapture ON_W1 =
      swarm(
          "service create -d --name s --constraint node.hostname==w1 --mount"
              + " type=bind,src=/site,dst=/site,ro own:1",
          "service update -d --constraint-rm node.hostname==w1 s");

  /**
   * Adds an earlier task on each of m1 and w2: one that "ran", lacked its "image" or "path", or
   * "none".
   */
  private static SwarmCapture withHistory(String onM1, String onW2) {
    StoreSnapshot.Builder objects = ON_W1.objects().toBuilder();
    for (Node node : ON_W1.objects().getNodesList()) {
      String event =
          Map.of("m1", onM1, "w2", onW2).getOrDefault(node.getDescription().getHostname(), "none");
      Task.Builder task =
          objects.getTasks(0).toBuilder()
              .setId(node.getId())
              .setNodeId(node.getId())
              .setDesiredState(TaskState.SHUTDOWN);
      task.getMetaBuilder().setCreatedAt(1);
      if (event.equals("ran")) {
        task.getStatusBuilder().setState(TaskState.SHUTDOWN);
      } else {
        task.getStatusBuilder()
            .clearContainerId()
            .setState(TaskState.REJECTED)
            .setErr(
                event.equals("image")
                    ? "No such image: own:1"
                    : "invalid mount config for type \"bind\": bind source path does not exist:"
                        + " /site");
      }
      if (!event.equals("none")) {
        objects.addTasks(task);
      }
    }
    return ON_W1.with(objects.build(), List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "none, none, ''",
    "image, image, replicas s",
    "path, image, replicas s",
    "image, ran, ''",
    "ran, path, ''",
    "path, none, replicas s?",
    "none, image, replicas s?"
  })
  void savedTasksCountForEachNodeInRunAndModel(String onM1, String onW2, String harms) {
    Rehearsal copy = copy(withHistory(onM1, onW2), "");
    SwarmState state = copy.state();

    assertEquals(
        harms, brief(new LossModel(state).outcomes(List.of(state.node("w1"))).getFirst().harms()));
    assertEquals(harms, brief(plan(copy, "node update --availability drain w1").harms()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret", "config"})
  void rollbackFailsWithoutItsPayload(String kind) {
    SwarmCapture swarm =
        swarm(
            kind + " create old - <<< x",
            "service create -d --name s --" + kind + " old app",
            "service update -d --" + kind + "-rm old s",
            kind + " rm old");
    Harm harm = plan(copy(swarm, ""), "service rollback s").harms().getFirst();

    assertTrue(
        harm.text()
            .matches(
                "s stays at 0/1: starting container failed: unable to get %1$s from %1$s store: %1$s \\w+ not found"
                    .formatted(kind)),
        harm.text());
  }

  @ParameterizedTest
  @CsvSource({"on-failure, m1, replicas s?", "any, m1, ''", "on-failure, w1, ''"})
  void rebootMayCompleteATaskThatStaysAssigned(String condition, String node, String harms) {
    Rehearsal copy =
        copy(
            swarm(
                "service create -d --name s --restart-condition %s --constraint node.hostname==%s app"
                    .formatted(condition, node)),
            "");
    Attempt attempt =
        new SwarmUpkeep()
            .attempt(
                copy,
                copy.state().node(node),
                NodeSafety.Operation.REBOOT,
                TestSwarms.MINUTE_NANOS);

    assertEquals(harms, brief(attempt.harms()));
  }
}
