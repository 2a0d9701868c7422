package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.session.wire.WireSessionCommand;
import dev.swarmsim.raft.session.wire.WireUpkeep;
import java.util.Optional;

/**
 * The command that limits cached results and ends sessions. It is no {@link SessionCommand}, which
 * gains no case, and which a client could send before all members can apply it.
 *
 * @param maxResultBytes the limit from this entry on, at least 1
 * @param closeSession the session to end, or 0
 */
public record SessionUpkeep(long maxResultBytes, long closeSession) {
  /** The version of the replicated logic that has this command. */
  static final int VERSION = 1;

  /** Encodes the command for the log. */
  public ByteString encode() {
    var upkeep =
        WireUpkeep.newBuilder().setMaxResultBytes(maxResultBytes).setCloseSession(closeSession);
    return WireSessionCommand.newBuilder().setUpkeep(upkeep).build().toByteString();
  }

  /** Decodes the output of {@link #encode}; empty for any other bytes. */
  public static Optional<SessionUpkeep> decode(ByteString bytes) {
    try {
      WireUpkeep wire = WireSessionCommand.parseFrom(bytes).getUpkeep();
      return wire.getMaxResultBytes() < 1
          ? Optional.empty()
          : Optional.of(new SessionUpkeep(wire.getMaxResultBytes(), wire.getCloseSession()));
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }
}
