package dev.swarmsim.simulator.net;

import dev.swarmsim.simulator.time.LocalClock;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Network state of one machine: whether it is up, its clock and its listening ports. */
final class Host {
  final String name;

  /** Executor of the node on this machine; null before the first start. */
  NodeGate gate;

  boolean up;

  /** The machine's clock, which persists across restarts. */
  final LocalClock clock;

  /** Looked up only, never iterated. */
  private final Map<Integer, SimServer> servers = new HashMap<>();

  /** The connections from or to this host, oldest first. */
  final Set<SimConnection> connections = new LinkedHashSet<>();

  Host(String name, LocalClock clock) {
    this.name = name;
    this.clock = clock;
  }

  boolean listen(int port, SimServer server) {
    return servers.putIfAbsent(port, server) == null;
  }

  void unlisten(int port, SimServer server) {
    servers.remove(port, server);
  }

  SimServer server(int port) {
    return servers.get(port);
  }

  void unlistenAll() {
    servers.clear();
  }
}
