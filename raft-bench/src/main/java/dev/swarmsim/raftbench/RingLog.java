package dev.swarmsim.raftbench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file of 64 MiB that is allocated once and then overwritten, so no sync changes metadata. */
final class RingLog {
  private static final int BYTES = 64 << 20;

  private final FileChannel file;
  private long position;

  RingLog(Path directory) throws IOException {
    file =
        FileChannel.open(
            directory.resolve("log"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    var zeros = ByteBuffer.allocateDirect(1 << 20);
    while (file.position() < BYTES) {
      file.write(zeros.clear());
    }
    file.force(true);
  }

  /** Writes all of a buffer, and returns its size. */
  int write(ByteBuffer bytes) throws IOException {
    int size = bytes.remaining();
    if (position + size > BYTES) {
      position = 0;
    }
    while (bytes.hasRemaining()) {
      position += file.write(bytes, position);
    }
    return size;
  }

  void sync() throws IOException {
    file.force(false);
  }
}
