package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Addresses;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates ports, and IP addresses and ranges of both families. */
final class AddressRules {
  private static final Pattern IPV4 = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9}){3}");
  private static final Pattern GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");

  /** An address of 32 or 128 bits, and how many of them are its prefix. */
  record Range(BigInteger address, int bits, int prefix) {
    boolean contains(Range other) {
      return bits == other.bits
          && address.xor(other.address).shiftRight(bits - prefix).signum() == 0;
    }

    boolean isIn(String... ranges) {
      return Stream.of(ranges).anyMatch(text -> range(text).orElseThrow().contains(this));
    }
  }

  private AddressRules() {}

  /** Reads an address. As in Kubernetes, numbers may have leading zeros. */
  static Optional<Range> address(String text) {
    if (IPV4.matcher(text).matches()) {
      return Stream.of(text.split("\\.", -1)).allMatch(part -> Integer.parseInt(part) < 256)
          ? Optional.of(new Range(BigInteger.valueOf(Addresses.parse(text)), 32, 32))
          : Optional.empty();
    }
    String[] halves = text.split("::", -1);
    List<String> head = groups(halves[0]);
    List<String> tail = halves.length == 2 ? groups(halves[1]) : List.of();
    int missing = 8 - head.size() - tail.size();
    if (halves.length > 2 || (halves.length == 2 ? missing < 1 : missing != 0)) {
      return Optional.empty();
    }
    BigInteger address = BigInteger.ZERO;
    for (String group :
        Stream.of(head, Collections.nCopies(missing, "0"), tail).flatMap(List::stream).toList()) {
      if (!GROUP.matcher(group).matches()) {
        return Optional.empty();
      }
      address = address.shiftLeft(16).or(new BigInteger(group, 16));
    }
    return Optional.of(new Range(address, 128, 128));
  }

  /** Returns the groups of an IPv6 address, of which the last two may be written as in IPv4. */
  private static List<String> groups(String text) {
    var groups = new ArrayList<>(text.isEmpty() ? List.<String>of() : List.of(text.split(":", -1)));
    if (!groups.isEmpty() && Addresses.isValid(groups.getLast())) {
      long last = Addresses.parse(groups.removeLast());
      groups.addAll(List.of(Long.toHexString(last >> 16), Long.toHexString(last & 0xffff)));
    }
    return groups;
  }

  static Optional<Range> range(String text) {
    String[] parts = text.split("/", -1);
    return parts.length != 2 || !parts[1].matches("[0-9]{1,3}")
        ? Optional.empty()
        : address(parts[0])
            .map(one -> new Range(one.address(), one.bits(), Integer.parseInt(parts[1])))
            .filter(one -> one.prefix() <= one.bits());
  }

  static Optional<Range> checkAddress(Part address) {
    Optional<Range> read = address(address.text());
    address
        .asText()
        .invalidIf(read.isEmpty(), "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
    return read;
  }

  static Optional<Range> checkRange(Part range) {
    Optional<Range> read = range(range.text());
    range
        .asText()
        .invalidIf(
            read.isEmpty(), "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)");
    return read;
  }

  /** Checks an address to which other nodes must be able to send traffic. */
  static void checkReachable(Part part) {
    checkAddress(part)
        .ifPresent(address -> {
          part.invalidIf(
              address.address().signum() == 0, "may not be unspecified (" + part.text() + ")");
          part.invalidIf(
              address.isIn("127.0.0.0/8", "::1/128"),
              "may not be in the loopback range (127.0.0.0/8, ::1/128)");
          part.invalidIf(
              address.isIn("169.254.0.0/16", "fe80::/10"),
              "may not be in the link-local range (169.254.0.0/16, fe80::/10)");
          part.invalidIf(
              address.isIn("224.0.0.0/24", "ff02::/16"),
              "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
        });
  }

  /** Returns whether there is one address, or one of each family. */
  static boolean hasOnePerFamily(List<String> addresses) {
    return addresses.stream().map(one -> one.contains(":")).distinct().count() == addresses.size();
  }

  static void checkNoAddress(Part host) {
    host.invalidIf(address(host.text()).isPresent(), "must be a DNS name, not an IP address");
  }

  /** Checks the number or the name of a port. */
  static void checkPort(Part port) {
    if (port.value() instanceof String) {
      port.matches(NameRules::portName);
    } else {
      port.between(1, 65_535);
    }
  }

  static void checkProtocol(Part port) {
    port.at("protocol").oneOf("SCTP", "TCP", "UDP");
  }

  /** Returns Kubernetes' warning about a range of IPv4 with bits beyond its prefix. */
  static List<String> rangeAdvice(Part part) {
    return range(part.text())
        .filter(range ->
            range.bits() == 32
                && range.address().signum() > 0
                && range.address().getLowestSetBit() < 32 - range.prefix())
        .map(range -> {
          long address = range.address().longValue();
          int hostBits = 32 - range.prefix();
          return "%s: CIDR value \"%s\" is ambiguous in this context (should be \"%s/%d\" or \"%s/32\"?)"
              .formatted(
                  part.path(),
                  part.text(),
                  Addresses.format(address >> hostBits << hostBits),
                  range.prefix(),
                  Addresses.format(address));
        })
        .stream()
        .toList();
  }
}
