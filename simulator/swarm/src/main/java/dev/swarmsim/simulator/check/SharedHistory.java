package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.check.RaftHistory;
import java.util.concurrent.TimeUnit;

/** State shared by the checks of one Raft group. It receives each step before the checks do. */
public final class SharedHistory {
  /** Docker's longest election timeout. */
  private static final long ELECTION_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final RaftChecks raftChecks = new RaftChecks(ELECTION_TIMEOUT_NANOS);
  private final DesiredTasks desiredTasks = new DesiredTasks();

  RaftChecks raftChecks() {
    return raftChecks;
  }

  /** Returns the members' logs and the committed entries. */
  RaftHistory raft() {
    return raftChecks.history();
  }

  DesiredTasks desiredTasks() {
    return desiredTasks;
  }

  /** Returns the latest committed membership; empty before the first. */
  public Configuration configuration() {
    return raft().configuration();
  }
}
