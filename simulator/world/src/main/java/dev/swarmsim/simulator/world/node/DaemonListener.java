package dev.swarmsim.simulator.world.node;

import dev.swarmsim.simulator.check.AgentTalk;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import java.util.Optional;
import java.util.function.Supplier;

/** Is told what daemons do. */
public interface DaemonListener {
  /** A Raft member starts. */
  void memberStarted(MemberStart start);

  /**
   * A Raft member took a step.
   *
   * @param leader the host name of the leader that it knows; empty for none
   */
  void memberStepped(MemberStep step, Supplier<String> leader);

  /** A write of a Raft member is durable. */
  void memberSynced(String group, String node, long number);

  /** An entry of the log reached a manager's store, the first in its group. */
  void committed(String group, StoreCommit commit);

  /** An Engine answered; what became another group's meanwhile is nobody's promise. */
  void controlled(ControlCall call, boolean sameGroup);

  /** A dispatcher heard an agent, or said something to it. */
  void talked(AgentTalk talk);

  /** A leader came or went, as that manager knows it. */
  void leaderChanged(String node, Optional<String> leaderAddress);
}
