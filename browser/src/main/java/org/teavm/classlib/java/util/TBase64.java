package org.teavm.classlib.java.util;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.teavm.classlib.impl.Base64Impl;

/** Replaces TeaVM's class, which lacks MIME, accepts malformed input and does not pad for URLs. */
public final class TBase64 {
  private TBase64() {}

  public static Encoder getEncoder() {
    return new Encoder(false, true, 0, "");
  }

  public static Encoder getUrlEncoder() {
    return new Encoder(true, true, 0, "");
  }

  public static Encoder getMimeEncoder(int lineLength, byte[] separator) {
    return new Encoder(false, true, lineLength / 4 * 4, new String(separator, ISO_8859_1));
  }

  public static Decoder getDecoder() {
    return new Decoder(false, false);
  }

  public static Decoder getUrlDecoder() {
    return new Decoder(true, false);
  }

  public static Decoder getMimeDecoder() {
    return new Decoder(false, true);
  }

  /** Writes a single line if the line length is 0. */
  public record Encoder(boolean url, boolean pads, int lineLength, String separator) {
    public Encoder withoutPadding() {
      return new Encoder(url, false, lineLength, separator);
    }

    public ByteBuffer encode(ByteBuffer buffer) {
      byte[] bytes = new byte[buffer.remaining()];
      buffer.get(bytes);
      return ByteBuffer.wrap(encodeToString(bytes).getBytes(ISO_8859_1));
    }

    public String encodeToString(byte[] bytes) {
      byte[] digits =
          Base64Impl.encode(bytes, url ? Base64Impl.urlAlphabet : Base64Impl.alphabet, pads);
      var text = new StringBuilder(digits.length);
      for (int i = 0; i < digits.length; i++) {
        if (lineLength > 0 && i > 0 && i % lineLength == 0) {
          text.append(separator);
        }
        text.append((char) digits[i]);
      }
      return text.toString();
    }
  }

  /** For MIME, skips the characters outside the alphabet. */
  public record Decoder(boolean url, boolean mime) {
    public InputStream wrap(InputStream in) throws IOException {
      try {
        return new ByteArrayInputStream(decode(in.readAllBytes()));
      } catch (IllegalArgumentException malformed) {
        throw new IOException(malformed.getMessage(), malformed);
      }
    }

    public byte[] decode(String text) {
      return decode(text.getBytes(ISO_8859_1));
    }

    public byte[] decode(byte[] text) {
      int[] values = url ? Base64Impl.urlReverse : Base64Impl.reverse;
      byte[] digits = new byte[text.length];
      int count = 0;
      boolean padded = false;
      for (int i = 0; i < text.length; i++) {
        if (values[text[i] & 0xff] >= 0) {
          require(!padded);
          digits[count++] = text[i];
        } else if (text[i] == '=' && !padded) {
          require(count % 4 == 3 || (count % 4 == 2 && ++i < text.length && text[i] == '='));
          padded = true;
        } else {
          require(mime);
        }
      }
      require(count % 4 != 1);
      return Base64Impl.decode(Arrays.copyOf(digits, count), values);
    }

    private static void require(boolean valid) {
      if (!valid) {
        throw new IllegalArgumentException("malformed Base64");
      }
    }
  }
}
