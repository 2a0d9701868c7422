package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.raft.history.Verdict;
import dev.swarmsim.simulator.run.history.ClientOperation;
import java.util.List;

/** The clients of a scenario's {@code workload:}, and the history of the cluster's own API. */
public interface SimulatedClients {
  /** Schedules the clients. Each operation is reported to {@link ClusterEvents#clientEnded}. */
  void schedule();

  /** Ends the clients, and returns all their operations. */
  List<ClientOperation> end();

  /** Starts to record every request to the cluster's API, whichever client has sent it. */
  ApiHistory recordApi();

  /** The recorded requests. */
  interface ApiHistory {
    /** Checks them for linearizability, within a budget of search steps. */
    Verdict check(long budget);

    /** Returns a line that counts them. */
    String summary();
  }
}
