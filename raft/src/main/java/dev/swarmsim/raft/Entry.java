package dev.swarmsim.raft;

import com.google.protobuf.ByteString;

/**
 * One entry of the replicated log.
 *
 * @param index consecutive, starting at 1
 * @param term term of the leader that created the entry
 * @param payload content of the entry
 */
public record Entry(long index, long term, Payload payload) {

  /** Content of an entry. */
  public sealed interface Payload {}

  /** A leader's empty first entry. Committing it also commits the entries of earlier terms (§8). */
  public record Noop() implements Payload {}

  /** A command for the application's state machine, opaque to Raft. */
  public record Command(ByteString data) implements Payload {}

  /** The group's membership from this entry on (§6; dissertation §4.1). */
  public record Membership(Configuration configuration) implements Payload {}

  /** Returns the index and term of this entry. */
  public LogPosition position() {
    return new LogPosition(index, term);
  }
}
