package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.scenario.NodeGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the lines of {@code docker info} that describe a node and its managers. */
final class PastedInfo {
  private static final Pattern FIELD =
      Pattern.compile(
          "(Server Version|Swarm|NodeID|Error|Is Manager|Node Address|CPUs|Total Memory|Name):"
              + " (.*)");
  private static final Pattern PEER = Pattern.compile("(\\S+):\\d{1,5}");
  private static final Pattern MEMORY = Pattern.compile("(\\d{1,6}(?:\\.\\d+)?) ?([KMGT])iB");

  private final List<JsonTree> finished = new ArrayList<>();
  private final Map<String, String> fields = new HashMap<>();
  private final List<String> peers = new ArrayList<>();
  private boolean inPeers;
  private String version = "";

  /** Reads a line without indentation, and returns whether it starts the section on the swarm. */
  boolean read(String line) {
    inPeers =
        line.equals("Manager Addresses:")
            || (inPeers && (line.isEmpty() || PEER.matcher(line).matches()));
    if (inPeers && PEER.matcher(line).matches()) {
      peers.add(line);
    }
    Matcher field = FIELD.matcher(line);
    if (!field.matches()) {
      return false;
    }
    boolean starts = line.matches("Swarm: (active|pending|inactive|locked|error)");
    if (field.group(1).equals("Server Version")) {
      version = field.group(2);
    } else if (starts) {
      finish();
      fields.put("Server Version", version);
      fields.put("Swarm", field.group(2));
    } else if (!fields.isEmpty()) {
      fields.putIfAbsent(field.group(1), field.group(2));
    }
    return starts;
  }

  /** Returns each pasted output in the shape of {@code GET /info}. */
  List<JsonTree> all() {
    finish();
    return List.copyOf(finished);
  }

  private void finish() {
    if (fields.isEmpty()) {
      return;
    }
    String address = fields.getOrDefault("Node Address", "");
    String self = fields.getOrDefault("NodeID", LeaderlessManager.unknownId(address));
    var managers = new ArrayList<Object>();
    for (String peer : peers) {
      String host = peer.substring(0, peer.lastIndexOf(':'));
      managers.add(
          Map.of(
              "NodeID",
              host.equals(address) ? self : LeaderlessManager.unknownId(host),
              "Addr",
              peer));
    }
    String cpus = fields.getOrDefault("CPUs", "");
    finished.add(
        new JsonTree(
            Map.of(
                "Name", fields.getOrDefault("Name", "manager-" + address),
                "ServerVersion", fields.get("Server Version"),
                "NCPU",
                    cpus.matches("\\d{1,5}")
                        ? Long.parseLong(cpus)
                        : NodeGroup.DEFAULT_NANO_CPUS / 1_000_000_000L,
                "MemTotal", memoryBytes(fields.getOrDefault("Total Memory", "")),
                "Swarm",
                    Map.of(
                        "NodeID",
                        self,
                        "NodeAddr",
                        address,
                        "LocalNodeState",
                        fields.get("Swarm"),
                        "ControlAvailable",
                        "true".equals(fields.get("Is Manager")),
                        "Error",
                        fields.getOrDefault("Error", ""),
                        "RemoteManagers",
                        managers))));
    fields.clear();
    peers.clear();
  }

  private static long memoryBytes(String text) {
    Matcher size = MEMORY.matcher(text);
    return size.matches()
        ? (long)
            (Double.parseDouble(size.group(1)) * (1L << (10 * (1 + "KMGT".indexOf(size.group(2))))))
        : NodeGroup.DEFAULT_MEMORY_BYTES;
  }
}
