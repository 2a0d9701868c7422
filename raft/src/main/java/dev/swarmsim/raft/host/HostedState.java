package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * A state machine of any kind as a member runs it. A wrapper, such as the one for client sessions,
 * implements it around that of its application.
 */
public interface HostedState {
  /** Applies a command on the event loop. */
  ByteString apply(long index, ByteString command);

  /** Captures the state on the event loop. */
  SnapshotWriter capture();

  /**
   * Reads a snapshot on the snapshot thread.
   *
   * @return the rest of the work, for the event loop; it is dropped if a newer snapshot has arrived
   */
  Runnable load(InputStream in) throws IOException;

  /** Returns whether the application streams its snapshots, so that they can have any size. */
  boolean streams();

  /** Returns {@link StreamingStateMachine#appliedIndex}. */
  default long storedIndex() {
    return 0;
  }

  /** Like {@link #apply}, for a command up to {@link #storedIndex}; only wrappers need it. */
  default void replay(long index, ByteString command) {}

  /** Like {@link #load}, for a snapshot up to {@link #storedIndex}; only wrappers need it. */
  default Runnable reload(InputStream in) throws IOException {
    return () -> {};
  }

  /** Returns the version of a wrapper's replicated logic that this release can apply. */
  default int supportedVersion() {
    return 0;
  }

  /** Returns the version that a member needs for the entries that were applied so far. */
  default int requiredVersion() {
    return 0;
  }

  /** Returns the version that a member needs to apply a command. */
  default int versionFor(ByteString command) {
    return 0;
  }

  /** Returns a command of the supported version that a leader should log now, if any. */
  default Optional<ByteString> upkeep(long maxResultBytes) {
    return Optional.empty();
  }

  /** Returns the command that makes a new group use the supported version, if there is one. */
  default Optional<ByteString> firstCommand(long maxResultBytes) {
    return Optional.empty();
  }

  /** Returns the estimated heap of the results that a wrapper caches. */
  default long cachedBytes() {
    return 0;
  }

  /** Captures the state and writes it into memory. */
  default ByteString snapshot() {
    ByteString.Output out = ByteString.newOutput();
    try {
      capture().writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteString();
  }

  /** Restores a snapshot from memory, on the calling thread. */
  default void restore(ByteString snapshot) {
    try {
      load(snapshot.newInput()).run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A plain {@link StateMachine}, which is called only on the event loop. */
  record Whole(StateMachine machine) implements HostedState {
    @Override
    public ByteString apply(long index, ByteString command) {
      return machine.apply(index, command);
    }

    @Override
    public SnapshotWriter capture() {
      return machine.snapshot()::writeTo;
    }

    @Override
    public Runnable load(InputStream in) throws IOException {
      ByteString snapshot = ByteString.readFrom(in);
      return () -> machine.restore(snapshot);
    }

    @Override
    public boolean streams() {
      return false;
    }
  }

  /** A {@link StreamingStateMachine}. */
  record Streaming(StreamingStateMachine machine) implements HostedState {
    @Override
    public ByteString apply(long index, ByteString command) {
      return machine.apply(index, command);
    }

    @Override
    public SnapshotWriter capture() {
      return machine.captureSnapshot();
    }

    @Override
    public Runnable load(InputStream in) throws IOException {
      machine.restoreSnapshot(in);
      return () -> {};
    }

    @Override
    public boolean streams() {
      return true;
    }

    @Override
    public long storedIndex() {
      return machine.appliedIndex();
    }
  }
}
