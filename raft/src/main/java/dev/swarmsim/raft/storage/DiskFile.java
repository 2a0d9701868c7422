package dev.swarmsim.raft.storage;

import java.util.Arrays;

/** A file that is open for writing. Errors are {@link DiskException}. */
public interface DiskFile extends AutoCloseable {
  /** Writes all bytes at an offset; a gap before it reads as zeros. */
  void write(long offset, byte[] bytes);

  /** Writes the first {@code length} bytes; the array can be reused on return. */
  default void write(long offset, byte[] bytes, int length) {
    write(offset, Arrays.copyOf(bytes, length));
  }

  /** Writes the first {@code length} bytes and then this many zeros. */
  default void write(long offset, byte[] bytes, int length, int zeros) {
    byte[] padded = new byte[length + zeros];
    System.arraycopy(bytes, 0, padded, 0, length);
    write(offset, padded);
  }

  /** Truncates the file; the new length must not exceed the current one. */
  void truncate(long lengthBytes);

  /**
   * Makes content and length durable, but not necessarily timestamps or owner. Never retry a failed
   * sync.
   */
  void sync();

  /** Closes the file without syncing; never fails. */
  @Override
  void close();
}
