package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.allocator.Cidr;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises IP and MAC addresses as Go's package {@code net} does. */
public final class IpLiterals {
  private static final Pattern MAC =
      Pattern.compile(
          "\\p{XDigit}{2}([:-])\\p{XDigit}{2}(\\1\\p{XDigit}{2}){4}|\\p{XDigit}{4}(\\.\\p{XDigit}{4}){2}");

  private IpLiterals() {}

  public static boolean isIp(String text) {
    return isIpv4(text) || isIpv6(text);
  }

  public static boolean isIpv4(String text) {
    return !text.contains(":") && Cidr.address(text).isPresent();
  }

  /** An IPv6 address may end with an IPv4 address. */
  public static boolean isIpv6(String text) {
    int last = text.lastIndexOf(':') + 1;
    return last > 0
        && Cidr.address(isIpv4(text.substring(last)) ? text.substring(0, last) + "0:0" : text)
            .isPresent();
  }

  /** Returns a MAC address in the form {@code 02:42:ac:11:00:02}; empty if it is malformed. */
  public static Optional<String> mac(String text) {
    return Optional.of(text)
        .filter(MAC.asMatchPredicate())
        .map(valid -> valid.replaceAll("[-:.]", "").replaceAll("(..)(?!$)", "$1:"))
        .map(valid -> valid.toLowerCase(Locale.ROOT));
  }
}
