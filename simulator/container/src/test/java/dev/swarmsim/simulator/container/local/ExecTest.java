package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code docker exec}. */
class ExecTest {

  private final TestEngine engine = new TestEngine();

  private String exec(String rest) {
    return engine.docker("exec " + rest);
  }

  private int code(String rest) {
    return engine.type("exec " + rest).exitCode();
  }

  @Test
  void execSeesTheContainersNameEnvironmentAndFiles() {
    engine.docker("run -d --name web --hostname h-1 -e MODE=test nginx");

    assertEquals("h-1 test more\n", exec("-e X=more web sh -c 'echo $HOSTNAME $MODE $X'"));
    assertTrue(exec("web cat /etc/hosts").contains("\th-1\n"));
    assertEquals("h-1\n", exec("web cat /etc/hostname"));
  }

  @Test
  void execExitsWithItsCommandsCode() {
    engine.docker("run -d --name web nginx");

    assertEquals(3, code("web sh -c 'exit 3'"));
    assertEquals(127, code("web sh -c 'nosuch --flag'"));
    assertEquals(126, code("web nosuch"));
    engine.reports("exec web nosuch", 126, "the image may have the program nosuch");
    engine.docker("run -d --name box alpine sleep 9");
    assertTrue(
        engine
            .type("exec box nosuch")
            .stdout()
            .contains("exec: \"nosuch\": executable file not found in $PATH"));
  }

  @Test
  @Tag("slow")
  void mainProcessSeesFilesWrittenByExec() {
    engine.docker(
        "run -d --name job busybox sh -c 'until [ -f /go ]; do sleep 1; done; echo went'");
    engine.pass(5);
    assertTrue(engine.docker("ps").contains("job"));

    exec("job touch /go");
    engine.pass(2);

    assertFalse(engine.docker("ps").contains("job"));
    assertEquals("went\n", engine.docker("logs job"));
  }

  @Test
  void execSeesConcurrentWritesOfTheContainer() {
    engine.docker("run -d --name db busybox sh -c 'sleep 5; echo yes > /ready; sleep 1000'");

    assertEquals("yes\n", exec("db sh -c 'until [ -e /ready ]; do sleep 1; done; cat /ready'"));
  }

  @Test
  void filesSurviveARestart() {
    engine.docker("run -d --name web nginx");
    exec("web sh -c 'echo kept > /note'");

    engine.docker("restart web");

    assertEquals("kept\n", exec("web cat /note"));
  }

  @Test
  void execReceivesItsInput() {
    engine.docker("run -d --name web nginx");

    assertEquals("a b\n", exec("-i web cat <<< 'a b'"));
    assertEquals("3\n", exec("-i web sh <<< 'echo $((1+2))'"));
    assertEquals("", exec("web cat <<< 'not handed on'"));
    exec("-i web sh -c 'cat > /f; cat /f /f > /g' <<< 'a\nb'");
    assertEquals("a\nb\na\nb\n", exec("web cat /g"));
  }

  @Test
  void containerThatReadsInputExitsAtItsEnd() {
    assertEquals("a b\n", engine.docker("run --rm -i busybox cat <<< 'a b'"));
    assertEquals("3\n", engine.docker("run --rm -i busybox sh <<< 'echo $((1+2))'"));
  }

  @Test
  void execFailsInAPausedOrExitedContainer() {
    String id = engine.docker("run -d --name web nginx").strip();

    engine.docker("pause web");
    engine.rejects("exec web true", "Container web is paused, unpause the container before");
    engine.docker("unpause web");
    engine.docker("stop web");
    engine.rejects("exec web true", "Container " + id + " is not running");
    engine.rejects("exec nosuch true", "No such container: nosuch");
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
    engine.docker("run -d --name web nginx");
    EngineExecs execs = engine.api().execs();
    var screen = new Screen();
    var made =
        execs.create(
            "web", new ExecPlan(List.of("sh"), List.of(), true, true, true, true, "", false));
    engine.passNanos(TimeUnit.SECONDS.toNanos(1));
    String id = made.join();
    var _ = execs.start(id, screen);
    engine.passNanos(TimeUnit.SECONDS.toNanos(1));

    execs.type(id, "ecko\b\bho hi\r");
    execs.type(id, "sleep 100\r");
    engine.passNanos(TimeUnit.SECONDS.toNanos(1));
    execs.type(id, "\u0003exit 4\r");

    assertEquals(
        "/ # ecko\b \b\b \bho hi\r\nhi\r\n/ # sleep 100\r\n^C\r\n/ # exit 4\r\n",
        screen.text.toString());
    assertEquals(4, screen.exitCode);
    assertFalse(execs.find(id).running());
  }
}
