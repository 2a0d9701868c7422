package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.SingleEngineFixture;
import org.junit.jupiter.api.Test;

/** The expected texts are those of dockerd 20.10.24. */
class VolumeSettingsInSwarmTest extends SingleEngineFixture {

  @Test
  void taskWithAnInvalidVolumeIsRejected() {
    docker(
        "service create -d --name app --restart-condition none --mount"
            + " source=db,target=/d,volume-opt=type=nfs nginx");
    swarm.pass(10);

    String task = docker("service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' app");

    assertTrue(task.startsWith("Rejected") && task.contains("missing required option"), task);
  }
}
