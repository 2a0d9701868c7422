package dev.swarmsim.simulator.machine.check;

import com.google.protobuf.ByteString;
import java.util.zip.CRC32C;

/**
 * Computes the checksums of a Raft group's commands. On the direct wire all members write the same
 * object, which is then read only once.
 */
final class CommandChecksums {
  private static final int RECENT = 16;

  // By log index, modulo the length.
  private final ByteString[] commands = new ByteString[RECENT];
  private final long[] checksums = new long[RECENT];

  private final CRC32C crc = new CRC32C();
  private byte[] copy = {};

  /** Returns the checksum of the command at a log index. */
  @SuppressWarnings("ReferenceEquality") // An equal copy is only read again.
  long of(long index, ByteString command) {
    int slot = (int) index & (RECENT - 1);
    if (commands[slot] != command) {
      commands[slot] = command;
      checksums[slot] = compute(command);
    }
    return checksums[slot];
  }

  /** Uses the processor's CRC instruction; {@code hashCode} reads one byte at a time. */
  private long compute(ByteString command) {
    int size = command.size();
    if (copy.length < size) {
      copy = new byte[2 * size];
    }
    command.copyTo(copy, 0);
    crc.reset();
    crc.update(copy, 0, size);
    return crc.getValue();
  }
}
