package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The machines of a copy: one for each node, and control planes for a cluster that hides its own.
 */
final class ClusterMachines {
  private static final int ADDED_PLANES = 3;

  /**
   * 198.19.0.0/16 is reserved for tests (RFC 2544), and simulated load balancers begin below it.
   */
  private static final long FIRST_INVENTED = Addresses.parse("198.19.0.1");

  private final SortedMap<String, Tree> nodes = new TreeMap<>(NaturalOrder.INSTANCE);
  private final Set<String> off = new TreeSet<>(NaturalOrder.INSTANCE);
  private final Set<String> addresses = new HashSet<>();
  private final List<NodePlan> planes = new ArrayList<>();
  private final List<NodePlan> workers = new ArrayList<>();
  private final List<String> added = new ArrayList<>();
  private long invented = FIRST_INVENTED;

  /** The spares are not ready, and so powered off. */
  ClusterMachines(ClusterCapture capture, List<Tree> spares) {
    Stream.concat(capture.all(ApiKind.NODE).stream(), spares.stream())
        .forEach(node -> nodes.put(node.name(), node));
    nodes.values().stream()
        .filter(node -> !Conditions.holds(node, "Ready"))
        .forEach(node -> off.add(node.name()));
    List<String> labelled = named(ClusterMachines::isControlPlane);
    // The API has responded, so without a majority of these nodes its store is elsewhere.
    boolean visible = hasQuorum(labelled) && labelled.size() <= ClusterLayout.MAX_MANAGERS;
    for (String name : capture.down()) {
      if (!nodes.containsKey(name)) {
        throw new ImportException("the cluster has no node \"" + name + "\"");
      }
      off.add(name);
    }
    if (visible && !hasQuorum(labelled)) {
      throw new ImportException(
          "a copy starts only with a majority of its control planes; crash them in a scenario"
              + " instead");
    }
    nodes.values().stream()
        .sorted(Comparator.comparing(node -> off.contains(node.name())))
        .forEachOrdered(node -> {
          boolean plane = visible && isControlPlane(node);
          (plane ? planes : workers).add(plan(node, plane));
        });
    for (int i = 1; !visible && added.size() < ADDED_PLANES; i++) {
      if (!nodes.containsKey("cp" + i)) {
        added.add("cp" + i);
        planes.add(plan(ApiKind.NODE.named("", "cp" + i), true));
      }
    }
  }

  static boolean isControlPlane(Tree node) {
    Tree labels = node.labels();
    return labels.get(Nodes.CONTROL_PLANE) != null
        || labels.get("node-role.kubernetes.io/master") != null;
  }

  private boolean hasQuorum(List<String> members) {
    return members.stream().filter(this::isUp).count() > members.size() / 2;
  }

  private NodePlan plan(Tree node, boolean plane) {
    var labels = new TreeMap<String, String>();
    node.labels().forEach((key, value) -> labels.put(key, (String) value));
    if (labels.containsKey(Nodes.ZONE)) {
      labels.putIfAbsent("zone", labels.get(Nodes.ZONE));
    }
    Tree capacity = node.tree("status.capacity");
    return new NodePlan(
        node.name(),
        plane ? NodePlan.Part.MANAGER : NodePlan.Part.WORKER,
        capacity.has("cpu")
            ? Quantity.parse(capacity.value("cpu")).millis() * 1_000_000
            : NodeGroup.DEFAULT_NANO_CPUS,
        capacity.has("memory")
            ? Quantity.parse(capacity.value("memory")).units()
            : NodeGroup.DEFAULT_MEMORY_BYTES,
        labels,
        new TreeMap<>(),
        new HostSetup(Optional.of(address(node)), List.of(), new TreeMap<>(), List.of("/"))
            .withPlatform(
                CpuPlatform.named(node.text("status.nodeInfo.architecture"))
                    .orElse(CpuPlatform.AMD64)));
  }

  private String address(Tree node) {
    String address = Nodes.address(node);
    while (!Addresses.isValid(address) || address.startsWith("127.") || !addresses.add(address)) {
      address = Addresses.format(invented++);
    }
    return address;
  }

  List<NodePlan> of(NodePlan.Part part) {
    return switch (part) {
      case MANAGER -> Collections.unmodifiableList(planes);
      case WORKER -> Collections.unmodifiableList(workers);
      case SPARE -> List.of();
    };
  }

  Optional<Tree> node(String machine) {
    return Optional.ofNullable(nodes.get(machine));
  }

  boolean isUp(String machine) {
    return !off.contains(machine);
  }

  void addNotes(List<String> notes) {
    NoteText.add(
        notes,
        "assumed: the control plane is hidden, so the copy has the machines %s, which are no nodes"
            + " and hold no pods",
        added);
    NoteText.add(notes, "assumed: powered off: %s", off);
    NoteText.add(
        notes,
        "not simulated: the pressure on %s, which ends when the copy starts",
        named(node ->
            Stream.of("Memory", "Disk", "PID")
                .anyMatch(one -> Conditions.holds(node, one + "Pressure"))));
    NoteText.add(
        notes,
        "not simulated: Windows on %s",
        named(node -> node.text("status.nodeInfo.operatingSystem").equals("windows")));
  }

  private List<String> named(Predicate<Tree> selected) {
    return nodes.values().stream().filter(selected).map(Tree::name).toList();
  }
}
