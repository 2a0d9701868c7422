package dev.swarmsim.simulator.check;

import java.util.function.Consumer;

/**
 * An invariant that is checked throughout a run. A check receives events and reports each {@link
 * Violation} to the consumer passed to its factory. It must not modify what it observes.
 */
public interface Check {
  /** Returns the name used in scenarios and reports, such as {@code one-leader-per-term}. */
  String name();

  /** Called when a member starts or restarts. */
  default void started(MemberStart start) {}

  /** Called once per committed transaction, when the first manager applies it. */
  default void committed(StoreCommit commit) {}

  /** Called when an Engine completes or rejects a control operation. */
  default void controlled(ControlCall call) {}

  /** Called when a leader's dispatcher receives a message from an agent or sends one. */
  default void talked(AgentTalk talk) {}

  /** Called when a node goes down or up, a link is cut or healed, and at the end of the run. */
  default void worldChanged(Connectivity connectivity) {}

  /** Creates a check. */
  interface Factory {
    /**
     * Creates the check for one Raft group.
     *
     * @param shared the group's logs and committed history
     * @param violations receives the violations
     */
    Check make(SharedHistory shared, Consumer<Violation> violations);
  }
}
