package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** A swarm as {@code swarmsim import} has read it. Immutable. */
public final class SwarmFile implements ImportedCluster {
  private static final int MAX_NODES = 10_000;

  private final String text;
  private final String keyId;
  private final SwarmCapture capture;
  private final StoreSnapshot objects;
  private final SortedMap<String, NodePlan> plansById;
  private final SortedMap<String, Node> nodesByMachine = new TreeMap<>(NaturalOrder.INSTANCE);
  private final Map<NodePlan.Part, List<NodePlan>> plansByPart;
  private final SortedMap<String, String> publicParts;
  private final NodeContents contents;
  private final ObservedBehaviours behaviours;
  private final ObservedTimings timings;
  private final UnchangedValues unchanged;

  private SwarmFile(String text) {
    this.text = text;
    SwarmFileFormat.Content content = SwarmFileFormat.read(text);
    this.capture = DroppedManagers.demoteIn(content.capture());
    this.publicParts = content.publicParts();
    this.keyId = content.keyId();
    checkSize(capture.objects().getNodesList());
    this.objects = DerivedFields.addTo(capture.objects());
    this.plansById = ImportedMachines.of(objects.getNodesList());
    objects.getNodesList().forEach(node -> nodesByMachine.put(machine(node.getId()), node));
    this.plansByPart =
        nodesByMachine.values().stream()
            .sorted(Comparator.comparing(node -> !isUp(node)))
            .map(node -> plansById.get(node.getId()))
            .collect(Collectors.groupingBy(NodePlan::part, Collectors.toUnmodifiableList()));
    this.contents = new NodeContents(objects.getTasksList());
    this.behaviours = new ObservedBehaviours(objects, capture.capturedNanos(), contents);
    this.timings = new ObservedTimings(objects);
    this.unchanged = new UnchangedValues(objects, capture, text);
  }

  private static void checkSize(List<Node> nodes) {
    long managers = nodes.stream().filter(Node::hasManagerStatus).count();
    if (managers < 1 || managers > ClusterLayout.MAX_MANAGERS || nodes.size() > MAX_NODES) {
      throw new ImportException(
          "the swarm has %s managers among %s nodes; swarmsim needs 1 to %s managers and at most %s nodes"
              .formatted(managers, nodes.size(), ClusterLayout.MAX_MANAGERS, MAX_NODES));
    }
  }

  /**
   * Parses the text of a swarm file.
   *
   * @throws ImportException if it is invalid
   */
  public static SwarmFile parse(String text) {
    return new SwarmFile(text.replace("\r\n", "\n").strip() + "\n");
  }

  /** Returns the file with this content. It never holds join tokens, unlock keys or secret data. */
  public static SwarmFile of(SwarmCapture capture) {
    return new SwarmFile(SwarmFileFormat.write(capture, new TreeMap<>()));
  }

  /** Returns the file of a swarm without its private values, but with their {@link PublicParts}. */
  public static SwarmFile hiding(SwarmCapture capture, HiddenValues key) {
    return new SwarmFile(
        SwarmFileFormat.write(key.hide(capture), PublicParts.of(capture.objects(), key)));
  }

  @Override
  public SwarmFile withoutValues(String key) {
    SwarmFile hidden = hiding(capture(), new HiddenValues(key));
    if (!hidden.objects().equals(objects())) {
      return hidden.with(hidden.capture().withoutKey());
    }
    return keyId.isEmpty() && hidden().canCompare() ? with(capture.withoutKey()) : this;
  }

  /** Returns this file with other content, which has the same hidden values. */
  public SwarmFile with(SwarmCapture changed) {
    return new SwarmFile(SwarmFileFormat.write(changed, publicParts));
  }

  /** Returns a text in which each placeholder that has a public part is replaced by that. */
  public String withPublicParts(String value) {
    return HiddenValues.PLACEHOLDER
        .matcher(value)
        .replaceAll(found ->
            Matcher.quoteReplacement(publicParts.getOrDefault(found.group(), found.group())));
  }

  /** Returns what the tasks show of each node. */
  public NodeContents contents() {
    return contents;
  }

  /** Returns the file that a scenario's cluster comes from, if any. */
  public static Optional<SwarmFile> of(ScenarioSpec scenario) {
    return scenario.cluster().imported().map(SwarmFile.class::cast);
  }

  @Override
  public String text() {
    return text;
  }

  /** Returns the content without the derived fields. */
  public SwarmCapture capture() {
    return capture;
  }

  /** Returns the objects as a manager stores them, except that managers have their Raft status. */
  public StoreSnapshot objects() {
    return objects;
  }

  @Override
  public List<NodePlan> machines(NodePlan.Part part) {
    return plansByPart.getOrDefault(part, List.of());
  }

  @Override
  public List<String> serviceNames() {
    return objects.getServicesList().stream().map(ObjectKind.SERVICE::name).sorted().toList();
  }

  /**
   * Returns the name of a node's machine: its host name, made unique. An unknown id is returned as
   * it is.
   */
  public String machine(String nodeId) {
    return plansById.containsKey(nodeId) ? plansById.get(nodeId).name() : nodeId;
  }

  /** Returns the node on a machine. */
  public Optional<Node> node(String machine) {
    return Optional.ofNullable(nodesByMachine.get(machine));
  }

  /** Returns whether a node's machine runs at the start. */
  public boolean isUp(Node node) {
    return ImportedMachines.isUp(node);
  }

  /** Returns the managers that run, sorted by name. */
  public List<String> liveManagers() {
    return machines(NodePlan.Part.MANAGER).stream()
        .map(NodePlan::name)
        .filter(name -> isUp(nodesByMachine.get(name)))
        .toList();
  }

  /** Returns whether a majority of the managers runs. */
  public boolean hasQuorum() {
    return liveManagers().size() > machines(NodePlan.Part.MANAGER).size() / 2;
  }

  /**
   * Returns the first leader: the recorded one if it runs, otherwise the first live manager. Empty
   * without quorum.
   */
  public Optional<String> leader() {
    return liveManagers().stream()
        .min(Comparator.comparing(name -> !nodesByMachine.get(name).getManagerStatus().getLeader()))
        .filter(_ -> hasQuorum());
  }

  public Instant capturedAt() {
    return VirtualClock.EPOCH.plusNanos(capture.capturedNanos());
  }

  /**
   * Returns the id of its key among the {@link HashKeys}, even if that is missing; may be empty.
   */
  public String keyId() {
    return keyId;
  }

  public HiddenValues hidden() {
    return capture.hidden();
  }

  /** Returns what was left out or assumed, one sentence each. */
  public List<String> notes() {
    var notes = new ArrayList<>(capture.notes());
    nodesByMachine.forEach((machine, node) -> {
      if (!machine.equals(node.getDescription().getHostname())) {
        notes.add(
            "renamed: node %s (\"%s\") is %s in steps and reports"
                .formatted(node.getId(), node.getDescription().getHostname(), machine));
      }
    });
    notes.addAll(behaviours.notes());
    notes.addAll(contents.notes(this::machine));
    notes.addAll(timings.notes());
    return notes;
  }

  /**
   * Returns this swarm with more machines powered off.
   *
   * @throws ImportException if a machine is unknown
   */
  public SwarmFile withDown(Collection<String> machines) {
    for (String name : machines) {
      if (node(name).isEmpty()) {
        throw new ImportException(
            "the swarm has no node \""
                + name
                + "\""
                + Suggestions.nearest(name, nodesByMachine.keySet())
                    .map(near -> "; did you mean " + near + "?")
                    .orElse(""));
      }
    }
    StoreSnapshot.Builder changed = capture.objects().toBuilder();
    for (Node.Builder node : changed.getNodesBuilderList()) {
      if (machines.contains(machine(node.getId()))) {
        // The managers have not noticed yet, so the tasks stay.
        if (node.hasManagerStatus()) {
          node.getManagerStatusBuilder()
              .setLeader(false)
              .setReachability(ManagerStatus.Reachability.UNREACHABLE);
        } else if (isUp(node.build())) {
          node.getStatusBuilder().setState(NodeStatus.State.DISCONNECTED);
        }
      }
    }
    return with(capture.with(changed.build(), List.of()));
  }

  /** Returns a behaviour, changed by what the task history shows about this task's container. */
  public Behaviour observed(Behaviour usual, Task task) {
    return behaviours.applyTo(timings.applyTo(usual, task), task);
  }

  /** Returns whether the time to start a task of this service, with its image, was measured. */
  public boolean hasMeasuredStart(Service service) {
    return timings.hasMeasuredStart(service);
  }

  /** Returns the error with which a task's container is assumed to keep failing, if it is. */
  public Optional<String> observedFailure(Service service) {
    return behaviours.failure(service);
  }

  /** Returns whether a running task had this health check, which is then assumed to pass. */
  public boolean hasPassed(HealthCheck check) {
    return behaviours.hasPassed(check);
  }

  /** Returns a request in which each value that equals a hidden one is its placeholder again. */
  public ControlRequest withPlaceholders(ControlRequest request) {
    return unchanged.restoreIn(request);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SwarmFile file && text.equals(file.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return "swarm of " + plansById.size() + " nodes, captured " + capturedAt();
  }
}
