package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Answer;
import dev.swarmsim.simulator.swarm.world.SingleEngineFixture;
import dev.swarmsim.simulator.swarm.world.Swarm;
import org.junit.jupiter.api.Test;

/** Addresses and host ports of containers, as tasks and clients meet them. */
class ContainerEndpointsInSwarmTest extends SingleEngineFixture {
  @Test
  void simultaneousContainersShareNoAddressPortOrName() {
    Swarm.holds(
        "managers: 1",
"""
steps:
  - {at: 5s, on: m1, docker: pull caddy}
  - {at: 20s, on: m1, docker: run -d --name left -p 7000:80 caddy}
  - {at: 20s, on: m1, docker: run -d --name right caddy}
  - {at: 20s, on: m1, docker: run -d --name right caddy, refused: is already in use}
  - {at: 20s, on: m1, docker: run -d -p 7000:80 caddy, refused: port is already allocated}
  - at: 25s
    on: m1
    docker: inspect left right -f {{.NetworkSettings.IPAddress}}
    shows: [172.17.0.2, 172.17.0.3]
""");
  }

  @Test
  void taskFailsOnThePortOfAStandaloneContainer() {
    docker("run -d -p 7000:80 caddy");
    docker(
        "service create -d --name web --mode global -p mode=host,published=7000,target=80 caddy");
    swarm.pass(20);
    assertTrue(docker("service ps --no-trunc web").contains("port is already allocated"));
  }

  @Test
  void publishedPortIsServedOnItsNodeWhileTheContainerRuns() {
    docker("run -d --name site -p 7000:80 caddy");
    assertEquals(new Answer.Served("site", "m1", "caddy"), swarm.request("m1", 7000));
    assertEquals(new Answer.Refused(), swarm.request("w1", 7000));
    docker("stop site");
    assertEquals(new Answer.Refused(), swarm.request("m1", 7000));
  }
}
