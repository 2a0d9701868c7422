package dev.swarmsim.raft.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.admission.Roster;
import dev.swarmsim.raft.wire.WireRoster;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A member's {@link Roster} on its disk: the magic "SRO1", a CRC-32C, and a {@code WireRoster}. It
 * lies in the log's directory, so that a copy or a loss of the log includes it.
 */
public final class RosterFile {
  static final String NAME = "roster";

  private static final int MAGIC = 0x53524F31;
  private static final int HEADER_BYTES = 8;

  private RosterFile() {}

  /**
   * Reads the roster; empty if the disk is new, or from a release before 0.7.0.
   *
   * @throws CorruptLogException if the file is damaged
   */
  public static Optional<Roster> read(Disk disk, String directory) {
    if (!disk.list(directory).contains(NAME)) {
      return Optional.empty();
    }
    String path = directory + "/" + NAME;
    byte[] file = disk.read(path);
    byte[] body = Arrays.copyOfRange(file, Math.min(HEADER_BYTES, file.length), file.length);
    if (!Arrays.equals(file, withHeader(body))) {
      throw new CorruptLogException(path, 0, "the list of the group's directories is damaged");
    }
    try {
      return Optional.of(Roster.fromWire(WireRoster.parseFrom(body)));
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new CorruptLogException(path, HEADER_BYTES, e.getMessage());
    }
  }

  /** Replaces the roster beside a log; durable on return. */
  public static void write(Disk disk, String directory, Roster roster) {
    SmallFile.replace(disk, directory, NAME, withHeader(roster.toWire().toByteArray()));
  }

  private static byte[] withHeader(byte[] body) {
    var checksum = new CRC32C();
    checksum.update(body);
    return ByteBuffer.allocate(HEADER_BYTES + body.length)
        .putInt(MAGIC)
        .putInt((int) checksum.getValue())
        .put(body)
        .array();
  }
}
