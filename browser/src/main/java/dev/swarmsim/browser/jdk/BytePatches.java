package dev.swarmsim.browser.jdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Patch;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.MalformedInputException;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.InflaterInputStream;

/** Byte streams, buffers and charsets. */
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

  /** TeaVM throws on a write of no bytes. */
  @Patch("java.util.zip.DeflaterOutputStream")
  static class EmptyWrite {
    Deflater def;

    native void originalDeflate();

    protected void deflate() {
      if (!def.needsInput()) {
        originalDeflate();
      }
    }
  }

  /** TeaVM loses text around malformed input, and allocates large buffers for each string. */
  @Patch("java.nio.charset.Charset")
  static class DirectCoding {
    native String name();

    native ByteBuffer originalEncode(CharBuffer text);

    native CharBuffer originalDecode(ByteBuffer bytes);

    public ByteBuffer encode(CharBuffer text) {
      if (name().startsWith("UTF-16")) {
        return originalEncode(text);
      }
      boolean utf8 = name().equals("UTF-8");
      int limit = name().equals("ISO-8859-1") ? 0x100 : 0x80;
      char[] chars = new char[text.remaining()];
      text.get(chars);
      byte[] bytes = new byte[chars.length];
      int size = 0;
      for (int i = 0; i < chars.length; i++) {
        if (chars[i] < limit) {
          bytes[size++] = (byte) chars[i];
          continue;
        }
        int point = Character.codePointAt(chars, i);
        i += Character.charCount(point) - 1;
        if (!utf8 || (point >= 0xd800 && point <= 0xdfff)) {
          bytes[size++] = '?';
          continue;
        }
        bytes = bytes.length > chars.length ? bytes : Arrays.copyOf(bytes, 3 * chars.length);
        int following = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
        bytes[size++] = (byte) ((0xff80 >> following) | (point >> (6 * following)));
        while (following-- > 0) {
          bytes[size++] = (byte) (0x80 | ((point >> (6 * following)) & 0x3f));
        }
      }
      return ByteBuffer.wrap(bytes, 0, size);
    }

    /** Replaces each longest start of a sequence, and each encoded surrogate, with U+FFFD. */
    public CharBuffer decode(ByteBuffer buffer) {
      if (!name().equals("UTF-8")) {
        return originalDecode(buffer);
      }
      byte[] bytes = new byte[buffer.remaining()];
      buffer.get(bytes);
      char[] chars = new char[bytes.length];
      int size = 0;
      for (int i = 0; i < bytes.length; ) {
        int lead = bytes[i++] & 0xff;
        if (lead < 0xc2 || lead > 0xf4) {
          chars[size++] = (char) (lead < 0x80 ? lead : 0xfffd);
          continue;
        }
        int missing = lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3;
        int point = lead & (0x3f >> missing);
        int min = lead == 0xe0 ? 0xa0 : lead == 0xf0 ? 0x90 : 0x80;
        int max = lead == 0xf4 ? 0x8f : 0xbf;
        while (missing > 0
            && i < bytes.length
            && bytes[i] >= (byte) min
            && bytes[i] <= (byte) max) {
          point = (point << 6) | (bytes[i++] & 0x3f);
          missing--;
          min = 0x80;
          max = 0xbf;
        }
        boolean malformed = missing > 0 || (point >= 0xd800 && point <= 0xdfff);
        size += Character.toChars(malformed ? 0xfffd : point, chars, size);
      }
      return CharBuffer.wrap(chars, 0, size);
    }
  }

  /**
   * TeaVM has no UTF-32, which SnakeYAML looks up when it is loaded. ASCII rejects such a text at
   * its first character that needs more, and the parsers reject its zeros.
   */
  @Patch("java.nio.charset.Charset")
  static class MissingUtf32 {
    static native Charset originalForName(String name);

    public static Charset forName(String name) {
      return originalForName(name.startsWith("UTF-32") ? "US-ASCII" : name);
    }
  }

  /** TeaVM loops for ever at malformed input that its decoder reports. */
  @Patch("java.io.InputStreamReader")
  static class ReportedMalformedInput {
    InputStream stream;
    CharsetDecoder decoder;
    private CharBuffer whole;

    native int originalRead(char[] chars, int offset, int length);

    public int read(char[] chars, int offset, int length) throws IOException {
      if (!decoder.malformedInputAction().equals(CodingErrorAction.REPORT)) {
        return originalRead(chars, offset, length);
      }
      if (whole == null) {
        whole = CharBuffer.wrap(decode(stream.readAllBytes(), decoder.charset()).toCharArray());
      }
      int count = Math.min(length, whole.remaining());
      whole.get(chars, offset, count);
      return count == 0 && length > 0 ? -1 : count;
    }

    private String decode(byte[] bytes, Charset charset) throws MalformedInputException {
      String text;
      boolean isWhole;
      if (charset.name().startsWith("UTF-16")) {
        // TeaVM's UTF-16 does not keep surrogate pairs.
        int high = charset.name().endsWith("LE") ? 1 : 0;
        char[] units = new char[bytes.length / 2];
        for (int i = 0; i < units.length; i++) {
          units[i] = (char) ((bytes[2 * i + high] << 8) | (bytes[2 * i + 1 - high] & 0xff));
        }
        text = new String(units);
        isWhole = bytes.length % 2 == 0 && new String(text.getBytes(UTF_8), UTF_8).equals(text);
      } else {
        text = new String(bytes, charset);
        isWhole = Arrays.equals(bytes, text.getBytes(charset));
      }
      if (!isWhole) {
        throw new MalformedInputException(1);
      }
      return text;
    }
  }

  /** TeaVM reads at a negative index when the input ends before the trailer. */
  @Patch("java.util.zip.GZIPInputStream")
  abstract static class MissingTrailer extends InflaterInputStream {
    MissingTrailer() {
      super(null);
    }

    native void originalVerifyCrc();

    void verifyCrc() throws EOFException {
      if (len < 0) {
        throw new EOFException();
      }
      originalVerifyCrc();
    }
  }
}
