package dev.swarmsim.simulator.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ContainerLifecycleTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long MEBI = 1L << 20;

  private final TestContainerHost host = new TestContainerHost();

  @Test
  void imageIsPulledOnlyOnFirstUse() {
    lifecycle("a", spec("nginx"), Behaviours.plain()).prepare("");
    host.runFor(10 * SECOND);
    long secondAsks = host.nowNanos();
    lifecycle("b", spec("nginx"), Behaviours.plain()).prepare("");
    host.runFor(10 * SECOND);

    assertEquals(
        List.of(new ContainerEvent.Prepared("a"), new ContainerEvent.Prepared("b")), host.events());
    assertEquals(5_100_000_000L, host.eventNanos(0));
    assertEquals(secondAsks + 100_000_000L, host.eventNanos(1));
  }

  @Test
  void concurrentRequestsShareOnePull() {
    lifecycle("a", spec("nginx"), Behaviours.plain()).prepare("");
    host.runFor(4 * SECOND);
    lifecycle("b", spec("nginx"), Behaviours.plain()).prepare("");
    host.runFor(2 * SECOND);

    assertEquals(host.eventNanos(0), host.eventNanos(1));
  }

  @Test
  void pullFailsUntilTheRegistryIsBack() {
    Behaviour behaviour = Behaviours.pullFailsUntil(30 * SECOND);
    lifecycle("a", spec("nginx"), behaviour).prepare("");
    host.runFor(40 * SECOND);
    lifecycle("b", spec("nginx"), behaviour).prepare("");
    host.runFor(10 * SECOND);

    assertEquals(
        List.of(
            new ContainerEvent.PrepareFailed("a", "No such image: nginx"),
            new ContainerEvent.Prepared("b")),
        host.events());
  }

  @Test
  void missingBindSourceIsRejectedWithDockersMessage() {
    var spec =
        TaskSpec.newBuilder()
            .setContainer(
                ContainerSpec.newBuilder()
                    .setImage("nginx")
                    .addMounts(
                        Mount.newBuilder()
                            .setType(Mount.Type.BIND)
                            .setSource("/no/such/dir")
                            .setTarget("/data")));

    lifecycle("a", spec, Behaviours.plain()).prepare("");
    host.runFor(SECOND);

    assertEquals(
        List.of(
            new ContainerEvent.PrepareFailed(
                "a",
                "invalid mount config for type \"bind\": bind source path does not exist:"
                    + " /no/such/dir")),
        host.events());
  }

  @Test
  void bindSourceMustBeAbsoluteBeforeItsTemplateIsExpanded() {
    var mount =
        Mount.newBuilder()
            .setType(Mount.Type.BIND)
            .setSource("{{print \"/tmp\"}}")
            .setTarget("/data");
    var spec =
        TaskSpec.newBuilder()
            .setContainer(ContainerSpec.newBuilder().setImage("nginx").addMounts(mount));

    lifecycle("a", spec, Behaviours.plain()).prepare("");
    host.runFor(SECOND);

    assertEquals(
        List.of(
            new ContainerEvent.PrepareFailed(
                "a", "invalid bind mount source, must be an absolute path: " + mount.getSource())),
        host.events());
  }

  @Test
  void hostPortAboveTheMaximumIsRejectedAtCreate() {
    var task = Task.newBuilder().setId("a").setSpec(spec("nginx"));
    task.getEndpointBuilder()
        .getSpecBuilder()
        .addPorts(
            PortConfig.newBuilder()
                .setTargetPort(80)
                .setPublishedPort(70_000)
                .setPublishMode(PortConfig.PublishMode.HOST));

    new ContainerLifecycle(host, task.build(), Behaviours.plain(), "a").prepare("");
    host.runFor(SECOND);

    assertEquals(
        List.of(new ContainerEvent.PrepareFailed("a", "invalid port specification: \"70000\"")),
        host.events());
  }

  @Test
  void memoryThatGrowsToTheLimitEndsInAKillFor137() {
    var spec = spec("nginx").setLimits(Resources.newBuilder().setMemoryBytes(64 * MEBI));
    var leak =
        Behaviours.memory(
            new Behaviour.Memory(24 * MEBI, 10 * MEBI, new Distribution.Fixed(SECOND)));

    ContainerLifecycle lifecycle = started("a", spec, leak);
    host.runFor(4 * SECOND + SECOND / 2);
    assertTrue(lifecycle.runs());
    host.runFor(SECOND);

    assertEquals(new ContainerEvent.Exited("a", 137, ""), host.events().getLast());
    assertTrue(lifecycle.container().orElseThrow().oomKilled());
  }

  @Test
  void taskStartsOnlyWhenItsHealthCheckSucceeds() {
    var spec = healthy(spec("nginx"), "true");
    var slow = Behaviours.health(12 * SECOND, Optional.empty());

    ContainerLifecycle lifecycle = started("a", spec, slow);

    assertEquals(Container.Health.STARTING, lifecycle.container().orElseThrow().health());
    host.runFor(16 * SECOND);
    assertEquals(Container.Health.HEALTHY, lifecycle.container().orElseThrow().health());
    assertEquals(
        new ContainerEvent.Started("a", lifecycle.container().orElseThrow().id(), List.of()),
        host.events().getLast());
    assertEquals(
        15 * SECOND, host.lastEventNanos() - lifecycle.container().orElseThrow().startedAtNanos());
  }

  @Test
  void unhealthyContainerIsKilledAfterItsGracePeriod() {
    var spec = healthy(spec("nginx"), "exit 1");
    spec.getContainerBuilder().setStopGracePeriod(2 * SECOND);

    ContainerLifecycle lifecycle = started("a", spec, Behaviours.plain());
    host.runFor(20 * SECOND);

    assertEquals(
        new ContainerEvent.Exited("a", 137, "dockerexec: unhealthy container"),
        host.events().getLast());
    // Three probes, 5 s apart, then the grace period.
    assertEquals(
        17 * SECOND, host.lastEventNanos() - lifecycle.container().orElseThrow().startedAtNanos());
  }

  @Test
  void newAgentDoesNotSaveAContainerThatIsAboutToBeKilled() {
    ContainerLifecycle lifecycle =
        started("a", healthy(spec("nginx"), "exit 1"), Behaviours.plain());
    host.runFor(16 * SECOND);

    lifecycle.start();
    host.runFor(10 * SECOND);

    assertEquals(
        new ContainerEvent.Exited("a", 137, "dockerexec: unhealthy container"),
        host.events().getLast());
  }

  @Test
  void healthLogHasTheLatestResults() {
    var spec = healthy(spec("nginx"), "echo ill >&2; exit 3");
    spec.getContainerBuilder().getHealthCheckBuilder().setRetries(100);

    ContainerLifecycle lifecycle = started("a", spec, Behaviours.plain());
    host.runFor(41 * SECOND);

    HealthLog log = lifecycle.container().orElseThrow().healthLog();
    assertEquals(8, log.failingStreak());
    assertEquals(5, log.entries().size());
    assertEquals(new HealthLog.Result(3, "ill\n"), log.entries().getLast().result());
  }

  @Test
  void failuresWithinTheStartPeriodDoNotCount() {
    var spec = healthy(spec("nginx"), "true");
    spec.getContainerBuilder().getHealthCheckBuilder().setStartPeriod(60 * SECOND);

    ContainerLifecycle lifecycle =
        started("a", spec, Behaviours.health(50 * SECOND, Optional.empty()));
    host.runFor(51 * SECOND);

    assertEquals(Container.Health.HEALTHY, lifecycle.container().orElseThrow().health());
  }

  @Test
  void sleepAsProcessOneIsKilledAfterTheGracePeriodAndAServerEndsInTime() {
    var sleep = spec("busybox");
    sleep.getContainerBuilder().addArgs("sleep").addArgs("100000");

    ContainerLifecycle deaf = started("a", sleep, Behaviours.plain());
    deaf.stop(10 * SECOND);
    host.runFor(9 * SECOND);
    assertTrue(deaf.runs());
    host.runFor(2 * SECOND);
    assertEquals(new ContainerEvent.Stopped("a", 137), host.events().getLast());

    ContainerLifecycle server = started("b", spec("nginx"), Behaviours.plain());
    server.stop(10 * SECOND);
    host.runFor(SECOND);
    assertEquals(new ContainerEvent.Stopped("b", 0), host.events().getLast());
  }

  @Test
  void hungContainerIgnoresTheSignal() {
    ContainerLifecycle lifecycle = started("a", spec("nginx"), Behaviours.plain());

    lifecycle.hang(true);
    lifecycle.stop(3 * SECOND);
    host.runFor(4 * SECOND);

    assertEquals(new ContainerEvent.Stopped("a", 137), host.events().getLast());
    assertFalse(lifecycle.runs());
  }

  @Test
  void linesArePrintedAtTheirTimesAndStayTheSame() {
    ContainerLifecycle lifecycle =
        started("a", spec("nginx"), Behaviours.log("line {n}", 2 * SECOND));
    host.runFor(5 * SECOND);
    var early = lifecycle.logs();
    host.runFor(5 * SECOND);

    assertEquals(List.of("line 1", "line 2"), early.stream().map(line -> line.text()).toList());
    assertEquals(early, lifecycle.logs().subList(0, 2));
    assertEquals(5, lifecycle.logs().size());
  }

  private ContainerLifecycle started(String id, TaskSpec.Builder spec, Behaviour behaviour) {
    ContainerLifecycle lifecycle = lifecycle(id, spec, behaviour);
    lifecycle.prepare("");
    host.runUntilEvent(new ContainerEvent.Prepared(id));
    lifecycle.start();
    host.runUntil(lifecycle::runs);
    return lifecycle;
  }

  private ContainerLifecycle lifecycle(String id, TaskSpec.Builder spec, Behaviour behaviour) {
    return new ContainerLifecycle(
        host, Task.newBuilder().setId(id).setSpec(spec).build(), behaviour, id);
  }

  private static TaskSpec.Builder spec(String image) {
    return TaskSpec.newBuilder().setContainer(ContainerSpec.newBuilder().setImage(image));
  }

  private static TaskSpec.Builder healthy(TaskSpec.Builder spec, String command) {
    spec.getContainerBuilder()
        .setHealthCheck(
            HealthCheck.newBuilder()
                .addTest("CMD-SHELL")
                .addTest(command)
                .setInterval(5 * SECOND)
                .setRetries(3));
    return spec;
  }
}
