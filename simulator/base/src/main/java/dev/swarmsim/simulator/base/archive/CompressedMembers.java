package dev.swarmsim.simulator.base.archive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Decompresses all members of a gzip or bzip2 file, which only zeros may follow.
 *
 * <p>The JDK takes a damaged header of a later member for the end of the file. Commons Compress
 * rejects the zeros with which BSD's tar pads its standard output.
 */
final class CompressedMembers extends InputStream {
  /** Opens one member. Its stream verifies the checksum, and consumes nothing after the member. */
  @FunctionalInterface
  interface Format {
    InputStream open(InputStream in) throws IOException;
  }

  private final BufferedInputStream in;
  private final Format format;
  private InputStream member;

  CompressedMembers(BufferedInputStream in, Format format) throws IOException {
    this.in = in;
    this.format = format;
    this.member = format.open(in);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = member.read(buffer, offset, length);
    while (count < 0 && hasNextMember()) {
      member = format.open(in);
      count = member.read(buffer, offset, length);
    }
    return count;
  }

  private boolean hasNextMember() throws IOException {
    in.mark(1);
    int next = in.read();
    in.reset();
    if (next > 0) {
      return true;
    }
    ArchiveFiles.requireOnlyPadding(in);
    return false;
  }

  @Override
  public void close() throws IOException {
    try (in) {
      member.close();
    }
  }
}
