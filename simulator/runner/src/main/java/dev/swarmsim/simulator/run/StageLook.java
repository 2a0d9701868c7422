package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.inspect.NodePage;
import dev.swarmsim.simulator.inspect.RaftPage;
import dev.swarmsim.simulator.world.Inspector;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.Optional;

/** A look at a stage's world: its trace, its machines and links, its Raft members. */
public final class StageLook {
  private final SimWorld world;
  private final Inspector inspector;

  StageLook(SimWorld world, long beganNanos) {
    this.world = world;
    this.inspector = new Inspector(world, beganNanos);
  }

  /** How many events have happened. */
  public long events() {
    return world.queue().executed();
  }

  /** How many records the trace has: the events by which runs are compared. */
  public long recorded() {
    return world.trace().recorded();
  }

  /** The hash of the trace so far, 16 hexadecimal digits. */
  public String traceHash() {
    return world.trace().hash();
  }

  /** How machines and links stand now. */
  public WorldChange machines() {
    return Views.machines(world);
  }

  /** The Raft member on a machine; empty if none runs there. */
  public Optional<RaftPage> raft(String node) {
    return inspector.raft(node);
  }

  /**
   * All of one node, with times since the world began.
   *
   * @throws IllegalArgumentException if there is no machine of that name
   */
  public NodePage page(String node) {
    return inspector.page(node);
  }
}
