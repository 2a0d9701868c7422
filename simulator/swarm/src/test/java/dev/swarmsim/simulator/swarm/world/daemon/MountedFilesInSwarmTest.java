package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.swarm.world.SingleEngineFixture;
import org.junit.jupiter.api.Test;

/** Files in the volumes of several nodes, and of tasks. */
class MountedFilesInSwarmTest extends SingleEngineFixture {
  @Test
  void volumeKeepsFilesOnItsNodeUntilItIsRemoved() {
    docker("run --rm -v notes:/in busybox sh -c 'echo milk > /in/list; touch /private'");
    assertEquals("milk\n", docker("run --rm -v notes:/out -w /out busybox cat list"));
    reports("run --rm -v notes:/in busybox cat /private", 1, "No such file");
    assertEquals("", swarm.docker("w1", "run --rm -v notes:/in busybox ls /in"));
    docker("volume rm notes");
    assertEquals("", docker("run --rm -v notes:/in busybox ls /in"));
  }

  @Test
  void replacementTaskFindsTheFilesOfItsPredecessor() {
    docker(
        "service create -d --name tally --constraint node.role==manager --restart-max-attempts 2"
            + " --mount src=runs,dst=/d busybox sh -c 'echo run >> /d/log; exit 1'");
    swarm.pass(60);
    assertEquals("run\nrun\nrun\n", docker("run --rm -v runs:/d busybox cat /d/log"));
  }
}
