package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Standalone containers beside tasks, and under faults. */
class StandaloneContainersInSwarmTest {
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
}
