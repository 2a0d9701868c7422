package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.Platform;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.engine.json.NodeJson;
import dev.swarmsim.simulator.scenario.NodeGroup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds nodes and services from the rows of {@code docker node ls} and {@code docker service ls}.
 */
record ListedObjects(SwarmCollector collector, long nowNanos) {
  private static final Pattern REPLICAS =
      Pattern.compile("(\\d{1,5})/(\\d{1,5})(?: \\(max (\\d{1,9}) per node\\))?(?: \\(.*\\))?");
  private static final Pattern PORTS =
      Pattern.compile(":(\\d{1,5})(?:-(\\d{1,5}))?->(\\d{1,5})(-\\d+)?/(tcp|udp|sctp)");

  static boolean isRow(JsonTree json) {
    return json.has("ID") && (json.has("Availability") || json.has("Replicas"));
  }

  /** Returns the description of a machine with the resources that a scenario gives by default. */
  static NodeDescription.Builder usualMachine(String hostname) {
    NodeDescription.Builder description =
        NodeDescription.newBuilder()
            .setHostname(hostname)
            .setPlatform(Platform.newBuilder().setArchitecture("x86_64").setOs("linux"))
            .setResources(
                Resources.newBuilder()
                    .setNanoCpus(NodeGroup.DEFAULT_NANO_CPUS)
                    .setMemoryBytes(NodeGroup.DEFAULT_MEMORY_BYTES));
    List.of("bridge", "host", "ipvlan", "macvlan", "null", "overlay")
        .forEach(name -> description.addPluginsBuilder().setType("Network").setName(name));
    description.addPluginsBuilder().setType("Volume").setName("local");
    return description;
  }

  /**
   * Adds the objects that are not already known in full. Of two rows for one object, the later
   * counts.
   *
   * @throws ImportException if two objects have one id
   */
  void addAll(List<JsonTree> rows) {
    var latest = new LinkedHashMap<String, JsonTree>();
    for (JsonTree row : rows) {
      JsonTree earlier =
          latest.put((row.has("Availability") ? "node " : "service ") + row.text("ID"), row);
      if (earlier == null) {
        continue;
      }
      if (!name(earlier).equals(name(row))) {
        throw new ImportException(
            "%s and %s have the same ID \"%s\"; give each row its own, such as 1, 2, 3"
                .formatted(name(earlier), name(row), row.text("ID")));
      }
      collector.note("assumed: of several rows with one ID, the last is current");
    }
    List<JsonTree> unknown =
        latest.values().stream().filter(row -> !collector.has(row.text("ID"))).toList();
    unknown.forEach(this::add);
  }

  private static String name(JsonTree row) {
    return row.text(row.has("Availability") ? "Hostname" : "Name");
  }

  private void add(JsonTree row) {
    if (row.has("Availability")) {
      addNode(row);
    } else if (row.text("Mode").toLowerCase(Locale.ROOT).endsWith("job")) {
      collector.note(
          "left out: job " + row.text("Name") + ", because a table does not show what it runs");
    } else {
      addService(row);
    }
  }

  private void addNode(JsonTree row) {
    String manager = row.text("ManagerStatus").toLowerCase(Locale.ROOT);
    Node.Builder node =
        NodeJson.read(
                Map.of(
                    "ID",
                    row.text("ID"),
                    "Spec",
                    Map.of(
                        "Role",
                        manager.isEmpty() ? "worker" : "manager",
                        "Availability",
                        row.text("Availability")),
                    "Status",
                    Map.of("State", row.text("Status"))))
            .toBuilder()
            .setMeta(MissingObjects.meta(nowNanos))
            .setDescription(
                usualMachine(row.text("Hostname")).setEngineVersion(row.text("EngineVersion")));
    if (!manager.isEmpty()) {
      node.getManagerStatusBuilder()
          .setLeader(manager.equals("leader"))
          .setReachability(
              manager.startsWith("un")
                  ? ManagerStatus.Reachability.UNREACHABLE
                  : ManagerStatus.Reachability.REACHABLE);
    }
    collector.add(node.build());
    collector.note(
        "assumed: each listed node has 4 CPUs, 8 GiB, no labels and no plugins; its address is"
            + " invented");
  }

  private void addService(JsonTree row) {
    String name = row.text("Name");
    Matcher replicas = REPLICAS.matcher(row.text("Replicas"));
    if (!replicas.matches()) {
      throw new ImportException(
          "service %s: expected replicas such as 2/3, below 100000, not \"%s\""
              .formatted(name, row.text("Replicas")));
    }
    var spec = ServiceSpec.newBuilder().setEndpoint(ports(row.text("Ports")));
    spec.getAnnotationsBuilder().setName(name);
    spec.getTaskBuilder().getContainerBuilder().setImage(row.text("Image"));
    spec.getTaskBuilder()
        .getPlacementBuilder()
        .setMaxReplicas(replicas.group(3) == null ? 0 : Long.parseLong(replicas.group(3)));
    if (row.text("Mode").equalsIgnoreCase("global")) {
      spec.setGlobal(ServiceSpec.Global.getDefaultInstance());
    } else {
      spec.getReplicatedBuilder().setReplicas(Long.parseLong(replicas.group(2)));
    }
    collector.note(ImportGap.SERVICE_SETTINGS.note());
    if (name.indexOf('_') > 0) {
      spec.getAnnotationsBuilder()
          .putLabels("com.docker.stack.namespace", name.substring(0, name.indexOf('_')));
      collector.note("assumed: a service named A_B belongs to the stack A");
    }
    if (!replicas.group(1).equals(replicas.group(2))) {
      collector.note(
          "assumed: the tasks of %s work; the table shows %s but not why"
              .formatted(name, row.text("Replicas")));
    }
    collector.add(
        Service.newBuilder()
            .setId(row.text("ID"))
            .setMeta(MissingObjects.meta(nowNanos))
            .setSpec(spec)
            .build());
  }

  private static EndpointSpec ports(String column) {
    var endpoint = EndpointSpec.newBuilder();
    for (Matcher range = PORTS.matcher(column); range.find(); ) {
      int first = Integer.parseInt(range.group(1));
      int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
      for (int port = first; port <= last; port++) {
        endpoint
            .addPortsBuilder()
            .setPublishedPort(port)
            .setTargetPort(
                Integer.parseInt(range.group(3)) + (range.group(4) == null ? 0 : port - first))
            .setProtocol(PortConfig.Protocol.valueOf(range.group(5).toUpperCase(Locale.ROOT)));
      }
    }
    return endpoint.build();
  }
}
