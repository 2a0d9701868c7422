package dev.swarmsim.raft.admission;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.codec.WireTypes;
import dev.swarmsim.raft.wire.WireIntroduction;

/**
 * What a member adds to its messages while the receiver's roster may differ from its own.
 *
 * @param roster the sender's, as it is on its disk
 * @param last the end of the sender's log
 * @param configuration the latest membership in that log
 */
public record Introduction(Roster roster, LogPosition last, Configuration configuration) {
  /** Converts to protobuf. */
  public WireIntroduction toWire() {
    return WireIntroduction.newBuilder()
        .setRoster(roster.toWire())
        .setLast(WireTypes.toWire(last))
        .setConfiguration(WireTypes.toWire(configuration))
        .build();
  }

  /**
   * Converts from protobuf.
   *
   * @throws IllegalArgumentException if a field is invalid
   */
  public static Introduction fromWire(WireIntroduction wire) {
    return new Introduction(
        Roster.fromWire(wire.getRoster()),
        WireTypes.fromWire(wire.getLast()),
        WireTypes.fromWire(wire.getConfiguration()));
  }
}
