package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Swarm;
import org.junit.jupiter.api.Test;

/** Tests {@code docker exec} in the containers of tasks. */
class ExecInSwarmTest {

  private final Swarm swarm = Swarm.of("managers: 1");

  private String exec(String rest) {
    return swarm.docker("m1", "exec " + rest);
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
}
