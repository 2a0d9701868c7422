package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Patch;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/** Byte streams and buffers. */
final class BytePatches {
  private BytePatches() {}

  /** A method of Java 11. */
  @Addition("java.io.ByteArrayOutputStream")
  abstract static class WholeArrayWrite extends OutputStream {
    public void writeBytes(byte[] bytes) throws IOException {
      write(bytes, 0, bytes.length);
    }
  }

  /** TeaVM's bulk reads do not advance, and a read of no bytes reports the end. */
  @Patch("java.io.ByteArrayInputStream")
  static class ArrayReads {
    byte[] buf;
    int pos, count;

    native int originalRead(byte[] bytes, int offset, int length);

    public int read(byte[] bytes, int offset, int length) {
      return length == 0 && pos < count ? 0 : originalRead(bytes, offset, length);
    }

    public byte[] readNBytes(int length) {
      int start = pos;
      pos += Math.min(length, count - pos);
      return Arrays.copyOfRange(buf, start, pos);
    }

    public byte[] readAllBytes() {
      return readNBytes(Integer.MAX_VALUE);
    }
  }

  /** TeaVM's loops never end when the array is full or the stream is too short. */
  @Patch("java.io.InputStream")
  static class CountedReads {
    native int read();

    native byte[] readNBytes(int length);

    public int readNBytes(byte[] bytes, int offset, int length) {
      byte[] part = readNBytes(length);
      System.arraycopy(part, 0, bytes, offset, part.length);
      return part.length;
    }

    public void skipNBytes(long count) throws EOFException {
      for (long i = 0; i < count; i++) {
        if (read() < 0) {
          throw new EOFException();
        }
      }
    }
  }

  /** A method of Java 13. */
  @Addition("java.nio.ByteBuffer")
  static class AbsoluteSlice {
    native ByteBuffer duplicate();

    public ByteBuffer slice(int index, int length) {
      ByteBuffer copy = duplicate();
      Objects.checkFromIndexSize(index, length, copy.limit());
      return copy.position(index).limit(index + length).slice();
    }
  }
}
