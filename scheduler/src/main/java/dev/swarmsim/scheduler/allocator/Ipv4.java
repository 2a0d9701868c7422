package dev.swarmsim.scheduler.allocator;

import java.util.OptionalLong;

/** IPv4 addresses as numbers from 0 to 2^32 - 1. */
final class Ipv4 {
  private static final int PARTS = 4;
  private static final int PART_BITS = 8;
  private static final int MAX_OCTET = 255;
  private static final int NO_DIGIT = -1;

  private Ipv4() {}

  /** Parses an address such as {@code 10.0.0.1}; empty if it is malformed. */
  static OptionalLong parse(String text) {
    long address = 0;
    int part = NO_DIGIT;
    int parts = 1;
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == '.' && part != NO_DIGIT && parts < PARTS) {
        address = address << PART_BITS | part;
        part = NO_DIGIT;
        parts++;
      } else if (character >= '0' && character <= '9' && part != 0) {
        part = Math.max(part, 0) * 10 + character - '0';
        if (part > MAX_OCTET) {
          return OptionalLong.empty();
        }
      } else {
        return OptionalLong.empty();
      }
    }
    return parts == PARTS && part != NO_DIGIT
        ? OptionalLong.of(address << PART_BITS | part)
        : OptionalLong.empty();
  }

  static String format(long address) {
    return ((address >> (3 * PART_BITS)) & MAX_OCTET)
        + "."
        + ((address >> (2 * PART_BITS)) & MAX_OCTET)
        + "."
        + ((address >> PART_BITS) & MAX_OCTET)
        + "."
        + (address & MAX_OCTET);
  }
}
