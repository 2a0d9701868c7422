package dev.swarmsim.simulator.run;

import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.inspect.NodePage;
import dev.swarmsim.simulator.inspect.RaftPage;
import dev.swarmsim.simulator.world.Inspector;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.SwarmView;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** Read-only view of a stage's trace, machines, links and Raft members. */
public final class StageLook extends ReleasedLook implements ClusterLook {
  private final SimWorld world;
  private final Inspector inspector;

  StageLook(SimWorld world, long beganNanos) {
    super(new SwarmView(world));
    this.world = world;
    this.inspector = new Inspector(world, beganNanos);
  }

  /** Returns the number of trace records, by which runs are compared. */
  public long recorded() {
    return world.trace().recorded();
  }

  /** Returns the current trace hash as 16 hexadecimal digits. */
  public String traceHash() {
    return world.trace().hash();
  }

  /** Returns the state of a machine's Raft member; empty if none is running. */
  public Optional<RaftPage> raft(String node) {
    return inspector.raft(node);
  }

  /**
   * Returns the full state of a node, with times relative to the start of the world.
   *
   * @throws IllegalArgumentException if there is no machine of that name
   */
  public NodePage page(String node) {
    return inspector.page(node);
  }

  /** Returns the store of a machine's manager; empty if none is running. */
  public Optional<StoreView> objects(String node) {
    return world.objects(node);
  }

  /**
   * Returns how many of a service's containers run and, if they have a health check, are healthy.
   */
  public int healthyContainers(String service) {
    return world.machines().running().healthy(service);
  }

  /**
   * Adds a listener that receives a service's name and each change of {@link #healthyContainers}.
   */
  public void listenToContainers(ObjIntConsumer<String> listener) {
    world.machines().running().listen(listener);
  }
}
