package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.history.ClientOperation;

/**
 * Callbacks for the events of a run.
 *
 * <p>Observers must not change the world: a run has the same trace with and without them, so a
 * failure can be repeated with more observers attached. On Kubernetes they receive the members of
 * etcd, and neither {@link #attached} nor {@link #committed}.
 */
public interface Observer extends SwarmObserver {
  /** Returns whether this observer only needs {@link #recorded}; it then receives nothing else. */
  default boolean onlyRecords() {
    return false;
  }

  /** Called once, when this observer is added to a world. The view stays valid. */
  default void attached(StageLook look) {}

  /**
   * Called when an event is added to the trace.
   *
   * @param number its number, from 1
   * @param detail a value that distinguishes events of the same kind
   * @param hash the rolling hash over this and all earlier records
   */
  default void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {}

  /** Called when an operation of a simulated client ends, with any outcome. */
  default void clientEnded(ClientOperation operation) {}

  /** Called when a flushed batch of messages reaches a machine. */
  default void delivered(long timeNanos, String from, String to) {}

  /** Called when a step starts, after its targets are resolved. */
  default void faultBegan(FaultBegan fault) {}

  /** Called when a step's fault expires. */
  default void faultEnded(FaultEnded fault) {}

  /**
   * Called when the state of a machine or link changes, and once after all machines have booted.
   */
  default void worldChanged(WorldChange change) {}

  /** Called when a docker command of the scenario exits. */
  default void dockerEnded(DockerEnd end) {}

  /** Called when a docker command of the scenario reads a file. */
  default void fileRead(String path, String text) {}

  /** Called for each line of the run's log. */
  @SuppressWarnings("deprecation")
  default void logged(RunLogLine line) {
    told(StoryLine.of(line));
  }

  /**
   * Called for each line of the log, unless {@link #logged} is overridden.
   *
   * @deprecated override that method
   */
  @Deprecated
  default void told(StoryLine line) {}

  /** Called when the run reaches a coverage mark. */
  default void marked(String mark) {}

  /** Adapts an observer of Raft members and transactions. */
  static Observer of(SwarmObserver observer) {
    return new Observer() {
      @Override
      public void started(MemberStart start) {
        observer.started(start);
      }

      @Override
      public void stepped(MemberStep step) {
        observer.stepped(step);
      }

      @Override
      public void committed(StoreCommit commit) {
        observer.committed(commit);
      }

      @Override
      public void controlled(ControlCall call) {
        observer.controlled(call);
      }
    };
  }
}
