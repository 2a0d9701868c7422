package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests an Engine's swarm events, both streamed and queried afterwards. */
class EngineEventsTest {
  private final Swarm swarm = Swarm.of("managers: 1, workers: 1");
  private final Engine engine = swarm.stage().engine("m1").orElseThrow();

  @Test
  void eventHistoryEqualsTheLiveStream() {
    int before = engine.events().size();
    List<EngineEvent> received = new ArrayList<>();
    var _ = engine.listen(received::add);

    swarm.docker("m1", "service create --detach --name web nginx");
    swarm.pass(5);
    swarm.docker("m1", "service scale --detach web=3");
    swarm.docker("m1", "node update --availability drain w1");
    swarm.docker("m1", "service rm web");
    swarm.pass(20);

    List<EngineEvent> past = engine.events();
    assertEquals(received, past.subList(before, past.size()));
  }

  @Test
  void updateEventListsTheChanges() {
    swarm.docker("m1", "service create --detach --name web nginx");
    swarm.pass(5);

    swarm.docker("m1", "service scale --detach web=3");
    swarm.docker("m1", "node update --availability drain w1");

    assertEquals(
        Map.of("name", "web", "replicas.old", "1", "replicas.new", "3"), latest("service"));
    assertEquals(
        Map.of("name", "w1", "availability.old", "active", "availability.new", "drain"),
        latest("node"));
  }

  @Test
  void containerThatIgnoresTheStopSignalIsKilled() {
    swarm.docker(
        "m1",
        "service create --detach --name deaf --constraint node.hostname==m1 alpine sleep 100000");
    swarm.docker("m1", "run -d --name own alpine sleep 100000");
    swarm.pass(5);

    swarm.docker("m1", "stop own");
    assertEquals(List.of("create", "start", "kill 15", "kill 9", "die", "stop"), containers("own"));

    swarm.docker("m1", "service rm deaf");
    swarm.pass(20);
    assertEquals(
        List.of("create", "start", "kill 15", "kill 9", "die", "stop", "destroy"),
        containers("deaf"));
  }

  /** Returns the events of containers with that name. */
  private List<String> containers(String name) {
    return engine.events().stream()
        .filter(event -> event.type().equals("container"))
        .filter(event -> event.attributes().get("name").startsWith(name))
        .map(
            event -> (event.action() + " " + event.attributes().getOrDefault("signal", "")).strip())
        .toList();
  }

  private Map<String, String> latest(String type) {
    return engine.events().stream()
        .filter(event -> event.type().equals(type) && event.action().equals("update"))
        .toList()
        .getLast()
        .attributes();
  }
}
