package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.json.ContainerCreateJson;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.world.Swarm;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests standalone containers on virtual time. */
class StandaloneContainersTest {
  private static final String SLEEPER = "{'Image':'alpine','Cmd':['sleep','1000']HOST}";
  private final Swarm swarm = Swarm.of("managers: 1, workers: 1");

  private Engine engine() {
    return swarm.stage().engine("w1").orElseThrow();
  }

  /** Waits for a result on virtual time. */
  private <T> T got(CompletableFuture<T> result) {
    for (int i = 0; i < 600 && !result.isDone(); i++) {
      swarm.stage().runFor(TimeUnit.MILLISECONDS.toNanos(100));
    }
    assertTrue(result.isDone(), "no result within a minute");
    return result.join();
  }

  private String rejection(CompletableFuture<?> result) {
    var failure = assertThrows(CompletionException.class, () -> got(result));
    var error = (EngineException) failure.getCause();
    return error.status() + " " + error.getMessage();
  }

  private String run(String name, String body) {
    got(engine().images().pull("alpine").done());
    String id =
        got(
            engine()
                .lifecycle()
                .create(ContainerCreateJson.read(Json.parse(body.replace('\'', '"')), name)));
    assertTrue(got(engine().lifecycle().start(id)));
    return id;
  }

  private Container now(String reference) {
    return engine().lifecycle().find(reference);
  }

  @Test
  void renamingAndRemovalFreeAName() {
    String first = run("web", SLEEPER.replace("HOST", ""));
    got(engine().lifecycle().rename("web", "old"));
    String second = run("web", SLEEPER.replace("HOST", ""));

    assertEquals(first, now("/old").id());
    assertEquals(second, now("web").id());
    assertEquals(2, engine().images().find("alpine").orElseThrow().containers());

    got(engine().lifecycle().remove("old", true, false));
    got(engine().lifecycle().rename("web", "old"));

    assertEquals(second, now("old").id());
    assertEquals(1, engine().images().find("alpine").orElseThrow().containers());
    assertThrows(EngineException.class, () -> now("web"));
  }

  @Test
  void createNeedsALocalImage() {
    var plan = ContainerCreateJson.read(Json.parse("{\"Image\":\"nginx\"}"), "web");

    assertEquals("404 No such image: nginx:latest", rejection(engine().lifecycle().create(plan)));
    got(engine().images().pull("nginx").done());
    String id = got(engine().lifecycle().create(plan));

    assertEquals(Container.State.CREATED, now("web").state());
    assertEquals(
        "409 Conflict. The container name \"/web\" is already in use by container \"%s\". You have"
                .formatted(id)
            + " to remove (or rename) that container to be able to reuse that name.",
        rejection(engine().lifecycle().create(plan)));
  }

  @Test
  void stopGives143OrAKillOr0DependingOnTheSignalHandler() {
    run("deaf", SLEEPER.replace("HOST", ""));
    run("init", SLEEPER.replace("HOST", ",'HostConfig':{'Init':true}"));
    run("server", "{'Image':'alpine'}");

    long began = swarm.stage().nowNanos();
    got(engine().lifecycle().stop("deaf", OptionalLong.of(TimeUnit.SECONDS.toNanos(3))));
    long took = swarm.stage().nowNanos() - began;
    got(engine().lifecycle().stop("init", OptionalLong.empty()));
    got(engine().lifecycle().stop("server", OptionalLong.empty()));

    assertEquals(137, now("deaf").exitCode());
    assertTrue(took >= TimeUnit.SECONDS.toNanos(3), () -> "killed after " + took);
    assertEquals(143, now("init").exitCode());
    assertEquals(0, now("server").exitCode());
    assertFalse(got(engine().lifecycle().stop("server", OptionalLong.empty())));
  }

  @Test
  void signalThatAProcessDoesNotHandleDoesNothing() {
    run("deaf", SLEEPER.replace("HOST", ""));

    got(engine().lifecycle().kill("deaf", "SIGTERM"));
    got(engine().lifecycle().kill("deaf", "HUP"));
    swarm.pass(30);

    assertEquals(Container.State.RUNNING, now("deaf").state());
    assertEquals("400 Invalid signal: NOPE", rejection(engine().lifecycle().kill("deaf", "NOPE")));
    got(engine().lifecycle().kill("deaf", ""));
    assertEquals(137, now("deaf").exitCode());
  }

  @Test
  void restartPolicyAppliesUntilRetriesRunOutOrAManualStop() {
    run(
        "often",
        "{'Image':'alpine','Cmd':['sh','-c','exit 4'],"
            + "'HostConfig':{'RestartPolicy':{'Name':'on-failure','MaximumRetryCount':3}}}");
    run(
        "always",
        "{'Image':'alpine','Cmd':['sleep','2'],"
            + "'HostConfig':{'RestartPolicy':{'Name':'always'}}}");

    swarm.pass(20);

    assertEquals(3, now("often").restarts());
    assertEquals(Container.State.EXITED, now("often").state());
    assertTrue(now("always").restarts() > 3);
    got(engine().lifecycle().stop("always", OptionalLong.of(0)));
    swarm.pass(60);
    assertEquals(Container.State.EXITED, now("always").state());
  }

  @Test
  void pauseStopsTheClockOfItsProcess() {
    run("brief", "{'Image':'alpine','Cmd':['sleep','5']}");

    got(engine().lifecycle().pause("brief", true));
    swarm.pass(60);
    assertEquals(Container.State.PAUSED, now("brief").state());
    got(engine().lifecycle().pause("brief", false));
    swarm.pass(6);

    assertEquals(Container.State.EXITED, now("brief").state());
    assertEquals(0, now("brief").exitCode());
  }

  @Test
  void linesOfAllRunsAreKept() {
    String id = run("echo", "{'Image':'alpine','Cmd':['echo','hi']}");
    swarm.pass(1);

    got(engine().lifecycle().start(id));
    swarm.pass(1);

    assertEquals(List.of("hi", "hi"), engine().logs(id).stream().map(LogLine::text).toList());
  }

  @Test
  void waitReturnsAfterExitAndRemoval() {
    got(engine().images().pull("alpine").done());
    var plan =
        ContainerCreateJson.read(
            Json.parse(
                "{\"Image\":\"alpine\",\"Cmd\":[\"sh\",\"-c\",\"sleep 1; exit 7\"],"
                    + "\"HostConfig\":{\"AutoRemove\":true}}"),
            "gone");
    String id = got(engine().lifecycle().create(plan));
    CompletableFuture<Integer> end = engine().lifecycle().end(id, EngineContainers.Until.NEXT_EXIT);
    CompletableFuture<Integer> gone = engine().lifecycle().end(id, EngineContainers.Until.REMOVED);

    swarm.pass(5);
    assertFalse(end.isDone(), "it has not begun");
    got(engine().lifecycle().start(id));

    assertEquals(7, got(end));
    assertEquals(7, got(gone));
    assertThrows(EngineException.class, () -> now(id));
  }

  @Test
  void stoppedTaskContainerIsReplacedByTheSwarm() {
    swarm.docker("m1", "service create --detach --name web --constraint node.role==worker nginx");
    swarm.pass(20);
    Container task = engine().containers().getFirst();

    got(engine().lifecycle().stop(task.id(), OptionalLong.empty()));
    assertEquals(0, now(task.id()).exitCode());
    swarm.pass(20);

    assertEquals(Container.State.RUNNING, engine().containers().getFirst().state());
    assertFalse(engine().containers().getFirst().id().equals(task.id()));
    assertTrue(rejection(engine().lifecycle().start(task.id())).startsWith("409 container web.1."));
  }

  @Test
  void containersSurviveSwarmLeaveAndRestartAfterACrashByPolicy() {
    run("kept", SLEEPER.replace("HOST", ""));
    run("always", SLEEPER.replace("HOST", ",'HostConfig':{'RestartPolicy':{'Name':'always'}}"));
    got(engine().swarmLeave(true));
    assertEquals(Container.State.RUNNING, now("kept").state());

    swarm.stage().crash(List.of("w1"));
    swarm.pass(5);
    swarm.stage().restart(List.of("w1"));
    swarm.pass(30);

    assertEquals(Container.State.EXITED, now("kept").state());
    assertEquals(255, now("kept").exitCode());
    assertEquals(Container.State.RUNNING, now("always").state());
  }

  @Test
  void hostPortServesOneContainer() {
    String ports =
        ",'ExposedPorts':{'80/tcp':{}},'HostConfig':{'PortBindings':{'80/tcp':[{'HostPort':'PORT'}]}}";
    run("one", SLEEPER.replace("HOST", ports.replace("PORT", "8080")));
    String id =
        got(
            engine()
                .lifecycle()
                .create(
                    ContainerCreateJson.read(
                        Json.parse(
                            SLEEPER
                                .replace("HOST", ports.replace("PORT", "8080"))
                                .replace('\'', '"')),
                        "two")));

    assertTrue(
        rejection(engine().lifecycle().start(id))
            .endsWith("Bind for 0.0.0.0:8080 failed: port is already allocated"));
    got(engine().lifecycle().remove("one", true, true));
    assertTrue(got(engine().lifecycle().start(id)));
  }

  @Test
  void hostPortsAreSeparateForEachProtocol() {
    swarm.docker("m1", "pull nginx");

    swarm.docker("m1", "run -d --name dns -p 53:53/tcp -p 53:53/udp nginx");

    assertEquals(
        "80/tcp, 0.0.0.0:53->53/tcp, :::53->53/tcp, 0.0.0.0:53->53/udp, :::53->53/udp\n",
        swarm.docker("m1", "ps --format {{.Ports}}"));
  }

  @Test
  void containerOnAForbiddenNetworkIsCreatedButDoesNotStart() {
    swarm.docker("m1", "network create -d overlay front");
    swarm.docker("m1", "pull alpine");

    String id = swarm.docker("m1", "create --name plain --network front alpine sleep 100").strip();

    assertEquals(64, id.length());
    swarm.rejects(
        "m1",
        "start plain",
        "Could not attach to network front: rpc error: code = PermissionDenied desc = network front"
            + " not manually attachable");
    assertEquals("Created\n", swarm.docker("m1", "ps -a --format {{.Status}}"));
  }

  @Test
  void networkIsRemovedOnlyWhenUnused() {
    swarm.docker("w1", "network create lan");
    run("one", SLEEPER.replace("HOST", ",'HostConfig':{'NetworkMode':'lan'}"));
    run("two", SLEEPER.replace("HOST", ""));
    got(engine().lifecycle().connect("lan", "two", java.util.Map.of()));

    assertEquals("172.19.0.2/16", address("one", 0));
    assertEquals("172.17.0.2/16", address("two", 0));
    assertEquals("172.19.0.3/16", address("two", 1));
    swarm.rejects("w1", "network rm lan", "has active endpoints");
    got(engine().lifecycle().disconnect("lan", "two", false));
    got(engine().lifecycle().remove("one", true, false));
    swarm.docker("w1", "network rm lan");
  }

  private String address(String name, int network) {
    return now(name).task().getNetworks(network).getAddresses(0);
  }

  @Test
  void imageIsRemovedOnlyWhenNoContainerNeedsIt() {
    run("one", SLEEPER.replace("HOST", ""));
    engine().images().tag("alpine", "mine:v1");

    assertEquals(List.of("alpine:latest", "mine:v1"), engine().images().list().getFirst().tags());
    assertEquals(1, engine().images().remove("mine:v1", false).size());
    assertThrows(EngineException.class, () -> engine().images().remove("alpine", false));
    got(engine().lifecycle().remove("one", true, false));
    assertEquals(3, engine().images().remove("alpine", false).size());
    assertEquals(List.of(), engine().images().list());
  }
}
