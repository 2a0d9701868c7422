package dev.swarmsim.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Effect.Refusal;
import java.util.List;
import java.util.Optional;

/** Appends proposals to the leader's log and limits the uncommitted bytes (§5.3). */
final class ProposalAppender {
  private final MemberState state;
  private long uncommittedBytes;

  /** Starts with the bytes that earlier leaders left uncommitted. */
  ProposalAppender(MemberState state) {
    this.state = state;
    this.uncommittedBytes =
        state.log.commandBytes(state.log.commitIndex() + 1, state.log.lastIndex());
  }

  /** Appends an entry in the leader's term. */
  LogPosition append(Entry.Payload payload) {
    Entry entry = new Entry(state.log.lastIndex() + 1, state.term(), payload);
    state.log.append(entry);
    state.outbox.entriesFrom(entry.index());
    uncommittedBytes += RaftLog.bytes(entry);
    return entry.position();
  }

  /**
   * Appends commands until one is rejected. All later ones are rejected too, to preserve their
   * order.
   *
   * @param transferring whether a leadership transfer is in progress
   * @return whether any command was appended
   */
  boolean propose(Input.Propose proposal, boolean transferring) {
    List<ByteString> commands = proposal.commands();
    int taken = 0;
    LogPosition first = null;
    for (ByteString command : commands) {
      Optional<Refusal> rejection = rejection(command.size(), transferring);
      if (rejection.isPresent()) {
        state.outbox.reject(proposal.request() + taken, rejection.get(), commands.size() - taken);
        break;
      }
      LogPosition position = append(new Entry.Command(command));
      first = taken == 0 ? position : first;
      taken++;
    }
    if (taken > 0) {
      state.outbox.add(new Effect.Accepted(proposal.request(), first, taken));
    }
    return taken > 0;
  }

  /** Subtracts the newly committed entries, those after the given index. */
  void committedSince(long index) {
    uncommittedBytes -= state.log.commandBytes(index + 1, state.log.commitIndex());
  }

  private Optional<Refusal> rejection(int bytes, boolean transferring) {
    if (transferring) {
      return Optional.of(Refusal.TRANSFERRING);
    }
    if (bytes > RaftNode.MAX_COMMAND_BYTES) {
      return Optional.of(Refusal.TOO_LARGE);
    }
    // Always allow one proposal; otherwise a small limit would block the group forever.
    if (uncommittedBytes > 0 && uncommittedBytes + bytes > state.config.maxUncommittedBytes()) {
      return Optional.of(Refusal.TOO_MANY_UNCOMMITTED);
    }
    return Optional.empty();
  }
}
