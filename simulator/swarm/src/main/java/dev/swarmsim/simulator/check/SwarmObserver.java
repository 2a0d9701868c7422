package dev.swarmsim.simulator.check;

/** Receives the same events as the checks. An observer must not affect the run. */
public interface SwarmObserver {
  /** Called when a member starts or restarts. */
  default void started(MemberStart start) {}

  /** Called after a member's step, before its effects are executed. */
  default void stepped(MemberStep step) {}

  /** Called once per committed transaction, when the first manager applies it. */
  default void committed(StoreCommit commit) {}

  /** Called when an Engine completes or rejects a control operation. */
  default void controlled(ControlCall call) {}
}
