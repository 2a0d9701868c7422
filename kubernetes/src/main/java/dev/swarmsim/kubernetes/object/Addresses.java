package dev.swarmsim.kubernetes.object;

import java.util.regex.Pattern;

/** IPv4 addresses as numbers. */
public final class Addresses {
  private static final Pattern FORM =
      Pattern.compile(
          "((25[0-5]|(2[0-4]|1[0-9]|[1-9]?)[0-9])\\.){3}(25[0-5]|(2[0-4]|1[0-9]|[1-9]?)[0-9])");

  private Addresses() {}

  public static boolean isValid(String text) {
    return FORM.matcher(text).matches();
  }

  /** Reads a valid address; a prefix length after it is ignored. */
  public static long parse(String text) {
    long address = 0;
    for (String part : text.split("/", -1)[0].split("\\.", -1)) {
      address = address << 8 | Integer.parseInt(part);
    }
    return address;
  }

  public static String format(long address) {
    return (address >> 24)
        + "."
        + (address >> 16 & 255)
        + "."
        + (address >> 8 & 255)
        + "."
        + (address & 255);
  }

  /** Returns whether a text is a range of IPv4 addresses, such as {@code 10.0.0.0/8}. */
  public static boolean isRange(String text) {
    return text.matches("[^/]+/([12]?[0-9]|3[0-2])")
        && isValid(text.substring(0, text.indexOf('/')));
  }

  /** Returns the length of the prefix of a range. */
  public static int prefixLength(String range) {
    return Integer.parseInt(range.substring(range.indexOf('/') + 1));
  }

  /** Returns whether an IPv4 range has an address; false if either is something else. */
  public static boolean contains(String range, String address) {
    return isRange(range)
        && isValid(address)
        && (parse(range.substring(0, range.indexOf('/'))) ^ parse(address))
                >> (32 - prefixLength(range))
            == 0;
  }
}
