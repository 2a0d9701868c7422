package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Standalone containers with commands that the shell cannot run. */
class UnsupportedCommandsTest {
  private final TestEngine engine = new TestEngine();

  @Test
  void utilityThatIsNotSimulatedStopsImmediately() {
    engine.reports("run --rm busybox uname", 127, "may have the program uname");
    engine.reports("run --rm busybox sh -c 'df || true'", 127, "may have the program df");
    engine.reports("run --rm busybox ls -S", 125, "the option -S");
  }

  @Test
  void possibleServersKeepRunningWithAWarning() {
    engine.reports("run -d busybox tail -f /dev/null", 0, "runs until it is stopped");
    engine.reports(
        "run -d redis sh -c 'chown redis /d && exec redis-server'", 0, "runs until it is stopped");
    engine.reports(
        "run -d debian sh -c 'for i in $(seq 3); do work; done'", 0, "runs until it is stopped");
    engine.reports("run -d busybox", 0, "without a command");
    engine.pass(30);
    assertEquals(4, engine.docker("ps -q").lines().count());
  }

  @Test
  void pathsAreNormalizedAndTheMainProcessHasPidOne() {
    assertEquals("bin\nsbin\n", engine.docker("run --rm busybox ls //etc/../usr/."));
    assertEquals("1\n/app\n", engine.docker("run --rm -w /app busybox sh -c 'echo $$; pwd'"));
  }
}
