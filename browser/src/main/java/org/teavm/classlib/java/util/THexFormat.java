package org.teavm.classlib.java.util;

/** Lowercase hexadecimal text without delimiters, for digests and ids. */
public final class THexFormat {
  private THexFormat() {}

  public static THexFormat of() {
    return new THexFormat();
  }

  public String formatHex(byte[] bytes) {
    return formatHex(bytes, 0, bytes.length);
  }

  public String formatHex(byte[] bytes, int from, int to) {
    var text = new StringBuilder(2 * (to - from));
    for (int i = from; i < to; i++) {
      text.append(Character.forDigit((bytes[i] >> 4) & 15, 16));
      text.append(Character.forDigit(bytes[i] & 15, 16));
    }
    return text.toString();
  }

  public String toHexDigits(long value) {
    String digits = Long.toHexString(value);
    return "0".repeat(16 - digits.length()) + digits;
  }

  public byte[] parseHex(CharSequence text) {
    if (text.length() % 2 != 0) {
      throw new IllegalArgumentException("string length not even: " + text.length());
    }
    byte[] bytes = new byte[text.length() / 2];
    for (int i = 0; i < text.length(); i++) {
      int digit = text.charAt(i) < 128 ? Character.digit(text.charAt(i), 16) : -1;
      if (digit < 0) {
        throw new NumberFormatException("not a hexadecimal digit: " + text.charAt(i));
      }
      bytes[i / 2] = (byte) (bytes[i / 2] * 16 + digit);
    }
    return bytes;
  }
}
