package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Placement;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.Constraint;
import dev.swarmsim.scheduler.placement.HostModePort;
import dev.swarmsim.scheduler.placement.NodeVerdict;
import dev.swarmsim.scheduler.placement.PlacementExplainer;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.base.text.ByteSizes;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the settings that exclude nodes for a task: one conclusion per scheduler filter. */
final class PlacementDiagnosis {
  private static final String CONSTRAINTS = "constraints";
  private static final String RELAX_CONSTRAINTS =
      "remove the constraint (--constraint-rm), or add or label a node that satisfies it";

  private PlacementDiagnosis() {}

  /**
   * Diagnoses a pending task. Constraints come first, then whatever excludes the remaining nodes.
   */
  static List<UnitCause> ofPending(StoreView store, Service service, Task task, long nowNanos) {
    List<NodeVerdict> verdicts = PlacementExplainer.explain(store, task, nowNanos).nodes();
    var conclusions = new ArrayList<UnitCause>();
    if (verdicts.stream().noneMatch(NodeVerdict::passes)) {
      byFilter(store, verdicts)
          .forEach((filter, nodes) -> conclusions.add(ofFilter(filter, task, nodes)));
    }
    if (task.getNodeId().isEmpty() && task.getSpecVersion() < service.getSpecVersion()) {
      conclusions.add(
          new UnitCause(
              Kind.UNPLACED,
              "the service changed while the task was pending; the scheduler drops such a task the"
                  + " next time it finds no node for it (moby issue 53722)",
              "spec version "
                  + service.getSpecVersion()
                  + ", while the task has "
                  + task.getSpecVersion()
                  + "; any update raises it, even of labels or replicas",
              "replace the task with docker service update --force"));
    }
    return conclusions;
  }

  /** Diagnoses the nodes on which a global service has no task because of its constraints. */
  static Optional<Conclusion> ofGlobal(StoreView store, Service service) {
    if (!service.getSpec().hasGlobal() && !service.getSpec().hasGlobalJob()) {
      return Optional.empty();
    }
    Placement placement = service.getSpec().getTask().getPlacement();
    List<Constraint> constraints = Constraint.parseOrNone(placement);
    List<Node> excluded =
        store.all(ObjectKind.NODE).stream()
            .filter(node -> !Constraint.allMatch(constraints, node))
            .toList();
    return excluded.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Conclusion(
                "constraints exclude " + names(excluded),
                violated(placement, excluded),
                remedy(placement, excluded)));
  }

  private static Map<String, List<Node>> byFilter(StoreView store, List<NodeVerdict> verdicts) {
    var nodes = new LinkedHashMap<String, List<Node>>();
    nodes.put(CONSTRAINTS, new ArrayList<>());
    for (NodeVerdict verdict : verdicts) {
      Node node = store.get(ObjectKind.NODE, verdict.nodeId()).orElseThrow();
      List<String> filters = verdict.refusals().stream().map(NodeVerdict.Refusal::filter).toList();
      for (String filter : filters.contains(CONSTRAINTS) ? List.of(CONSTRAINTS) : filters) {
        nodes.computeIfAbsent(filter, _ -> new ArrayList<>()).add(node);
      }
    }
    nodes.values().removeIf(List::isEmpty);
    return nodes;
  }

  private static UnitCause ofFilter(String filter, Task task, List<Node> nodes) {
    Placement placement = task.getSpec().getPlacement();
    String names = names(nodes);
    return switch (filter) {
      case CONSTRAINTS ->
          new UnitCause(
              nodes.stream().allMatch(node -> node.getRole() == NodeSpec.Role.MANAGER)
                  ? Kind.UNPLACED
                  : Kind.CONSTRAINED,
              "constraints exclude " + names,
              violated(placement, nodes),
              remedy(placement, nodes));
      case "ready" ->
          new UnitCause(
              Kind.UNPLACED,
              "no new tasks are accepted by " + names,
              Quantities.names(nodes.stream().map(PlacementDiagnosis::availability).toList()),
              "bring the node back, or run docker node update --availability active");
      case NodeVerdict.RESOURCES ->
          new UnitCause(
              Kind.NO_ROOM,
              "the reservations do not fit on " + names,
              reservations(task.getSpec().getReservations()),
              "reserve less for this or other services, or add a node; actual usage does not"
                  + " count");
      case "host ports" ->
          new UnitCause(
              Kind.UNPLACED,
              "another task uses a host port on " + names,
              options(
                  "--publish mode=host,published=",
                  HostModePort.of(task).stream()
                      .map(port -> port.number() + ",protocol=" + word(port.protocol()))),
              "publish in ingress mode, omit the published port, or add a node; updates need"
                  + " --update-order stop-first");
      case "max replicas" ->
          new UnitCause(
              Kind.UNPLACED,
              "the replica limit is reached on " + names,
              "--replicas-max-per-node " + placement.getMaxReplicas(),
              "raise the limit, lower --replicas, or add a node; start-first updates need room for"
                  + " an extra task");
      case "platform" ->
          new UnitCause(
              Kind.UNPLACED,
              "the image does not support the platform of " + names,
              "platforms "
                  + options(
                      "",
                      placement.getPlatformsList().stream()
                          .map(platform -> platform.getOs() + "/" + platform.getArchitecture())),
              "use an image that is built for these nodes, or add a node with one of its"
                  + " platforms");
      case "plugins" ->
          new UnitCause(
              Kind.UNPLACED,
              "a plugin is missing on " + names,
              drivers(task),
              "install the plugin on a node, or use another driver");
      default -> throw new IllegalStateException("no conclusion for the filter " + filter);
    };
  }

  /** Adds what the excluded nodes have instead, unless their names say that. */
  private static String remedy(Placement placement, List<Node> nodes) {
    var remedy = new StringBuilder(RELAX_CONSTRAINTS);
    for (Constraint constraint : Constraint.parseOrNone(placement)) {
      List<Node> excluded = nodes.stream().filter(node -> !constraint.matches(node)).toList();
      List<String> values =
          excluded.stream().flatMap(node -> constraint.valueOf(node).stream()).distinct().toList();
      if (!excluded.isEmpty() && values.isEmpty()) {
        remedy.append("; %s is not a key that Swarm knows".formatted(constraint.key()));
      } else if (constraint.equal() && !constraint.key().matches("(?i)node\\.(id|hostname|role)")) {
        List<String> present = values.stream().filter(value -> !value.isEmpty()).toList();
        if (!present.isEmpty()) {
          remedy.append("; there, %s is %s".formatted(constraint.key(), Quantities.names(present)));
        }
      }
    }
    return remedy.toString();
  }

  private static String violated(Placement placement, List<Node> nodes) {
    return options(
        "--constraint ",
        Constraint.parseOrNone(placement).stream()
            .filter(constraint -> !nodes.stream().allMatch(constraint::matches))
            .map(Constraint::toString));
  }

  private static String reservations(Resources reserved) {
    var options = new ArrayList<String>();
    if (reserved.getNanoCpus() != 0) {
      options.add(
          "--reserve-cpu "
              + BigDecimal.valueOf(reserved.getNanoCpus(), 9).stripTrailingZeros().toPlainString());
    }
    if (reserved.getMemoryBytes() != 0) {
      options.add("--reserve-memory " + ByteSizes.format(reserved.getMemoryBytes()));
    }
    reserved
        .getGenericList()
        .forEach(generic ->
            options.add("--generic-resource " + generic.getKind() + "=" + generic.getCount()));
    return String.join(" ", options);
  }

  private static String drivers(Task task) {
    return String.join(", ", PlacementExplainer.requiredPlugins(task));
  }

  private static String availability(Node node) {
    return "%s is %s with --availability %s"
        .formatted(
            name(node), word(node.getStatus().getState()), word(node.getSpec().getAvailability()));
  }

  private static String options(String prefix, Stream<String> values) {
    return values.map(value -> prefix + value).collect(Collectors.joining(" "));
  }

  private static String names(List<Node> nodes) {
    return Quantities.names(nodes.stream().map(PlacementDiagnosis::name).toList());
  }

  private static String name(Node node) {
    String hostname = node.getDescription().getHostname();
    return hostname.isEmpty() ? node.getId() : hostname;
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
