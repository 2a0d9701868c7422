package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.world.Answer;
import dev.swarmsim.simulator.world.SingleEngineFixture;
import dev.swarmsim.simulator.world.Swarm;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Addresses, host ports and events of containers. */
class ContainerEndpointsTest extends SingleEngineFixture {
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
  void restartPolicyGivesUpWhenItsPortWasTaken() {
    docker("run -d --name flaky --restart always -p 7000:80 busybox false");
    swarm.pass(35);
    docker("run -d -p 7000:80 busybox sleep 1h");
    swarm.pass(120);
    assertEquals("exited\n", docker("inspect flaky -f {{.State.Status}}"));
  }

  @Test
  void autoRemovalFollowsAFailedStartButNotARestart() {
    docker("run -d --rm --name first -p 7000:80 caddy");
    reports("run --rm -p 7000:80 caddy", 125, "port is already allocated");
    docker("restart first");
    swarm.pass(5);
    assertEquals("first\n", docker("ps -a --format {{.Names}}"));
  }

  @Test
  void publishedPortIsServedOnItsNodeWhileTheContainerRuns() {
    docker("run -d --name site -p 7000:80 caddy");
    assertEquals(new Answer.Served("site", "m1", "caddy"), swarm.request("m1", 7000));
    assertEquals(new Answer.Refused(), swarm.request("w1", 7000));
    docker("stop site");
    assertEquals(new Answer.Refused(), swarm.request("m1", 7000));
  }

  @Test
  void runPublishesTheEventsOfDockerInOrder() {
    docker("pull busybox");
    var actions = new ArrayList<String>();
    swarm
        .stage()
        .engine("m1")
        .orElseThrow()
        .listen(
            event -> {
              if (event.scope().equals("local")) {
                actions.add(event.action());
              }
            });
    docker("run --rm -v /d busybox sleep 5");
    assertEquals(
        "create, create, attach, connect, mount, start,"
            + " die, disconnect, unmount, destroy, destroy",
        String.join(", ", actions));
  }

  @Test
  void healthEventsArePublishedOncePerChange() {
    createBox("'Healthcheck':{'Test':['CMD','test','-f','/ok'],'Interval':1000000000}");
    docker("start box");
    swarm.pass(20);
    docker("exec box touch /ok");
    swarm.pass(20);
    assertEquals(
        List.of("health_status: unhealthy", "health_status: healthy"),
        swarm.stage().engine("m1").orElseThrow().events().stream()
            .map(EngineEvent::action)
            .filter(action -> action.startsWith("health"))
            .toList());
  }

  @Test
  void staticAddressSurvivesARestart() {
    docker("network create --subnet 10.9.0.0/24 lan");
    createBox(
        "'HostConfig':{'NetworkMode':'lan'},'NetworkingConfig':{'EndpointsConfig':"
            + "{'lan':{'IPAMConfig':{'IPv4Address':'10.9.0.50'}}}}");
    docker("start box");
    docker("restart box");
    assertEquals(
        "10.9.0.50\n", docker("inspect box -f {{.NetworkSettings.Networks.lan.IPAddress}}"));
  }
}
