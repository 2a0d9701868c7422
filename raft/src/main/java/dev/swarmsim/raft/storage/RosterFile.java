package dev.swarmsim.raft.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.admission.Roster;
import dev.swarmsim.raft.wire.WireRoster;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/** A member's {@link Roster} on its disk: the magic "SRO1", a CRC-32C, and a {@code WireRoster}. */
public final class RosterFile {
  /** Not the log's directory: the file must show that a deleted log has existed. */
  private static final String DIRECTORY = "owner";

  private static final String NAME = "roster";
  private static final String PATH = DIRECTORY + "/" + NAME;
  private static final int MAGIC = 0x53524F31;
  private static final int HEADER_BYTES = 8;

  private RosterFile() {}

  /**
   * Reads the roster; empty if the disk is new, or from a release before 0.7.0.
   *
   * @throws CorruptLogException if the file is damaged
   */
  public static Optional<Roster> read(Disk disk) {
    if (!disk.list(DIRECTORY).contains(NAME)) {
      return Optional.empty();
    }
    byte[] file = disk.read(PATH);
    byte[] body = Arrays.copyOfRange(file, Math.min(HEADER_BYTES, file.length), file.length);
    if (!Arrays.equals(file, withHeader(body))) {
      throw new CorruptLogException(PATH, 0, "the list of the group's directories is damaged");
    }
    try {
      return Optional.of(Roster.fromWire(WireRoster.parseFrom(body)));
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new CorruptLogException(PATH, HEADER_BYTES, e.getMessage());
    }
  }

  /** Replaces the roster of a disk that has an owner; durable on return. */
  public static void write(Disk disk, Roster roster) {
    SmallFile.replace(disk, DIRECTORY, NAME, withHeader(roster.toWire().toByteArray()));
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
