package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Snapshot;
import java.util.List;
import java.util.Optional;

/** Applies entries to a member's state machine and takes periodic snapshots. */
final class StateMachineDriver {
  private final RaftServerOptions options;
  private final StateMachine machine;
  private final PendingClientRequests requests;
  private long appliedIndex;
  private long snapshotIndex;

  StateMachineDriver(
      RaftServerOptions options,
      StateMachine machine,
      PendingClientRequests requests,
      DurableState found) {
    this.options = options;
    this.machine = machine;
    this.requests = requests;
    this.snapshotIndex = found.snapshot().map(snapshot -> snapshot.last().index()).orElse(0L);
  }

  long appliedIndex() {
    return appliedIndex;
  }

  /**
   * Applies committed entries.
   *
   * @return a snapshot, if one is due
   */
  Optional<Input> apply(List<Entry> entries) {
    for (Entry entry : entries) {
      ByteString result =
          entry.payload() instanceof Entry.Command(ByteString command)
              ? machine.apply(entry.index(), command)
              : ByteString.EMPTY;
      appliedIndex = entry.index();
      requests.applied(entry, result);
    }
    options.metrics().applied(entries.size(), appliedIndex);
    if (appliedIndex - snapshotIndex < options.snapshotEveryEntries()) {
      return Optional.empty();
    }
    snapshotIndex = appliedIndex;
    ByteString state = machine.snapshot();
    options.metrics().snapshot(appliedIndex, state.size());
    return Optional.of(new Input.SnapshotTaken(appliedIndex, state));
  }

  void restore(Snapshot snapshot) {
    machine.restore(snapshot.data());
    appliedIndex = snapshot.last().index();
    snapshotIndex = appliedIndex;
    requests.restored(appliedIndex);
    options.metrics().snapshot(appliedIndex, snapshot.data().size());
  }
}
