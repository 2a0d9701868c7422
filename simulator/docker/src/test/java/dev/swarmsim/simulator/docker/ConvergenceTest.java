package dev.swarmsim.simulator.docker;

import static dev.swarmsim.simulator.docker.CliFixture.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConvergenceTest {
  private final CliFixture cli = new CliFixture();

  @BeforeEach
  void twoNodes() {
    cli.engine.nodes.add(Sample.node(Sample.NODE1, "node1"));
    cli.engine.nodes.add(Sample.node(Sample.NODE2, "node2"));
  }

  private void at(long millis, Runnable action) {
    cli.queue.at(millis * 1_000_000L, action);
  }

  private void tasks(Task... tasks) {
    cli.engine.tasks.clear();
    cli.engine.tasks.addAll(List.of(tasks));
  }

  private static Task task(String id, Service service, long slot, TaskState state) {
    return Sample.task(id, service, slot, Sample.NODE1, state);
  }

  private void status(UpdateStatus.State state, String message) {
    Service service = cli.engine.services.getFirst();
    cli.engine.services.set(
        0,
        service.toBuilder()
            .setUpdateStatus(UpdateStatus.newBuilder().setState(state).setMessage(message))
            .build());
  }

  @Test
  void newServiceIsWatchedUntilItIsStable() {
    Service created = Sample.web(2).toBuilder().setSpecVersion(1).build();
    at(300, () -> tasks(task("a", created, 1, TaskState.RUNNING)));
    at(
        500,
        () ->
            tasks(
                task("a", created, 1, TaskState.RUNNING),
                task("b", created, 2, TaskState.RUNNING)));

    Golden.check(
        "create-progress",
        cli.out("service create --name web --replicas 2 busybox:local sleep 100000"));
    assertEquals(5_600_000_000L, cli.nowNanos());
  }

  @Test
  void quietAndDetachPrintOnlyTheId() {
    String id = Sample.WEB + "\n";

    assertEquals(id, cli.out("service create --name web -q --replicas 0 nginx"));
    assertEquals(5 * SECOND, cli.nowNanos());
    cli.engine.services.clear();
    assertEquals(id, cli.out("service create --name web -d nginx"));
    assertEquals(5 * SECOND, cli.nowNanos());
  }

  @Test
  void taskErrorsAreShownAndAFailureRestartsTheVerification() {
    Service web = Sample.web(1);
    cli.engine.services.add(web);
    tasks(task("a", web, 1, TaskState.RUNNING));
    var failed =
        Sample.ended(
            task("b", web, 1, TaskState.PENDING), TaskState.RUNNING, "no suitable node", 0, 0);
    at(300, () -> tasks(failed));
    at(500, () -> tasks(task("c", web, 1, TaskState.RUNNING)));

    String out = cli.out("service update web --force");

    assertTrue(
        out.startsWith(
            """
            web
            overall progress: 0 out of 1 tasks
            1/1: \s
            overall progress: 1 out of 1 tasks
            verify: Waiting 5 seconds to verify that tasks are stable...
            verify: Waiting 5 seconds to verify that tasks are stable...
            1/1: no suitable node
            overall progress: 0 out of 1 tasks
            verify: Detected task failure
            overall progress: 1 out of 1 tasks
            verify: Waiting 5 seconds to verify that tasks are stable...
            """),
        out);
    assertTrue(out.endsWith("verify: Service web converged\n"), out);
  }

  @Test
  void tasksOfAnEarlierSpecCountIfNothingInThemChanged() {
    Service web = Sample.web(1);
    cli.engine.services.add(web);
    tasks(task("a", web, 1, TaskState.RUNNING).toBuilder().setSpecVersion(3).build());

    assertTrue(cli.out("service scale web=1").contains("overall progress: 1 out of 1 tasks"));
  }

  @Test
  void tasksOfAnotherImageDoNotCount() {
    Service web = Sample.web(1);
    cli.engine.services.add(web);
    var old = task("a", web, 1, TaskState.RUNNING).toBuilder().setSpecVersion(3);
    old.getSpecBuilder().getContainerBuilder().setImage("other");
    tasks(old.build());
    at(300, () -> tasks(task("b", web, 1, TaskState.RUNNING)));

    String out = cli.out("service update web");

    assertTrue(out.contains("overall progress: 0 out of 1 tasks\noverall progress: 1 out"), out);
  }

  @Test
  void globalServiceCountsTheNodesThatHaveItsTasks() {
    Service glob = Sample.global();
    cli.engine.services.add(glob);
    tasks(
        Sample.task("a", glob, 0, Sample.NODE1, TaskState.RUNNING),
        Sample.task("b", glob, 0, Sample.NODE2, TaskState.STARTING));
    at(300, () -> tasks(Sample.task("a", glob, 0, Sample.NODE1, TaskState.RUNNING)));

    String out = cli.out("service update glob");

    assertTrue(
        out.startsWith(
            """
            glob
            overall progress: 0 out of 2 tasks
            overall progress: 1 out of 2 tasks
            overall progress: 1 out of 2 tasks
            overall progress: 1 out of 1 tasks
            verify: Waiting 5 seconds\
            """),
        out);
  }

  @Test
  void pausedUpdateEndsTheWaitWithItsReason() {
    cli.engine.services.add(Sample.web(1));
    status(UpdateStatus.State.PAUSED, "update paused due to failure of task x");

    assertEquals(
        new DockerResult(
            1, "web\n", "service update paused: update paused due to failure of task x\n"),
        cli.run("service update --image other web"));
  }

  @Test
  void rollbackIsReportedAndSucceeds() {
    Service web = Sample.web(1);
    cli.engine.services.add(web);
    tasks(task("a", web, 1, TaskState.RUNNING));
    status(UpdateStatus.State.ROLLBACK_STARTED, "manually requested rollback");

    String out = cli.out("service rollback web");

    assertTrue(
        out.startsWith(
            """
            web
            rollback: manually requested rollback
            overall progress: rolling back update: 0 out of 1 tasks
            1/1: \s
            overall progress: rolling back update: 1 out of 1 tasks
            verify: Waiting 5 seconds\
            """),
        out);
    assertTrue(cli.engine.writes.getFirst().getUpdateService().getRollback());
  }

  @Test
  void lostQuorumEndsTheWait() {
    cli.engine.services.add(Sample.web(1));
    at(300, () -> cli.engine.error = new EngineException(500, "The swarm has no leader."));

    DockerResult result = cli.run("service update --force web");

    assertEquals(1, result.exitCode());
    assertEquals("Error response from daemon: The swarm has no leader.\n", result.stderr());
  }

  @Test
  void tasksOnDeadNodesDoNotCount() {
    Service web = Sample.web(1);
    cli.engine.services.add(web);
    var dead = cli.engine.nodes.getFirst().toBuilder();
    dead.getStatusBuilder().setState(NodeStatus.State.DOWN);
    cli.engine.nodes.set(0, dead.build());
    tasks(task("a", web, 1, TaskState.RUNNING));
    at(300, () -> tasks(Sample.task("b", web, 1, Sample.NODE2, TaskState.RUNNING)));

    assertTrue(cli.out("service update web").contains("0 out of 1 tasks\noverall progress: 1"));
  }

  @Test
  void cancelledCommandStopsPolling() {
    cli.engine.services.add(Sample.web(1));
    CompletableFuture<DockerResult> waiting =
        cli.docker.run(List.of("service", "update", "--force", "web"));
    cli.queue.step();

    waiting.cancel(false);
    cli.queue.step();

    assertEquals(Long.MAX_VALUE, cli.queue.nextNanos());
  }

  @Test
  void scaleContinuesAfterAnError() {
    cli.engine.services.add(Sample.web(0));
    cli.engine.services.add(Sample.global());

    DockerResult result = cli.run("service scale -d web=1 nosuch=2 glob=3");

    assertEquals(
        new DockerResult(
            1,
            "web scaled to 1\n",
            """
            nosuch: Error response from daemon: service nosuch not found
            glob: scale can only be used with replicated or replicated-job mode
            """),
        result);
  }
}
