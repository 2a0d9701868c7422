package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.world.Swarm;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code docker exec}. */
class ExecTest {
  private static final long TIMEOUT_NANOS = 60_000_000_000L;

  private final Swarm swarm = Swarm.of("managers: 1");

  private String exec(String rest) {
    return swarm.docker("m1", "exec " + rest);
  }

  private int code(String rest) {
    return swarm.stage().docker("m1", "exec " + rest, TIMEOUT_NANOS).exitCode();
  }

  @Test
  void execSeesTheContainersNameEnvironmentAndFiles() {
    swarm.docker("m1", "run -d --name web --hostname h-1 -e MODE=test nginx");

    assertEquals("h-1 test more\n", exec("-e X=more web sh -c 'echo $HOSTNAME $MODE $X'"));
    assertTrue(exec("web cat /etc/hosts").contains("\th-1\n"));
    assertEquals("h-1\n", exec("web cat /etc/hostname"));
  }

  @Test
  void execReadsTheSecretsAndConfigsOfAService() {
    swarm.docker("m1", "secret create key - <<< hush");
    swarm.docker("m1", "config create conf - <<< open");
    swarm.docker(
        "m1", "service create --name web --secret key --config source=conf,target=/etc/c nginx");
    String id = swarm.docker("m1", "ps -q").strip();

    assertEquals("hushopen", exec(id + " cat /run/secrets/key /etc/c"));
  }

  @Test
  void execExitsWithItsCommandsCode() {
    swarm.docker("m1", "run -d --name web nginx");

    assertEquals(3, code("web sh -c 'exit 3'"));
    assertEquals(127, code("web sh -c 'nosuch --flag'"));
    assertEquals(126, code("web nosuch"));
    assertTrue(
        swarm
            .stage()
            .docker("m1", "exec web nosuch", TIMEOUT_NANOS)
            .stdout()
            .contains("exec: \"nosuch\": executable file not found in $PATH"));
  }

  @Test
  @Tag("slow")
  void mainProcessSeesFilesWrittenByExec() {
    swarm.docker(
        "m1", "run -d --name job busybox sh -c 'until [ -f /go ]; do sleep 1; done; echo went'");
    swarm.pass(5);
    assertTrue(swarm.docker("m1", "ps").contains("job"));

    exec("job touch /go");
    swarm.pass(2);

    assertFalse(swarm.docker("m1", "ps").contains("job"));
    assertEquals("went\n", swarm.docker("m1", "logs job"));
  }

  @Test
  void healthCheckSeesFilesWrittenByExec() {
    swarm.docker(
        "m1",
        "service create --name web --health-cmd 'test ! -e /sick' --health-interval 1s"
            + " --health-retries 2 nginx");
    String first = swarm.docker("m1", "ps -q").strip();

    exec(first + " touch /sick");
    swarm.pass(30);

    assertFalse(swarm.docker("m1", "ps -q").contains(first));
    assertTrue(swarm.docker("m1", "service ps --no-trunc web").contains("unhealthy container"));
  }

  @Test
  void execSeesConcurrentWritesOfTheContainer() {
    swarm.docker("m1", "run -d --name db busybox sh -c 'sleep 5; echo yes > /ready; sleep 1000'");

    assertEquals("yes\n", exec("db sh -c 'until [ -e /ready ]; do sleep 1; done; cat /ready'"));
  }

  @Test
  void filesSurviveARestart() {
    swarm.docker("m1", "run -d --name web nginx");
    exec("web sh -c 'echo kept > /note'");

    swarm.docker("m1", "restart web");

    assertEquals("kept\n", exec("web cat /note"));
  }

  @Test
  void execReceivesItsInput() {
    swarm.docker("m1", "run -d --name web nginx");

    assertEquals("a b\n", exec("-i web cat <<< 'a b'"));
    assertEquals("3\n", exec("-i web sh <<< 'echo $((1+2))'"));
    assertEquals("", exec("web cat <<< 'not handed on'"));
    exec("-i web sh -c 'cat > /f; cat /f /f > /g' <<< 'a\nb'");
    assertEquals("a\nb\na\nb\n", exec("web cat /g"));
  }

  @Test
  void containerThatReadsInputExitsAtItsEnd() {
    assertEquals("a b\n", swarm.docker("m1", "run --rm -i busybox cat <<< 'a b'"));
    assertEquals("3\n", swarm.docker("m1", "run --rm -i busybox sh <<< 'echo $((1+2))'"));
  }

  @Test
  void execFailsInAPausedOrExitedContainer() {
    String id = swarm.docker("m1", "run -d --name web nginx").strip();

    swarm.docker("m1", "pause web");
    swarm.rejects("m1", "exec web true", "Container web is paused, unpause the container before");
    swarm.docker("m1", "unpause web");
    swarm.docker("m1", "stop web");
    swarm.rejects("m1", "exec web true", "Container " + id + " is not running");
    swarm.rejects("m1", "exec nosuch true", "No such container: nosuch");
  }

  /** Returns the output that a terminal shows. */
  private static final class Screen implements ExecReader {
    private final StringBuilder text = new StringBuilder();
    private int exitCode = -1;

    @Override
    public void printed(String piece, boolean error) {
      text.append(piece);
    }

    @Override
    public void ended(int code) {
      exitCode = code;
    }
  }

  @Test
  void terminalShowsPromptsAndKeysAndStopsACommandAtCtrlC() {
    swarm.docker("m1", "run -d --name web nginx");
    EngineExecs execs = swarm.stage().engine("m1").orElseThrow().execs();
    var screen = new Screen();
    var made =
        execs.create(
            "web", new ExecPlan(List.of("sh"), List.of(), true, true, true, true, "", false));
    swarm.stage().runFor(TimeUnit.SECONDS.toNanos(1));
    String id = made.join();
    var unused = execs.start(id, screen);
    swarm.stage().runFor(TimeUnit.SECONDS.toNanos(1));

    execs.type(id, "ecko\b\bho hi\r");
    execs.type(id, "sleep 100\r");
    swarm.stage().runFor(TimeUnit.SECONDS.toNanos(1));
    execs.type(id, "\u0003exit 4\r");

    assertEquals(
        "/ # ecko\b \b\b \bho hi\r\nhi\r\n/ # sleep 100\r\n^C\r\n/ # exit 4\r\n",
        screen.text.toString());
    assertEquals(4, screen.exitCode);
    assertFalse(execs.find(id).running());
  }
}
