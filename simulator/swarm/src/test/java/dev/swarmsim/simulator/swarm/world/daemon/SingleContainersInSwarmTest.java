package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Docker commands on single containers, beside services. */
class SingleContainersInSwarmTest {

  private final Swarm swarm = Swarm.of("managers: 1");

  @Test
  void nodeChoosesUnspecifiedHostPorts() {
    swarm.docker("m1", "run -d -p 80 nginx");
    swarm.docker("m1", "service create --name web --publish mode=host,target=80 nginx");

    String containers = swarm.docker("m1", "ps --filter name=web --format {{.Ports}}");
    String tasks = swarm.docker("m1", "service ps --format {{.Ports}} web");

    assertEquals("0.0.0.0:32769->80/tcp, :::32769->80/tcp\n", containers);
    assertEquals("*:32769->80/tcp,*:32769->80/tcp\n", tasks);
    assertEquals(1, swarm.stage().facts().answers(32769, Optional.empty()));
  }

  @Test
  void pruneRemovesExitedTaskContainers() {
    swarm.docker("m1", "service create --detach --name once --restart-condition none busybox true");
    swarm.pass(10);

    assertTrue(swarm.docker("m1", "ps -a").contains("once.1."));
    swarm.docker("m1", "container prune -f");

    assertFalse(swarm.docker("m1", "ps -a").contains("once.1."));
  }

  @Test
  void taskWithoutANetworkHasAnAddressOnTheBridge() {
    swarm.docker("m1", "run -d --name first nginx");
    swarm.docker("m1", "service create --detach --name web nginx");
    swarm.pass(10);

    assertEquals(
        "172.17.0.3\n",
        swarm.docker(
            "m1",
            "inspect -f {{.NetworkSettings.IPAddress}} "
                + swarm.docker("m1", "ps -q -f name=web").strip()));
  }

  @Test
  void serviceContainersGetTheirTemplateValues() {
    swarm.docker(
        "m1",
        "service create --detach --name web --hostname h-{{.Task.Slot}} --env"
            + " AT={{.Node.Hostname}}.{{.Service.Name}} busybox sh -c 'hostname; echo $AT; sleep"
            + " 1000'");
    swarm.pass(10);

    assertTrue(swarm.docker("m1", "service logs --raw web").startsWith("h-1\nm1.web\n"));
  }
}
