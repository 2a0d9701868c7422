package dev.swarmsim.simulator.swarm.world;

import org.junit.jupiter.api.Test;

/** A replica count that would block the simulation is rejected before any task is created. */
class ReplicaLimitTest {
  private static final String LIMIT = "at most 250,000 replicas";

  private final Swarm swarm = Swarm.of("managers: 1");

  @Test
  void limitCoversAllServicesTogether() {
    swarm.docker("m1", "service create -d --name a --replicas 2 nginx");

    swarm.rejects("m1", "service create -d --name b --replicas 249999 nginx", LIMIT);
    swarm.rejects("m1", "service scale -d a=" + Long.MAX_VALUE, "the other services have 0");
  }

  @Test
  void jobCountsOnlyItsConcurrentTasks() {
    String job = "service create -d --name j --mode replicated-job --replicas 9000000 ";

    swarm.rejects("m1", job + "alpine", LIMIT);
    swarm.docker("m1", job + "--max-concurrent 2 alpine");
  }
}
