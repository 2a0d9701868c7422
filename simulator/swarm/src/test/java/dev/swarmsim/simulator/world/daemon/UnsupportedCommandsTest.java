package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.world.SingleEngineFixture;
import org.junit.jupiter.api.Test;

/** Standalone containers with commands that the shell cannot run. */
class UnsupportedCommandsTest extends SingleEngineFixture {
  @Test
  void utilitiesFailImmediatelyWithAWarning() {
    reports("run --rm busybox uname", 127, "WARNING: swarmsim runs no images");
    reports("run --rm busybox sh -c 'echo a; ps'", 127, "ps: not found");
    reports("run --rm busybox ls -la", 2, "does not support these arguments");
  }

  @Test
  void possibleServersKeepRunningWithAWarning() {
    reports("run -d busybox tail -f /dev/null", 0, "runs until it is stopped");
    reports(
        "run -d redis sh -c 'chown redis /d && exec redis-server'", 0, "runs until it is stopped");
    reports(
        "run -d busybox sh -c 'for i in $(seq 3); do work; done'", 0, "runs until it is stopped");
    reports("run -d busybox", 0, "without a command");
    swarm.pass(30);
    assertEquals(4, docker("ps -q").lines().count());
  }

  @Test
  void pathsAreNormalizedAndTheMainProcessHasPidOne() {
    assertEquals("hostname\nhosts\nresolv.conf\n", docker("run --rm busybox ls //etc/../etc/."));
    assertEquals("1\n/app\n", docker("run --rm -w /app busybox sh -c 'echo $$; pwd'"));
  }
}
