package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.world.Swarm;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Docker commands on single containers, images and volumes, in-process. */
class SingleContainersTest {
  private static final long TIMEOUT_NANOS = 60_000_000_000L;

  private final Swarm swarm = Swarm.of("managers: 1");

  @Test
  void diffListsChangedFiles() {
    swarm.docker("m1", "run -d --name job busybox sh -c 'echo 1 >/tmp/a; rm /etc/hosts; sleep 9'");
    swarm.pass(2);
    String running = "C /etc\nD /etc/hosts\nC /tmp\nA /tmp/a\n";
    assertEquals(running, swarm.docker("m1", "diff job"));

    swarm.docker("m1", "exec job touch /new");
    swarm.pass(20);
    assertEquals(running.replace("C /tmp", "A /new\nC /tmp"), swarm.docker("m1", "diff job"));
  }

  @Test
  void foregroundContainerPrintsAndIsRemoved() {
    assertEquals("hello\n", swarm.docker("m1", "run --rm busybox echo hello"));

    swarm.pass(1);
    assertEquals("", swarm.docker("m1", "ps -aq"));
  }

  @Test
  void exitCodeIsThatOfTheCommand() {
    var printed =
        swarm.stage().docker("m1", "run --name odd busybox sh -c 'exit 3'", TIMEOUT_NANOS);

    assertEquals(3, printed.exitCode());

    assertTrue(swarm.docker("m1", "ps -a").contains("Exited (3)"));
  }

  @Test
  void containerIsStoppedStartedAndRemoved() {
    String id = swarm.docker("m1", "run -d --name web -p 8080:80 nginx").strip();

    assertTrue(swarm.docker("m1", "ps").contains("0.0.0.0:8080->80/tcp"));
    swarm.rejects("m1", "rm web", "You cannot remove a running container " + id);
    assertEquals("web\n", swarm.docker("m1", "stop web"));
    assertEquals("web\n", swarm.docker("m1", "start web"));
    assertEquals("web\n", swarm.docker("m1", "rm -f web"));
    swarm.rejects("m1", "stop web", "No such container: web");
  }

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
  void followedLogEndsWithItsContainer() {
    swarm.docker("m1", "run -d --name talk busybox sh -c 'echo a; sleep 3; echo b'");
    double asked = swarm.seconds();

    assertEquals("a\nb\n", swarm.docker("m1", "logs -f talk"));

    assertTrue(swarm.seconds() - asked > 1);
  }

  @Test
  void imagesArePulledOnFirstUseAndRemovableWhenUnused() {
    swarm.docker("m1", "run --rm busybox true");
    swarm.pass(1);

    assertTrue(swarm.docker("m1", "images").contains("busybox"));
    swarm.docker("m1", "rmi busybox");
    assertFalse(swarm.docker("m1", "images").contains("busybox"));
  }

  @Test
  void volumeInUseStays() {
    swarm.docker("m1", "volume create data");
    swarm.docker("m1", "run -d --name db -v data:/d redis");

    assertTrue(swarm.docker("m1", "volume ls").contains("data"));
    swarm.rejects("m1", "volume rm data", "volume is in use");
    swarm.docker("m1", "rm -f db");
    assertEquals("data\n", swarm.docker("m1", "volume rm data"));
  }

  @Test
  void pruneRemovesExitedContainers() {
    swarm.docker("m1", "run --name once busybox true");

    assertTrue(swarm.docker("m1", "container prune -f").startsWith("Deleted Containers:\n"));
    assertEquals("Total reclaimed space: 0B\n", swarm.docker("m1", "container prune -f"));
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
  void shellAndItsChildAreTwoProcesses() {
    swarm.docker("m1", "run -d --name loop busybox sh -c 'while true; do sleep 5; done'");
    swarm.pass(2);

    assertTrue(swarm.docker("m1", "top loop").endsWith(" sleep 5\n"));
    assertEquals("2\n", swarm.docker("m1", "stats --no-stream --format {{.PIDs}} loop"));
  }

  @Test
  void shellEndsWithoutAnInputAndWaitsAtATerminal() {
    swarm.docker("m1", "run -d --name over busybox sh");
    swarm.docker("m1", "run -d -t --name waits busybox sh");
    swarm.pass(5);

    assertEquals("waits\n", swarm.docker("m1", "ps --format {{.Names}}"));
  }

  @Test
  void topFollowsThePsOptions() {
    swarm.docker("m1", "run -d --name job busybox sh -c 'sleep 500'");

    assertTrue(swarm.docker("m1", "top job").startsWith("UID  "));
    assertTrue(swarm.docker("m1", "top job aux").startsWith("USER  "));
    assertTrue(
        swarm.docker("m1", "top job -eo pid,comm=WHAT").matches("PID +WHAT\n\\d+ +sh\n.*\n"));
    swarm.rejects("m1", "top job -o args", "Couldn't find PID field in ps output");
    swarm.rejects("m1", "top job -o pid,shoe", "unknown user-defined format specifier \"shoe\"");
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
