package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;

/**
 * The application that a group replicates.
 *
 * <p>Called only on the member's event loop. Must be deterministic: the same commands in the same
 * order produce the same state and results on every member. An exception stops the member
 * permanently, because its state is then unknown; report an invalid command in the result instead.
 */
public interface StateMachine {
  /**
   * Applies a committed command.
   *
   * <p>The command is a view of a network message of up to {@code maxFrameBytes}. Copy any part
   * that you retain ({@code ByteString.copyFrom(part.toByteArray())}), or the whole message stays
   * in memory.
   *
   * @param index the command's log index; increases with each call
   * @return the result for the proposing client
   */
  ByteString apply(long index, ByteString command);

  /**
   * Serializes the current state.
   *
   * <p>Must return well within an election timeout (300 ms with {@link
   * dev.swarmsim.raft.RaftConfig#local()}): all members snapshot at about the same index and
   * process no messages meanwhile, so a slow snapshot causes an election. For a large state,
   * implement {@link StreamingStateMachine}.
   */
  ByteString snapshot();

  /** Replaces the state with a {@link #snapshot} from this or another member. */
  void restore(ByteString snapshot);

  /** Returns this machine as a member runs it. */
  default HostedState hosted() {
    return new HostedState.Whole(this);
  }
}
