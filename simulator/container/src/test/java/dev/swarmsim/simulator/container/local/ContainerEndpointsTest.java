package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.engine.EngineEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Addresses, host ports and events of containers. */
class ContainerEndpointsTest {
  private final TestEngine engine = new TestEngine();

  @Test
  void restartPolicyGivesUpWhenItsPortWasTaken() {
    engine.docker("run -d --name flaky --restart always -p 7000:80 busybox false");
    engine.pass(35);
    engine.docker("run -d -p 7000:80 busybox sleep 1h");
    engine.pass(120);
    assertEquals("exited\n", engine.docker("inspect flaky -f {{.State.Status}}"));
  }

  @Test
  void autoRemovalFollowsAFailedStartButNotARestart() {
    engine.docker("run -d --rm --name first -p 7000:80 caddy");
    engine.reports("run --rm -p 7000:80 caddy", 125, "port is already allocated");
    engine.docker("restart first");
    engine.pass(5);
    assertEquals("first\n", engine.docker("ps -a --format {{.Names}}"));
  }

  @Test
  void runPublishesTheEventsOfDockerInOrder() {
    engine.docker("pull busybox");
    var actions = new ArrayList<String>();
    engine
        .api()
        .listen(event -> {
          if (event.scope().equals("local")) {
            actions.add(event.action());
          }
        });
    engine.docker("run --rm -v /d busybox sleep 5");
    assertEquals(
        "create, create, attach, connect, mount, start,"
            + " die, disconnect, unmount, destroy, destroy",
        String.join(", ", actions));
  }

  @Test
  void healthEventsArePublishedOncePerChange() {
    engine.createBox("'Healthcheck':{'Test':['CMD','test','-f','/ok'],'Interval':1000000000}");
    engine.docker("start box");
    engine.pass(20);
    engine.docker("exec box touch /ok");
    engine.pass(20);
    assertEquals(
        List.of("health_status: unhealthy", "health_status: healthy"),
        engine.api().events().stream()
            .map(EngineEvent::action)
            .filter(action -> action.startsWith("health"))
            .toList());
  }

  @Test
  void staticAddressSurvivesARestart() {
    engine.docker("network create --subnet 10.9.0.0/24 lan");
    engine.createBox(
        "'HostConfig':{'NetworkMode':'lan'},'NetworkingConfig':{'EndpointsConfig':"
            + "{'lan':{'IPAMConfig':{'IPv4Address':'10.9.0.50'}}}}");
    engine.docker("start box");
    engine.docker("restart box");
    assertEquals(
        "10.9.0.50\n", engine.docker("inspect box -f {{.NetworkSettings.Networks.lan.IPAddress}}"));
  }
}
