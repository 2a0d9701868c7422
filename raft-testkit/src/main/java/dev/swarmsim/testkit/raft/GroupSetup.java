package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.history.Model;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.simulator.scenario.DiskModel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The members, clients and settings of one run of a {@link SimulatedGroup}.
 *
 * @param disks creates the storage of one member, and returns what opens a state machine on it
 * @param state returns what is compared between state machines
 * @param queries answers a query
 * @param drawn whether the settings are random
 * @param absence the time from the first election until the last member starts, if it is absent
 */
record GroupSetup<M extends StateMachine>(
    int size,
    Supplier<Supplier<M>> disks,
    Function<? super M, ?> state,
    BiFunction<? super M, ByteString, ByteString> queries,
    Optional<Model<?, ByteString, ByteString>> model,
    boolean sessions,
    GroupSettings settings,
    boolean drawn,
    Optional<Duration> absence,
    DiskModel disk,
    Set<GroupOperation> operations) {
  /** How often {@link GroupOperation#REPLACE_MEMBER} happens at most. */
  static final int MAX_REPLACEMENTS = 2;

  RaftConfig raft() {
    return settings.raft();
  }

  /** Returns the number of machines for members, including those for replacements. */
  int machines() {
    return size
        + (operations.contains(GroupOperation.REPLACE_MEMBER) ? MAX_REPLACEMENTS : 0)
        + (operations.contains(GroupOperation.EMPTY_DISK) ? 1 : 0);
  }

  /** Returns a state machine on new storage. */
  M newMachine() {
    return disks.get().get();
  }

  /** Closes a state machine that holds resources. */
  static void close(StateMachine machine) {
    if (machine instanceof AutoCloseable resources) {
      try {
        resources.close();
      } catch (Exception e) {
        throw new IllegalStateException("closing the state machine failed", e);
      }
    }
  }
}
