package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Callbacks for the events of a cluster of any orchestrator.
 *
 * <p>Observers must not change the cluster: a run has the same trace with and without them, so a
 * failure can be repeated with more observers attached. Explanations, recordings, reports, coverage
 * marks and client logs are all observers.
 */
public interface Observer {
  /** Returns whether it only needs {@link #recorded}; it then receives nothing else. */
  default boolean onlyRecords() {
    return false;
  }

  /** Called once, when it is added. The cluster may already be running. */
  default void attached(SimCluster cluster) {}

  /**
   * Called when an event is added to the trace.
   *
   * @param number its number, from 1
   * @param detail a value that distinguishes events of the same kind
   * @param hash the rolling hash over this and all earlier records
   */
  default void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {}

  /** Called when a flushed batch of messages reaches a machine. */
  default void delivered(long timeNanos, String from, String to) {}

  /** Called when a Raft member starts or restarts; see {@code ClusterView.group}. */
  default void started(String group, MemberId member, RaftStart start) {}

  /** Called after a member's step, before its effects are executed. */
  default void stepped(String group, RaftStep step) {}

  /** Called when the first member applies a transaction, if the orchestrator reports those. */
  default void committed(long timeNanos, String node, long index) {}

  /** Called when the state of a machine or link changes. */
  default void worldChanged(WorldChange change) {}

  /** Called when a step starts, after its targets are resolved. */
  default void faultBegan(FaultBegan fault) {}

  /** Called when a step's fault has been applied. */
  default void faultInjected(FaultInjected fault) {}

  /** Called when a step's fault expires. */
  default void faultEnded(FaultEnded fault) {}

  /**
   * Called before a step's command or a typed one starts.
   *
   * @param line as it runs, with any passwords
   * @return receives its result
   */
  default Consumer<CommandClient.Result> commandBegan(String program, String node, String line) {
    return _ -> {};
  }

  /** Called when a step's command exits. */
  default void commandEnded(CommandEnd end) {}

  /**
   * Called after the output of a failed command, if its step expects or allows that error.
   *
   * @param expected whether the step requires the error; otherwise {@code may-fail} allows it
   */
  default void errorAccepted(long timeNanos, String node, boolean expected) {}

  /** Called when a step's command reads a file. */
  default void fileRead(String path, String text) {}

  /** Called when an operation of a simulated client ends, with any outcome. */
  default void clientEnded(ClientOperation operation) {}

  /** Called at the end of a run whose scenario has expectations from a real cluster. */
  default void compared(OutageComparison comparison) {}

  /** Returns whether the run of any imported cluster should measure downtime, as a replay does. */
  default boolean showsTables() {
    return false;
  }

  /** Called at the end of a run, with what was seen and then with the downtime. */
  default void tabulated(RunTable table) {}

  /** Called for each line of the run's log. */
  default void logged(RunLogLine line) {}

  /**
   * Called when a check of a scenario's run fails.
   *
   * @param condition empty for a step or a built-in check
   */
  default void checkFailed(CheckResult check, Optional<Condition> condition) {}

  /** Called at the end of a run, for each check that it has not tested. */
  default void checkUntested(UntestedCheck check) {}
}
