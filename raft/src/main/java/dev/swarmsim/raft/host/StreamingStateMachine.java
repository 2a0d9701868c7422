package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;

/**
 * A {@link StateMachine} whose snapshots are streamed to and from files on another thread. Its
 * state may be larger than the heap, and may be on its own disk.
 */
public interface StreamingStateMachine extends StateMachine {
  /**
   * Captures the current state for a snapshot. Called on the event loop, so it must be fast. Later
   * commands must not change what the writer writes: give it an immutable or copy-on-write
   * structure, or a database's snapshot. A member writes one snapshot at a time.
   */
  SnapshotWriter captureSnapshot();

  /**
   * Replaces the state with a snapshot from this or another member. Called on the snapshot thread,
   * while no command is applied, no read runs and no snapshot is written. The stream throws an
   * unchecked exception if the member stops, or if this method will be called for a newer snapshot.
   */
  void restoreSnapshot(InputStream in) throws IOException;

  /**
   * Returns the index of the last command in the state that this machine found on its own disk, or
   * 0. Called once, when the member starts. The member does not apply commands up to this index
   * again, and restores its snapshot only if that is newer.
   *
   * <p>Store the index atomically with the state; neither has to be synced. Store 0 durably before
   * {@link #restoreSnapshot} changes the state, in case of a crash during it.
   */
  default long appliedIndex() {
    return 0;
  }

  /** Writes a snapshot into memory. A member does not call this. */
  @Override
  default ByteString snapshot() {
    return hosted().snapshot();
  }

  /** Restores a snapshot from memory. A member does not call this. */
  @Override
  default void restore(ByteString snapshot) {
    hosted().restore(snapshot);
  }

  /** Returns this machine as a member runs it. */
  @Override
  default HostedState hosted() {
    return new HostedState.Streaming(this);
  }
}
