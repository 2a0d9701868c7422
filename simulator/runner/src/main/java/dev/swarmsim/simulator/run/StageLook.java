package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.inspect.NodePage;
import dev.swarmsim.simulator.inspect.RaftPage;
import dev.swarmsim.simulator.world.Inspector;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.Optional;

/** Read-only view of a stage's trace, machines, links and Raft members. */
public final class StageLook {
  private final SimWorld world;
  private final Inspector inspector;

  StageLook(SimWorld world, long beganNanos) {
    this.world = world;
    this.inspector = new Inspector(world, beganNanos);
  }

  /** Returns the number of events that the event queue has executed. */
  public long events() {
    return world.queue().executed();
  }

  /** Returns the number of trace records, by which runs are compared. */
  public long recorded() {
    return world.trace().recorded();
  }

  /** Returns the current trace hash as 16 hexadecimal digits. */
  public String traceHash() {
    return world.trace().hash();
  }

  /** Returns the current state of machines and links. */
  public WorldChange machines() {
    return Views.machines(world);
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
}
