package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns the nodes of a swarm into machines with unique names and addresses. */
final class ImportedMachines {
  private static final Pattern IPV4 = Pattern.compile("(?!0\\.|127\\.)\\d{1,3}(\\.\\d{1,3}){3}");
  private static final int HOSTS_PER_BLOCK = 250;

  private final Set<String> names = new HashSet<>();
  private final Set<String> addresses = new HashSet<>();
  private int invented;

  private ImportedMachines() {
    // A target such as "leader" must keep its meaning.
    Arrays.stream(Target.Group.values()).map(Target.Group::toString).forEach(names::add);
  }

  /**
   * Returns the machines by node id. Of two nodes with one name or address, the newest live one
   * keeps it.
   */
  static SortedMap<String, NodePlan> of(List<Node> nodes) {
    var machines = new ImportedMachines();
    var byId = new TreeMap<String, NodePlan>();
    nodes.stream()
        .sorted(
            Comparator.comparing(
                    (Node node) -> node.getStatus().getState() == NodeStatus.State.DOWN)
                .thenComparingLong(node -> -node.getMeta().getCreatedAt()))
        .forEachOrdered(node -> byId.put(node.getId(), machines.plan(node)));
    return byId;
  }

  /** Returns whether a node's machine runs, as far as the managers know. */
  static boolean isUp(Node node) {
    return node.hasManagerStatus()
        ? node.getManagerStatus().getReachability() != ManagerStatus.Reachability.UNREACHABLE
        : node.getStatus().getState() != NodeStatus.State.DOWN
            && node.getStatus().getState() != NodeStatus.State.DISCONNECTED;
  }

  private NodePlan plan(Node node) {
    NodeDescription description = node.getDescription();
    Resources resources = description.getResources();
    return new NodePlan(
        name(node),
        node.hasManagerStatus() ? NodePlan.Part.MANAGER : NodePlan.Part.WORKER,
        resources.getNanoCpus(),
        resources.getMemoryBytes(),
        new TreeMap<>(node.getSpec().getAnnotations().getLabelsMap()),
        new TreeMap<>(description.getEngineLabelsMap()),
        new HostSetup(
                Optional.of(address(node)), plugins(description), units(resources), List.of("/"))
            .withPlatform(
                CpuPlatform.named(description.getPlatform().getArchitecture())
                    .orElse(CpuPlatform.AMD64)));
  }

  /** Returns a name that is safe in conditions, traces, addresses and file names. */
  private String name(Node node) {
    String hostname = node.getDescription().getHostname();
    String name =
        (hostname.isEmpty() ? node.getId() : hostname)
            .replaceAll("[^\\w.-]", "-")
            .replaceFirst("^(?![A-Za-z_])", "node-");
    String id = node.getId().replaceAll("\\W", "");
    while (!names.add(name)) {
      name += "-" + id.substring(0, Math.min(6, id.length()));
    }
    return name;
  }

  private String address(Node node) {
    for (String known :
        List.of(
            node.getManagerStatus().getAddress().replaceFirst(":\\d+$", ""),
            node.getStatus().getAddress())) {
      if (IPV4.matcher(known).matches() && addresses.add(known)) {
        return known;
      }
    }
    // 198.18.0.0/15 is reserved for tests (RFC 2544).
    String address;
    do {
      address = "198.18." + invented / HOSTS_PER_BLOCK + "." + (1 + invented % HOSTS_PER_BLOCK);
      invented++;
    } while (!addresses.add(address));
    return address;
  }

  private static List<InstalledPlugin> plugins(NodeDescription description) {
    var plugins = new ArrayList<InstalledPlugin>();
    for (NodeDescription.Plugin plugin : description.getPluginsList()) {
      for (InstalledPlugin.Kind kind : InstalledPlugin.Kind.values()) {
        // Built-in drivers have no tag.
        if (kind.key().equalsIgnoreCase(plugin.getType()) && plugin.getName().contains(":")) {
          plugins.add(new InstalledPlugin(kind, plugin.getName()));
        }
      }
    }
    return plugins;
  }

  private static SortedMap<String, HostSetup.Units> units(Resources resources) {
    var units = new TreeMap<String, HostSetup.Units>();
    resources.getGenericList().stream()
        .collect(Collectors.groupingBy(GenericResource::getKind))
        .forEach((kind, pieces) ->
            units.put(
                kind,
                pieces.getFirst().getName().isEmpty()
                    ? new HostSetup.Units.Discrete(pieces.getFirst().getCount())
                    : new HostSetup.Units.Named(
                        pieces.stream().map(GenericResource::getName).toList())));
    return units;
  }
}
