package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.WorldChange;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes machines in the same way for every orchestrator. */
public final class NodeStates {
  private NodeStates() {}

  static WorldChange.MachineState of(SimMachine machine) {
    if (!machine.powered()) {
      return WorldChange.MachineState.OFF;
    } else if (machine.up()) {
      return WorldChange.MachineState.UP;
    }
    return machine.hasProcess()
        ? WorldChange.MachineState.PAUSED
        : WorldChange.MachineState.WITHOUT_ENGINE;
  }

  /** Returns the summary of a machine on which these units run. */
  public static NodeView summary(ClusterView view, String name, List<String> units) {
    Optional<RaftNode> member = view.member(name);
    return new NodeView(
        name,
        view.holdsMember(name),
        view.faults().infrastructure().machine(name).up(),
        member.map(raft -> word(raft.role())).orElse(""),
        member.map(RaftNode::term).orElse(0L),
        member.map(RaftNode::commitIndex).orElse(0L),
        units);
  }

  static String line(NodeView node) {
    return "%-6s %-8s %-5s %-10s %s"
        .formatted(
            node.name(),
            node.manager() ? "manager" : "worker",
            node.up() ? "up" : "down",
            node.role(),
            String.join(" ", node.running()));
  }

  /** Returns a constant as people read it, such as {@code pre-candidate}. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
