package dev.swarmsim.scheduler.allocator;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An IPv4 or IPv6 subnet, or a single address, for validation and for standalone containers.
 * Addresses for tasks come from a {@link Subnet}.
 *
 * @param base its first address, as a number
 * @param prefix how many leading bits its addresses share
 */
public record Cidr(boolean ipv6, BigInteger base, int prefix) {
  private static final Pattern GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");
  private static final Pattern PREFIX = Pattern.compile("[0-9]{1,3}");
  private static final int GROUPS = 8;
  private static final int GROUP_BITS = 16;

  /** Parses CIDR notation. Host bits are dropped, as in Docker. */
  public static Optional<Cidr> parse(String text) {
    int slash = text.indexOf('/');
    if (slash < 0 || !PREFIX.matcher(text.substring(slash + 1)).matches()) {
      return Optional.empty();
    }
    int prefix = Integer.parseInt(text.substring(slash + 1));
    return address(text.substring(0, slash))
        .filter(address -> prefix <= address.prefix)
        .map(address -> address.widenedTo(prefix));
  }

  /** Parses an address without prefix length. */
  public static Optional<Cidr> address(String text) {
    if (text.contains(":")) {
      return parseIpv6(text).map(number -> new Cidr(true, number, GROUPS * GROUP_BITS));
    }
    return Ipv4.parse(text).stream()
        .mapToObj(number -> new Cidr(false, BigInteger.valueOf(number), Integer.SIZE))
        .findFirst();
  }

  private static Optional<BigInteger> parseIpv6(String text) {
    String[] halves = text.split("::", -1);
    var groups = new ArrayList<>(groups(halves[0]));
    if (halves.length == 2) {
      List<String> tail = groups(halves[1]);
      groups.addAll(Collections.nCopies(Math.max(1, GROUPS - groups.size() - tail.size()), "0"));
      groups.addAll(tail);
    }
    if (halves.length > 2
        || groups.size() != GROUPS
        || !groups.stream().allMatch(GROUP.asMatchPredicate())) {
      return Optional.empty();
    }
    return groups.stream()
        .map(group -> new BigInteger(group, 16))
        .reduce((high, low) -> high.shiftLeft(GROUP_BITS).or(low));
  }

  private static List<String> groups(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(":", -1));
  }

  private Cidr widenedTo(int shorter) {
    int hostBits = (ipv6 ? GROUPS * GROUP_BITS : Integer.SIZE) - shorter;
    return new Cidr(ipv6, base.shiftRight(hostBits).shiftLeft(hostBits), shorter);
  }

  /** Returns whether the other subnet lies entirely within this one. */
  public boolean contains(Cidr other) {
    return ipv6 == other.ipv6 && prefix <= other.prefix && other.widenedTo(prefix).equals(this);
  }

  /** Returns whether the text is a valid address in this subnet. */
  public boolean contains(String address) {
    return address(address).filter(this::contains).isPresent();
  }

  /** Returns whether the two subnets share an address. */
  public boolean overlaps(Cidr other) {
    return contains(other) || other.contains(this);
  }

  /** Returns the default gateway: the first address of the range, but not the network address. */
  public String firstHost(Cidr range) {
    return format(
        contains(range) ? range.base.max(base.add(BigInteger.ONE)) : base.add(BigInteger.ONE));
  }

  /** Returns the addresses of a range within this subnet that a host can have, in either order. */
  public Stream<String> hosts(Cidr range, boolean descending) {
    Cidr within = contains(range) ? range : this;
    BigInteger first = within.base.max(base.add(BigInteger.ONE));
    BigInteger last = within.last().min(last().subtract(BigInteger.ONE));
    return Stream.iterate(
            descending ? last : first,
            at -> at.compareTo(first) >= 0 && at.compareTo(last) <= 0,
            at -> at.add(BigInteger.valueOf(descending ? -1 : 1)))
        .map(this::format);
  }

  private BigInteger last() {
    int hostBits = (ipv6 ? GROUPS * GROUP_BITS : Integer.SIZE) - prefix;
    return base.add(BigInteger.ONE.shiftLeft(hostBits)).subtract(BigInteger.ONE);
  }

  /** Returns the first address in its shortest form. */
  public String firstAddress() {
    return format(base);
  }

  /**
   * Formats as in RFC 5952: the first of the longest runs of two or more zero groups is left out.
   */
  private String format(BigInteger address) {
    if (!ipv6) {
      return Ipv4.format(address.longValue());
    }
    var text = new StringBuilder(":");
    for (int group = GROUPS - 1; group >= 0; group--) {
      text.append(Integer.toHexString(address.shiftRight(group * GROUP_BITS).intValue() & 0xffff))
          .append(':');
    }
    for (int zeros = GROUPS; zeros >= 2; zeros--) {
      String run = ":0".repeat(zeros) + ":";
      int at = text.indexOf(run);
      if (at >= 0) {
        text.replace(at, at + run.length(), "::");
        break;
      }
    }
    return text.toString().replaceAll("^:(?!:)|(?<!:):$", "");
  }

  @Override
  public String toString() {
    return format(base) + "/" + prefix;
  }
}
