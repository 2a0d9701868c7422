package dev.swarmsim.raft.storage;

/**
 * Runs CRC-32C backwards to locate a changed byte. The XOR of two checksums depends only on the
 * position and XOR of the differing bytes. Rewinding it over the bytes after a single change yields
 * that change.
 */
final class Crc32cStep {
  private static final int POLYNOMIAL = 0x82F63B78;
  private static final int BYTES = 256;

  /** Standard CRC table: the value XORed in when the low byte is shifted out. */
  private static final int[] ADDED = new int[BYTES];

  /** Inverse table: the shifted-out byte, indexed by the high byte of its table value. */
  private static final int[] SHIFTED_OUT = new int[BYTES];

  static {
    for (int value = 0; value < BYTES; value++) {
      int added = value;
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        added = (added >>> 1) ^ ((added & 1) == 0 ? 0 : POLYNOMIAL);
      }
      ADDED[value] = added;
      SHIFTED_OUT[added >>> 24] = value;
    }
  }

  private Crc32cStep() {}

  /** Rewinds a checksum difference over one byte that is equal in both inputs. */
  static int before(int difference) {
    int shiftedOut = SHIFTED_OUT[difference >>> 24];
    return ((difference ^ ADDED[shiftedOut]) << Byte.SIZE) | shiftedOut;
  }
}
