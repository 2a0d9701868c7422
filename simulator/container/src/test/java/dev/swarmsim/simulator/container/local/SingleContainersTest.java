package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Docker commands on single containers, images and volumes, in-process. */
class SingleContainersTest {

  private final TestEngine engine = new TestEngine();

  @Test
  void diffListsChangedFiles() {
    engine.docker("run -d --name job busybox sh -c 'echo 1 >/tmp/a; rm /etc/hosts; sleep 9'");
    engine.pass(2);
    String running = "C /etc\nD /etc/hosts\nC /tmp\nA /tmp/a\n";
    assertEquals(running, engine.docker("diff job"));

    engine.docker("exec job touch /new");
    engine.pass(20);
    assertEquals(running.replace("C /tmp", "A /new\nC /tmp"), engine.docker("diff job"));
  }

  @Test
  void foregroundContainerPrintsAndIsRemoved() {
    assertEquals("hello\n", engine.docker("run --rm busybox echo hello"));

    engine.pass(1);
    assertEquals("", engine.docker("ps -aq"));
  }

  @Test
  void exitCodeIsThatOfTheCommand() {
    var printed = engine.type("run --name odd busybox sh -c 'exit 3'");

    assertEquals(3, printed.exitCode());

    assertTrue(engine.docker("ps -a").contains("Exited (3)"));
  }

  @Test
  void containerIsStoppedStartedAndRemoved() {
    String id = engine.docker("run -d --name web -p 8080:80 nginx").strip();

    assertTrue(engine.docker("ps").contains("0.0.0.0:8080->80/tcp"));
    engine.rejects("rm web", "You cannot remove a running container " + id);
    assertEquals("web\n", engine.docker("stop web"));
    assertEquals("web\n", engine.docker("start web"));
    assertEquals("web\n", engine.docker("rm -f web"));
    engine.rejects("stop web", "No such container: web");
  }

  @Test
  void followedLogEndsWithItsContainer() {
    engine.docker("run -d --name talk busybox sh -c 'echo a; sleep 3; echo b'");
    double asked = engine.seconds();

    assertEquals("a\nb\n", engine.docker("logs -f talk"));

    assertTrue(engine.seconds() - asked > 1);
  }

  @Test
  void imagesArePulledOnFirstUseAndRemovableWhenUnused() {
    engine.docker("run --rm busybox true");
    engine.pass(1);

    assertTrue(engine.docker("images").contains("busybox"));
    engine.docker("rmi busybox");
    assertFalse(engine.docker("images").contains("busybox"));
  }

  @Test
  void volumeInUseStays() {
    engine.docker("volume create data");
    engine.docker("run -d --name db -v data:/d redis");

    assertTrue(engine.docker("volume ls").contains("data"));
    engine.rejects("volume rm data", "volume is in use");
    engine.docker("rm -f db");
    assertEquals("data\n", engine.docker("volume rm data"));
  }

  @Test
  void pruneRemovesExitedContainers() {
    engine.docker("run --name once busybox true");

    assertTrue(engine.docker("container prune -f").startsWith("Deleted Containers:\n"));
    assertEquals("Total reclaimed space: 0B\n", engine.docker("container prune -f"));
  }

  @Test
  void shellAndItsChildAreTwoProcesses() {
    engine.docker("run -d --name loop busybox sh -c 'while true; do sleep 5; done'");
    engine.pass(2);

    assertTrue(engine.docker("top loop").endsWith(" sleep 5\n"));
    assertEquals("2\n", engine.docker("stats --no-stream --format {{.PIDs}} loop"));
  }

  @Test
  void shellEndsWithoutAnInputAndWaitsAtATerminal() {
    engine.docker("run -d --name over busybox sh");
    engine.docker("run -d -t --name waits busybox sh");
    engine.pass(5);

    assertEquals("waits\n", engine.docker("ps --format {{.Names}}"));
  }

  @Test
  void topFollowsThePsOptions() {
    engine.docker("run -d --name job busybox sh -c 'sleep 500'");

    assertTrue(engine.docker("top job").startsWith("UID  "));
    assertTrue(engine.docker("top job aux").startsWith("USER  "));
    assertTrue(engine.docker("top job -eo pid,comm=WHAT").matches("PID +WHAT\n\\d+ +sh\n.*\n"));
    engine.rejects("top job -o args", "Couldn't find PID field in ps output");
    engine.rejects("top job -o pid,shoe", "unknown user-defined format specifier \"shoe\"");
  }
}
