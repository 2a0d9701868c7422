package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.simulator.base.time.LocalClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Network state of one machine: whether it is up, its clock, processes and listening ports. */
final class Host {
  /** A listening socket and its process. */
  record Listening(NodeGate process, SimServer server) {}

  final String name;

  /** The running processes, oldest first. */
  final List<NodeGate> processes = new ArrayList<>();

  boolean up;

  /** The machine's clock, which persists across restarts. */
  final LocalClock clock;

  /** The order does not matter. */
  private final Map<Integer, Listening> servers = new HashMap<>();

  /** The connections from or to this host, oldest first. */
  final Set<SimConnection> connections = new LinkedHashSet<>();

  Host(String name, LocalClock clock) {
    this.name = name;
    this.clock = clock;
  }

  boolean listen(int port, NodeGate process, SimServer server) {
    return servers.putIfAbsent(port, new Listening(process, server)) == null;
  }

  void unlisten(int port, SimServer server) {
    servers.computeIfPresent(port, (_, open) -> open.server().equals(server) ? null : open);
  }

  /** Returns the socket that listens on a port; null if there is none. */
  Listening server(int port) {
    return servers.get(port);
  }

  /** Ends a process and frees its ports. */
  void terminate(NodeGate process) {
    process.crash();
    processes.remove(process);
    servers.values().removeIf(open -> open.process().equals(process));
  }

  /** Returns the process that started last. */
  NodeGate newest() {
    if (processes.isEmpty()) {
      throw new IllegalStateException("no process runs on host " + name);
    }
    return processes.getLast();
  }
}
