package dev.swarmsim.simulator.engine;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An IPv4 or IPv6 subnet, for the addresses of standalone containers.
 *
 * @param bits the length of an address: 32 or 128
 */
public record IpRange(BigInteger base, int prefix, int bits) {
  /** Parses CIDR notation. Host bits are dropped. */
  public static Optional<IpRange> parse(String text) {
    String[] parts = text.split("/", 2);
    int bits = text.contains(":") ? 128 : 32;
    if (parts.length < 2
        || !IpLiterals.isIp(parts[0])
        || !parts[1].matches("[0-9]{1,3}")
        || Integer.parseInt(parts[1]) > bits) {
      return Optional.empty();
    }
    int hostBits = bits - Integer.parseInt(parts[1]);
    return Optional.of(
        new IpRange(
            number(parts[0]).shiftRight(hostBits).shiftLeft(hostBits), bits - hostBits, bits));
  }

  private static BigInteger number(String address) {
    try {
      // A literal is parsed without a lookup.
      return new BigInteger(1, InetAddress.getByName(address).getAddress());
    } catch (UnknownHostException impossible) {
      throw new IllegalArgumentException("not an IP address: " + address, impossible);
    }
  }

  private BigInteger end() {
    return base.add(BigInteger.ONE.shiftLeft(bits - prefix));
  }

  public boolean contains(String address) {
    return (bits == 32 ? IpLiterals.isIpv4(address) : IpLiterals.isIpv6(address))
        && number(address).compareTo(base) >= 0
        && number(address).compareTo(end()) < 0;
  }

  /** Returns an address of this range in its shortest form. */
  public String canonical(String address) {
    return format(number(address));
  }

  /** Returns the addresses, without the network and broadcast address of the enclosing subnet. */
  public Stream<String> usable(IpRange subnet) {
    BigInteger last = last(subnet);
    return Stream.iterate(
            first(subnet), at -> at.compareTo(last) <= 0, at -> at.add(BigInteger.ONE))
        .map(this::format);
  }

  /** Returns {@link #usable} in descending order. */
  public Stream<String> usableFromTop(IpRange subnet) {
    BigInteger first = first(subnet);
    return Stream.iterate(
            last(subnet), at -> at.compareTo(first) >= 0, at -> at.subtract(BigInteger.ONE))
        .map(this::format);
  }

  private BigInteger first(IpRange subnet) {
    return base.max(subnet.base.add(BigInteger.ONE));
  }

  private BigInteger last(IpRange subnet) {
    return end().subtract(BigInteger.ONE).min(subnet.end().subtract(BigInteger.TWO));
  }

  private String format(BigInteger address) {
    int width = bits == 32 ? 8 : 16;
    var parts = new ArrayList<String>();
    for (int shift = bits - width; shift >= 0; shift -= width) {
      int part = address.shiftRight(shift).intValue() & ((1 << width) - 1);
      parts.add(Integer.toString(part, bits == 32 ? 10 : 16));
    }
    if (bits == 32) {
      return String.join(".", parts);
    }
    // The longest run of zeros is left out (RFC 5952).
    for (int length = parts.size(); length > 1; length--) {
      int at = Collections.indexOfSubList(parts, Collections.nCopies(length, "0"));
      if (at >= 0) {
        return String.join(":", parts.subList(0, at))
            + "::"
            + String.join(":", parts.subList(at + length, parts.size()));
      }
    }
    return String.join(":", parts);
  }
}
