package dev.swarmsim.server.classroom;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/** Finds the URLs at which students reach a listener. */
final class JoinUrls {
  private JoinUrls() {}

  /** Returns one URL, or for the wildcard address one for each IPv4 address of this machine. */
  static List<String> of(InetSocketAddress bound, boolean tls) throws SocketException {
    List<InetAddress> addresses =
        bound.getAddress().isAnyLocalAddress() ? external() : List.of(bound.getAddress());
    return addresses.stream()
        .map(
            address -> (tls ? "https://" : "http://") + host(address) + ":" + bound.getPort() + "/")
        .toList();
  }

  private static String host(InetAddress address) {
    return address instanceof Inet4Address
        ? address.getHostAddress()
        : "[" + address.getHostAddress() + "]";
  }

  private static List<InetAddress> external() throws SocketException {
    var addresses = new ArrayList<InetAddress>();
    for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
      // Bridges for containers and virtual machines cannot be reached from the room.
      if (device.isUp()
          && !device.isLoopback()
          && !device.getName().matches("(docker|br-|virbr).*")) {
        device.inetAddresses().filter(Inet4Address.class::isInstance).forEach(addresses::add);
      }
    }
    return addresses.isEmpty() ? List.of(InetAddress.getLoopbackAddress()) : addresses;
  }
}
