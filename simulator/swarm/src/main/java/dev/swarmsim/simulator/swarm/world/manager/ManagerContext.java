package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.scheduler.leader.Incumbent;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.swarm.world.node.NodeContext;
import java.util.List;
import java.util.Optional;

/** The daemon as a {@link Manager} sees it. */
public interface ManagerContext extends NodeContext {
  /** Returns the running manager; empty on a worker or a locked node. */
  Optional<Manager> manager();

  /** Returns the settings with which this node starts a term as leader. */
  Incumbent leaderSettings();

  /** Called after the manager has applied a transaction to its store. */
  void applied(StoreView store, List<StoreEvent<?>> events);
}
