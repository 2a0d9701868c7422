package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests standalone containers on virtual time. */
class StandaloneContainersTest {
  private static final String SLEEPER = "{'Image':'alpine','Cmd':['sleep','1000']HOST}";
  private final TestEngine engine = new TestEngine();

  /** Waits for a result on virtual time. */
  private <T> T got(CompletableFuture<T> result) {
    for (int i = 0; i < 600 && !result.isDone(); i++) {
      engine.passNanos(TimeUnit.MILLISECONDS.toNanos(100));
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
    got(engine.api().images().pull("alpine").done());
    String id =
        got(
            engine
                .api()
                .lifecycle()
                .create(ContainerCreateJson.read(Json.parse(body.replace('\'', '"')), name)));
    assertTrue(got(engine.api().lifecycle().start(id)));
    return id;
  }

  private Container now(String reference) {
    return engine.api().lifecycle().find(reference);
  }

  @Test
  void renamingAndRemovalFreeAName() {
    String first = run("web", SLEEPER.replace("HOST", ""));
    got(engine.api().lifecycle().rename("web", "old"));
    String second = run("web", SLEEPER.replace("HOST", ""));

    assertEquals(first, now("/old").id());
    assertEquals(second, now("web").id());
    assertEquals(2, engine.api().images().find("alpine").orElseThrow().containers());

    got(engine.api().lifecycle().remove("old", true, false));
    got(engine.api().lifecycle().rename("web", "old"));

    assertEquals(second, now("old").id());
    assertEquals(1, engine.api().images().find("alpine").orElseThrow().containers());
    assertThrows(EngineException.class, () -> now("web"));
  }

  @Test
  void createNeedsALocalImage() {
    var plan = ContainerCreateJson.read(Json.parse("{\"Image\":\"nginx\"}"), "web");

    assertEquals(
        "404 No such image: nginx:latest", rejection(engine.api().lifecycle().create(plan)));
    got(engine.api().images().pull("nginx").done());
    String id = got(engine.api().lifecycle().create(plan));

    assertEquals(Container.State.CREATED, now("web").state());
    assertEquals(
        "409 Conflict. The container name \"/web\" is already in use by container \"%s\". You have"
                .formatted(id)
            + " to remove (or rename) that container to be able to reuse that name.",
        rejection(engine.api().lifecycle().create(plan)));
  }

  @Test
  void stopGives143OrAKillOr0DependingOnTheSignalHandler() {
    run("deaf", SLEEPER.replace("HOST", ""));
    run("init", SLEEPER.replace("HOST", ",'HostConfig':{'Init':true}"));
    run("server", "{'Image':'alpine'}");

    long began = engine.nowNanos();
    got(engine.api().lifecycle().stop("deaf", OptionalLong.of(TimeUnit.SECONDS.toNanos(3))));
    long took = engine.nowNanos() - began;
    got(engine.api().lifecycle().stop("init", OptionalLong.empty()));
    got(engine.api().lifecycle().stop("server", OptionalLong.empty()));

    assertEquals(137, now("deaf").exitCode());
    assertTrue(took >= TimeUnit.SECONDS.toNanos(3), () -> "killed after " + took);
    assertEquals(143, now("init").exitCode());
    assertEquals(0, now("server").exitCode());
    assertFalse(got(engine.api().lifecycle().stop("server", OptionalLong.empty())));
  }

  @Test
  void signalThatAProcessDoesNotHandleDoesNothing() {
    run("deaf", SLEEPER.replace("HOST", ""));

    got(engine.api().lifecycle().kill("deaf", "SIGTERM"));
    got(engine.api().lifecycle().kill("deaf", "HUP"));
    engine.pass(30);

    assertEquals(Container.State.RUNNING, now("deaf").state());
    assertEquals(
        "400 Invalid signal: NOPE", rejection(engine.api().lifecycle().kill("deaf", "NOPE")));
    got(engine.api().lifecycle().kill("deaf", ""));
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

    engine.pass(20);

    assertEquals(3, now("often").restarts());
    assertEquals(Container.State.EXITED, now("often").state());
    assertTrue(now("always").restarts() > 3);
    got(engine.api().lifecycle().stop("always", OptionalLong.of(0)));
    engine.pass(60);
    assertEquals(Container.State.EXITED, now("always").state());
  }

  @Test
  void pauseStopsTheClockOfItsProcess() {
    run("brief", "{'Image':'alpine','Cmd':['sleep','5']}");

    got(engine.api().lifecycle().pause("brief", true));
    engine.pass(60);
    assertEquals(Container.State.PAUSED, now("brief").state());
    got(engine.api().lifecycle().pause("brief", false));
    engine.pass(6);

    assertEquals(Container.State.EXITED, now("brief").state());
    assertEquals(0, now("brief").exitCode());
  }

  @Test
  void linesOfAllRunsAreKept() {
    String id = run("echo", "{'Image':'alpine','Cmd':['echo','hi']}");
    engine.pass(1);

    got(engine.api().lifecycle().start(id));
    engine.pass(1);

    assertEquals(List.of("hi", "hi"), engine.api().logs(id).stream().map(LogLine::text).toList());
  }

  @Test
  void waitReturnsAfterExitAndRemoval() {
    got(engine.api().images().pull("alpine").done());
    var plan =
        ContainerCreateJson.read(
            Json.parse(
                "{\"Image\":\"alpine\",\"Cmd\":[\"sh\",\"-c\",\"sleep 1; exit 7\"],"
                    + "\"HostConfig\":{\"AutoRemove\":true}}"),
            "gone");
    String id = got(engine.api().lifecycle().create(plan));
    CompletableFuture<Integer> end =
        engine.api().lifecycle().end(id, EngineContainers.Until.NEXT_EXIT);
    CompletableFuture<Integer> gone =
        engine.api().lifecycle().end(id, EngineContainers.Until.REMOVED);

    engine.pass(5);
    assertFalse(end.isDone(), "it has not begun");
    got(engine.api().lifecycle().start(id));

    assertEquals(7, got(end));
    assertEquals(7, got(gone));
    assertThrows(EngineException.class, () -> now(id));
  }

  @Test
  void hostPortServesOneContainer() {
    String ports =
        ",'ExposedPorts':{'80/tcp':{}},'HostConfig':{'PortBindings':{'80/tcp':[{'HostPort':'PORT'}]}}";
    run("one", SLEEPER.replace("HOST", ports.replace("PORT", "8080")));
    String id =
        got(
            engine
                .api()
                .lifecycle()
                .create(
                    ContainerCreateJson.read(
                        Json.parse(
                            SLEEPER
                                .replace("HOST", ports.replace("PORT", "8080"))
                                .replace('\'', '"')),
                        "two")));

    assertTrue(
        rejection(engine.api().lifecycle().start(id))
            .endsWith("Bind for 0.0.0.0:8080 failed: port is already allocated"));
    got(engine.api().lifecycle().remove("one", true, true));
    assertTrue(got(engine.api().lifecycle().start(id)));
  }

  @Test
  void hostPortsAreSeparateForEachProtocol() {
    engine.docker("pull nginx");

    engine.docker("run -d --name dns -p 53:53/tcp -p 53:53/udp nginx");

    assertEquals(
        "80/tcp, 0.0.0.0:53->53/tcp, :::53->53/tcp, 0.0.0.0:53->53/udp, :::53->53/udp\n",
        engine.docker("ps --format {{.Ports}}"));
  }

  @Test
  void imageIsRemovedOnlyWhenNoContainerNeedsIt() {
    run("one", SLEEPER.replace("HOST", ""));
    engine.api().images().tag("alpine", "mine:v1");

    assertEquals(
        List.of("alpine:latest", "mine:v1"), engine.api().images().list().getFirst().tags());
    assertEquals(1, engine.api().images().remove("mine:v1", false).size());
    assertThrows(EngineException.class, () -> engine.api().images().remove("alpine", false));
    got(engine.api().lifecycle().remove("one", true, false));
    assertEquals(3, engine.api().images().remove("alpine", false).size());
    assertEquals(List.of(), engine.api().images().list());
  }
}
