package dev.swarmsim.server.swarm;

import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.Optional;

/** Reads the objects of a served swarm. */
public final class ServedStore {
  private ServedStore() {}

  /** Returns the leader's store, or else that of any manager. */
  public static Optional<StoreView> of(WorldStage stage) {
    return SwarmCluster.of(stage.cluster()).store();
  }
}
