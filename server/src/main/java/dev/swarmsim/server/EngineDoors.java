package dev.swarmsim.server;

import dev.swarmsim.server.http.Certificates;
import dev.swarmsim.server.http.Door;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Listeners of one node's Engine API: a TCP port and an optional Unix socket. */
final class EngineDoors {
  private final HttpHandler api;
  private final HttpServer server;
  private final Optional<Certificates> certificates;
  private final Optional<Path> socket;
  private final List<Door> open = new ArrayList<>();
  private InetSocketAddress address;

  private EngineDoors(
      HttpHandler api,
      HttpServer server,
      Optional<Certificates> certificates,
      InetSocketAddress address,
      Optional<Path> socket) {
    this.api = api;
    this.server = server;
    this.certificates = certificates;
    this.address = address;
    this.socket = socket;
  }

  /** Starts listening. */
  static EngineDoors open(
      HttpHandler api,
      HttpServer server,
      Optional<Certificates> certificates,
      InetSocketAddress address,
      Optional<Path> socket)
      throws IOException {
    var doors = new EngineDoors(api, server, certificates, address, socket);
    doors.open();
    return doors;
  }

  private void open() throws IOException {
    Door port =
        certificates.isPresent()
            ? server.open(address, certificates.get(), api)
            : server.open(address, api);
    open.add(port);
    // Keep the port that the system chose, so that the node has the same one after a restart.
    address = port.address();
    if (socket.isPresent()) {
      open.add(server.open(socket.get(), api));
    }
  }

  InetSocketAddress address() {
    return address;
  }

  Optional<Path> socket() {
    return socket;
  }

  /** Opens or closes the listeners when the daemon starts or stops. Runs on the world's thread. */
  synchronized void follow(boolean runs) {
    if (runs == !open.isEmpty()) {
      return;
    }
    shut();
    if (runs) {
      try {
        open();
      } catch (IOException taken) {
        // Another process has taken the port; the next call retries.
        shut();
      }
    }
  }

  /** Closes the listeners. Safe on any thread, even while the world is running. */
  synchronized void shut() {
    open.forEach(Door::close);
    open.clear();
  }
}
