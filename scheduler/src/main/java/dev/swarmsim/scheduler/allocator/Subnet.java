package dev.swarmsim.scheduler.allocator;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * An IPv4 subnet, as in {@code 10.0.1.0/24}.
 *
 * @param base its first address, as a number
 * @param prefix how many leading bits its addresses share, from 0 to 32
 */
public record Subnet(long base, int prefix) {
  private static final int BITS = 32;
  private static final Pattern PREFIX = Pattern.compile("[0-9]{1,2}");

  /** Parses CIDR notation. Host bits are dropped, as in Docker. */
  public static Optional<Subnet> parse(String text) {
    int slash = text.indexOf('/');
    if (slash < 0 || !PREFIX.matcher(text.substring(slash + 1)).matches()) {
      return Optional.empty();
    }
    int prefix = Integer.parseInt(text.substring(slash + 1));
    OptionalLong address = Ipv4.parse(text.substring(0, slash));
    if (prefix > BITS || address.isEmpty()) {
      return Optional.empty();
    }
    long size = 1L << (BITS - prefix);
    return Optional.of(new Subnet(address.getAsLong() / size * size, prefix));
  }

  /** Returns the number of addresses, including the network and broadcast addresses. */
  public long size() {
    return 1L << (BITS - prefix);
  }

  /** Returns whether the address is in this subnet. */
  boolean contains(long address) {
    return address >= base && address < base + size();
  }

  /** Returns whether the text is a valid address in this subnet. */
  public boolean contains(String address) {
    OptionalLong number = Ipv4.parse(address);
    return number.isPresent() && contains(number.getAsLong());
  }

  /** Returns whether the two subnets share an address. */
  public boolean overlaps(Subnet other) {
    return base < other.base + other.size() && other.base < base + size();
  }

  /** Returns whether the other subnet lies entirely within this one. */
  public boolean contains(Subnet other) {
    return contains(other.base) && contains(other.base + other.size() - 1);
  }

  /** Returns the address at an offset from the base, as in {@code 10.0.1.3/24}. */
  public String address(long offset) {
    return Ipv4.format(base + offset) + "/" + prefix;
  }

  /**
   * Returns the inverse of {@link #address} for an address without prefix length; empty if it is
   * outside.
   */
  public OptionalLong offset(String address) {
    OptionalLong number = Ipv4.parse(address);
    return number.isPresent() && contains(number.getAsLong())
        ? OptionalLong.of(number.getAsLong() - base)
        : OptionalLong.empty();
  }

  @Override
  public String toString() {
    return Ipv4.format(base) + "/" + prefix;
  }
}
