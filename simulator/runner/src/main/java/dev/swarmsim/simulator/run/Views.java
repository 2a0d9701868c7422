package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/** Creates snapshots of a world's nodes, machines and links. */
public final class Views {
  private Views() {}

  public static NodeView node(SimWorld world, String name) {
    Optional<RaftNode> member = world.member(name);
    return new NodeView(
        name,
        world.isManager(name),
        world.engine(name).isPresent(),
        member.map(raft -> word(raft.role().name())).orElse(""),
        member.map(RaftNode::term).orElse(0L),
        member.map(RaftNode::commitIndex).orElse(0L),
        world.runningTasks(name));
  }

  /** Returns the current state of all machines and links. */
  public static WorldChange machines(SimWorld world) {
    var states = new TreeMap<String, MachineState>();
    world.names().forEach(name -> states.put(name, state(world, name)));
    return new WorldChange(world.nowNanos(), states, new CutLinks(world.faults().cutLinks()));
  }

  private static MachineState state(SimWorld world, String name) {
    return switch (world.state(name)) {
      case UP -> MachineState.UP;
      case PAUSED -> MachineState.PAUSED;
      case WITHOUT_ENGINE -> MachineState.WITHOUT_ENGINE;
      case OFF -> MachineState.OFF;
    };
  }

  private static String word(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
