package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node has the swarm networks that its containers use. */
class NodeOverlaysTest {
  private static final String NAMES = "network ls -f driver=overlay --format {{.Name}}";

  private final Swarm swarm = Swarm.of("managers: 1");

  private void serve() {
    swarm.docker("m1", "network create -d overlay front");
    swarm.docker("m1", "service create --name web --network front busybox sleep 1000");
  }

  @Test
  void removedNetworkStaysListedWhileATaskStops() {
    serve();

    swarm.docker("m1", "service rm web");
    swarm.docker("m1", "network rm front");

    assertEquals("front\ningress\n", swarm.docker("m1", NAMES));
    swarm.rejects("m1", "network rm front", " not found");
    swarm.pass(15);
    assertEquals("ingress\n", swarm.docker("m1", NAMES));
  }

  @Test
  void repeatedStackRemovalFailsWhileItsTasksStop() {
    swarm.docker("m1", "network create -d overlay --label com.docker.stack.namespace=shop front");
    swarm.docker("m1", "service create --name web --network front busybox sleep 1000");
    swarm.docker("m1", "service rm web");
    swarm.docker("m1", "stack rm shop");

    swarm.rejects("m1", "stack rm shop", "failed to remove some resources from stack: shop");
    swarm.pass(15);

    swarm.docker("m1", "stack rm shop");
  }

  @Test
  void engineListsOverlaysAndTheirContainers() {
    serve();
    swarm.docker("m1", "service rm web");
    swarm.pass(15);

    List<String> lines =
        swarm.stage().engine("m1").orElseThrow().events().stream()
            .filter(event -> event.scope().equals("local"))
            .filter(event -> !"ingress".equals(event.attributes().get("name")))
            .map(NodeOverlaysTest::shown)
            .toList();

    assertEquals(
        List.of(
            "network create",
            "container create",
            "network connect",
            "container start",
            "container kill",
            "container kill",
            "container die",
            "network disconnect",
            "container stop"),
        lines.subList(0, 9));
    assertEquals(1, lines.stream().filter("network destroy"::equals).count());
  }

  private static String shown(EngineEvent event) {
    return event.type() + " " + event.action();
  }

  @Test
  void overlayWithoutTasksListsItsStandaloneContainers() {
    swarm.docker("m1", "network create -d overlay --attachable front");
    swarm.docker("m1", "run -d --name lone --network front busybox sleep 1000");

    assertEquals(
        "lone\n",
        swarm.docker("m1", "network inspect -f '{{range .Containers}}{{.Name}}{{end}}' front"));
  }
}
