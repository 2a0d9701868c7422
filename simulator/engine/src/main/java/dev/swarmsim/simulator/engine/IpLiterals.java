package dev.swarmsim.simulator.engine;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises IP and MAC addresses as Go's package {@code net} does. */
public final class IpLiterals {
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
  private static final Pattern GROUPS =
      Pattern.compile("(\\p{XDigit}{1,4}(:\\p{XDigit}{1,4}){0,7})?");
  private static final Pattern MAC =
      Pattern.compile(
          "\\p{XDigit}{2}([:-])\\p{XDigit}{2}(\\1\\p{XDigit}{2}){4}|\\p{XDigit}{4}(\\.\\p{XDigit}{4}){2}");

  private IpLiterals() {}

  public static boolean isIp(String text) {
    return isIpv4(text) || isIpv6(text);
  }

  public static boolean isIpv4(String text) {
    return IPV4.matcher(text).matches();
  }

  public static boolean isIpv6(String text) {
    int last = text.lastIndexOf(':') + 1;
    String hex = last > 0 && isIpv4(text.substring(last)) ? text.substring(0, last) + "0:0" : text;
    String[] halves = hex.split("::", -1);
    long groups = Stream.of(hex.split(":", -1)).filter(group -> !group.isEmpty()).count();
    return Stream.of(halves).allMatch(half -> GROUPS.matcher(half).matches())
        && (halves.length == 1 ? groups == 8 : halves.length == 2 && groups < 8);
  }

  /** Returns a MAC address in the form {@code 02:42:ac:11:00:02}; empty if it is malformed. */
  public static Optional<String> mac(String text) {
    return Optional.of(text)
        .filter(MAC.asMatchPredicate())
        .map(valid -> valid.replaceAll("[-:.]", "").replaceAll("(..)(?!$)", "$1:"))
        .map(valid -> valid.toLowerCase(Locale.ROOT));
  }
}
