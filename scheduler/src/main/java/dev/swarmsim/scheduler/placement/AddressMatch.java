package dev.swarmsim.scheduler.placement;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Matches a node's address against an IP address or subnet, without DNS lookups. */
final class AddressMatch {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
  // Must be strict: an octet out of range would be treated as a host name and resolved.
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
  private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");

  private AddressMatch() {}

  /** Returns an address without its port. */
  static String host(String address) {
    int colon = address.lastIndexOf(':');
    return colon > 0 && address.indexOf(':') == colon ? address.substring(0, colon) : address;
  }

  /** Evaluates a {@code node.ip} constraint. A malformed value never matches. */
  static boolean holds(String requested, String actual, boolean equal) {

    Optional<byte[]> own = parse(actual);
    Optional<byte[]> single = parse(requested);
    if (single.isPresent()) {
      return equal == (own.isPresent() && Arrays.equals(single.get(), own.get()));
    }
    int slash = requested.indexOf('/');
    Optional<byte[]> subnet = slash < 0 ? Optional.empty() : parse(requested.substring(0, slash));
    int bits = slash < 0 ? -1 : prefixLength(requested.substring(slash + 1));
    if (subnet.isEmpty() || bits < 0 || bits > 8 * subnet.get().length) {
      return false;
    }
    return equal == (own.isPresent() && sharePrefix(subnet.get(), own.get(), bits));
  }

  private static Optional<byte[]> parse(String text) {
    if (!IPV4.matcher(text).matches() && !IPV6.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.getByName(text).getAddress());
    } catch (UnknownHostException malformed) {
      return Optional.empty();
    }
  }

  private static int prefixLength(String text) {
    return text.matches("\\d{1,3}") ? Integer.parseInt(text) : -1;
  }

  private static boolean sharePrefix(byte[] a, byte[] b, int bits) {
    if (a.length != b.length) {
      return false;
    }
    for (int bit = 0; bit < bits; bit++) {
      int mask = 0x80 >> (bit % 8);
      if ((a[bit / 8] & mask) != (b[bit / 8] & mask)) {
        return false;
      }
    }
    return true;
  }
}
