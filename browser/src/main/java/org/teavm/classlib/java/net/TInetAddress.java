package org.teavm.classlib.java.net;

import java.net.UnknownHostException;
import java.util.HexFormat;

/** Parses literals of IPv4 and IPv6 (RFC 4291 §2.2), for constraints. It resolves no names. */
public final class TInetAddress {
  private static final String MAPPED_IPV4 = "00000000000000000000ffff";

  private final String hex;

  private TInetAddress(String hex) {
    this.hex = hex;
  }

  public static TInetAddress getByName(String text) throws UnknownHostException {
    if (!text.contains(":")) {
      return new TInetAddress(ipv4(text));
    }
    String[] halves = text.replaceFirst("^\\[(.*)\\]$", "$1").split("::", 2);
    String hex = groups(halves[0], halves.length == 1);
    if (halves.length == 2) {
      String end = groups(halves[1], true);
      hex += "0".repeat(Math.max(4, 32 - hex.length() - end.length())) + end;
    }
    require(hex.length() == 32, text);
    return new TInetAddress(hex.startsWith(MAPPED_IPV4) ? hex.substring(24) : hex);
  }

  public byte[] getAddress() {
    return HexFormat.of().parseHex(hex);
  }

  private static String groups(String text, boolean endsAddress) throws UnknownHostException {
    var hex = new StringBuilder();
    String[] groups = text.isEmpty() ? new String[0] : text.split(":", -1);
    for (int i = 0; i < groups.length; i++) {
      if (groups[i].matches("0*\\p{XDigit}{1,4}")) {
        hex.append("%04x".formatted(Integer.parseInt(groups[i], 16)));
      } else {
        require(endsAddress && i == groups.length - 1, text);
        hex.append(ipv4(groups[i]));
      }
    }
    return hex.toString();
  }

  private static String ipv4(String text) throws UnknownHostException {
    require(text.matches("\\d{1,3}(\\.\\d{1,3}){3}"), text);
    var hex = new StringBuilder();
    for (String part : text.split("\\.", -1)) {
      hex.append("%02x".formatted(Integer.parseInt(part)));
    }
    require(hex.length() == 8, text);
    return hex.toString();
  }

  private static void require(boolean valid, String text) throws UnknownHostException {
    if (!valid) {
      throw new UnknownHostException(text + " is no IP address, and a browser resolves no names");
    }
  }
}
