package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.placement.PlacementExplainer;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.swarm.world.Troubles;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An immutable copy of a swarm's objects, with the nodes that are up and the tasks that run. */
public final class SwarmState implements NodeInventory<Node> {
  private final StoreView store;
  private final SortedMap<String, Node> nodes = new TreeMap<>(NaturalOrder.INSTANCE);
  private final Map<String, String> names = new HashMap<>();
  private final Set<String> up = new HashSet<>();
  private final Set<String> locked = new HashSet<>();
  private final Map<String, List<Task>> running = new HashMap<>();
  private final Map<String, String> healthAssumptions = new HashMap<>();
  private final Map<String, String> jobAssumptions = new HashMap<>();
  private final Set<String> probed = new HashSet<>();
  private final RestartLoops.Status loops;
  private final List<Service> intermittent = new ArrayList<>();
  private final List<Node> managers;
  private final Optional<String> leader;
  private final int quorum;

  private final Unknowns unknowns;
  private final UserAssumptions assumptions;

  SwarmState(
      SwarmProbe probe, RestartLoops restarts, Unknowns unknowns, UserAssumptions assumptions) {
    this.unknowns = unknowns;
    this.assumptions = assumptions;
    probe.refresh();
    this.store = Store.restore(((Store) probe.store()).save());
    this.loops = restarts.status();
    // A machine that joined again has two nodes; the live one gets the machine's name.
    for (Node node :
        store.all(ObjectKind.NODE).stream()
            .sorted(Comparator.comparing(one -> !probe.isUp(one.getId())))
            .toList()) {
      String name =
          probe
              .machine(node.getId())
              .map(Machine::hostname)
              .filter(host -> !nodes.containsKey(host))
              .orElse(node.getId());
      names.put(node.getId(), name);
      nodes.put(name, node);
      if (probe.isUp(node.getId())) {
        up.add(node.getId());
        if (isManager(node) && new Troubles(probe.world()).isLocked(name)) {
          locked.add(node.getId());
        }
      }
    }
    for (Service service : store.all(ObjectKind.SERVICE)) {
      running.put(
          service.getId(),
          store.tasksOfService(service.getId()).stream()
              .filter(task -> probe.isRunning(task) && !loops.ignored().test(task))
              .toList());
      if (isPeriodic(service) || (!service.hasJobStatus() && !isSteady(service))) {
        intermittent.add(service);
      }
      if (running(service).stream().anyMatch(probe::isProbed)) {
        probed.add(service.getId());
      }
      running(service).stream()
          .filter(task ->
              task.getSpec()
                  .getContainer()
                  .getHealthCheck()
                  .equals(service.getSpec().getTask().getContainer().getHealthCheck()))
          .flatMap(
              task -> probe.lifecycle(task).flatMap(ContainerLifecycle::healthAssumption).stream())
          .findFirst()
          .ifPresent(needed -> healthAssumptions.put(service.getId(), needed));
      for (Task task : store.tasksOfService(service.getId())) {
        if (task.hasJobIteration()
            && task.getStatus().getState() == TaskState.COMPLETE
            && task.getSpec().equals(service.getSpec().getTask())) {
          probe
              .lifecycle(task)
              .flatMap(ContainerLifecycle::assumption)
              .ifPresent(needed -> jobAssumptions.put(service.getId(), needed));
        }
      }
    }
    // After --force-new-cluster, the dropped managers keep their role but have no vote.
    Set<String> members = probe.members();
    this.managers =
        nodes.values().stream()
            .filter(node -> members.isEmpty() ? isManager(node) : members.contains(node.getId()))
            .toList();
    this.leader = probe.world().leader().filter(_ -> probe.isWritable());
    this.quorum = probe.world().settings().raft().quorumRule().quorum(Math.max(1, managers.size()));
  }

  /** Returns whether a task should run, now or after its restart delay. */
  public static boolean isDesired(Task task) {
    return task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE;
  }

  /** Returns whether a node has the role of a manager; only {@link #managers} vote. */
  public static boolean isManager(Node node) {
    return node.getRole() == NodeSpec.Role.MANAGER;
  }

  /** Returns a service's mounts of named volumes that exist per node, including read-only ones. */
  public static List<Mount> localMounts(Service service) {
    return service.getSpec().getTask().getContainer().getMountsList().stream()
        .filter(mount -> mount.getType() == Mount.Type.VOLUME && !mount.getSource().isEmpty())
        .filter(mount -> isLocal(mount.getVolume().getDriver()))
        .toList();
  }

  /** Returns what the import has shown, and what it could not know. */
  public Unknowns unknowns() {
    return unknowns;
  }

  /** Returns what the user has stated. */
  public UserAssumptions assumptions() {
    return assumptions;
  }

  /** Returns a service as the judge names it. */
  public static Harm.Subject subject(Service service) {
    return new Harm.Subject("service", ObjectKind.SERVICE.name(service));
  }

  /** With options, the local driver usually mounts a network file system. */
  private static boolean isLocal(Driver driver) {
    return (driver.getName().isEmpty() || driver.getName().equals("local"))
        && driver.getOptionsCount() == 0;
  }

  /** Returns all objects. */
  public StoreView store() {
    return store;
  }

  @Override
  public List<Node> nodes() {
    return List.copyOf(nodes.values());
  }

  /** Returns the services, ordered by name. */
  public List<Service> services() {
    return store.all(ObjectKind.SERVICE).stream()
        .sorted(Comparator.comparing(ObjectKind.SERVICE::name, NaturalOrder.INSTANCE))
        .toList();
  }

  /** Returns the name of a node's machine, which is unique, unlike its host name. */
  public String name(String nodeId) {
    return names.getOrDefault(nodeId, nodeId);
  }

  @Override
  public String name(Node node) {
    return name(node.getId());
  }

  /** Returns whether a node is up, but waits for the unlock key. */
  public boolean isLocked(Node node) {
    return locked.contains(node.getId());
  }

  /** Returns whether a machine still has the data of a node. */
  public boolean hasMachine(Node node) {
    return !name(node).equals(node.getId());
  }

  /** Returns what to call a node in a docker command: its host name if unique, else its id. */
  public String reference(Node node) {
    String host = node.getDescription().getHostname();
    long sharing =
        nodes.values().stream()
            .filter(other -> other.getDescription().getHostname().equals(host))
            .count();
    return sharing == 1 && !host.isEmpty() && !host.startsWith("-") ? host : node.getId();
  }

  @Override
  public Node node(String nameOrId) {
    return Optional.ofNullable(nodes.get(name(nameOrId))).orElseThrow(() -> missing(nameOrId));
  }

  @Override
  public ClusterWords words() {
    return OrchestratorProfile.SWARM.words();
  }

  /** Returns a node's own labels, and those of its Engine. */
  @Override
  public Map<String, String> labels(Node node) {
    var labels = new TreeMap<>(node.getDescription().getEngineLabelsMap());
    labels.putAll(node.getSpec().getAnnotations().getLabelsMap());
    return labels;
  }

  @Override
  public Optional<String> label(Node node, String name) {
    return PlacementExplainer.spreadValue(name, node)
        .or(() -> Optional.ofNullable(labels(node).get(name)));
  }

  @Override
  public long size() {
    return (long) nodes.size() + store.all(ObjectKind.TASK).size();
  }

  @Override
  public boolean isUp(Node node) {
    return up.contains(node.getId());
  }

  @Override
  public List<Node> managers() {
    return managers;
  }

  /** Returns the leader's name; empty without a quorum. */
  public Optional<String> leader() {
    return leader;
  }

  /** Returns whether a node is the leader. */
  public boolean leads(Node node) {
    return leader.equals(Optional.of(name(node)));
  }

  @Override
  public boolean hasQuorum() {
    return leader.isPresent();
  }

  @Override
  public int spareManagers() {
    return (int) managers.stream().filter(this::isUp).count() - quorum;
  }

  /** Returns the tasks of a service that run, are healthy and are not being stopped. */
  public List<Task> running(Service service) {
    return running.getOrDefault(service.getId(), List.of());
  }

  /** Returns what a service's health check needs, if it has passed only by assumption. */
  public Optional<String> healthAssumption(Service service) {
    return Optional.ofNullable(healthAssumptions.get(service.getId()));
  }

  /** Returns what the completed tasks of a job need and the simulation lacks. */
  public Optional<String> jobAssumption(Service service) {
    return Optional.ofNullable(jobAssumptions.get(service.getId()));
  }

  /** Returns whether a service's containers run a health check, its own or that of its image. */
  public boolean isProbed(Service service) {
    return probed.contains(service.getId());
  }

  /** Returns how many tasks a service should run; for jobs, the unfinished ones. */
  public int desired(Service service) {
    if (service.getSpec().hasReplicated()) {
      return (int) service.getSpec().getReplicated().getReplicas();
    }
    return (int)
        store.tasksOfService(service.getId()).stream()
            .filter(task -> isDesired(task) && task.getStatus().getState() != TaskState.COMPLETE)
            .map(task -> task.getSlot() + "/" + task.getNodeId())
            .distinct()
            .count();
  }

  /** Returns whether any slot of a service is in a restart loop. */
  public boolean isRestarting(Service service) {
    return loops.restarting().contains(service.getId());
  }

  /** Returns whether a service's running tasks stay as they are while nothing else happens. */
  public boolean isSteady(Service service) {
    return !service.hasJobStatus() && !loops.unsteady().contains(service.getId());
  }

  /** Returns the services without a lasting task, because they keep failing or are periodic. */
  public List<Service> intermittent() {
    return Collections.unmodifiableList(intermittent);
  }

  /**
   * Returns whether a service does its work by exiting with 0 and being restarted, perhaps after a
   * long delay.
   */
  public boolean isPeriodic(Service service) {
    if (service.hasJobStatus() || (isSteady(service) && !running(service).isEmpty())) {
      return false;
    }
    Collection<Task> tasks = store.tasksOfService(service.getId());
    Optional<TaskStatus> last =
        tasks.stream()
            .filter(RestartLoops::hasEnded)
            .map(Task::getStatus)
            .max(Comparator.comparingLong(TaskStatus::getTimestamp));
    return last.isPresent()
        && last.get().getState() == TaskState.COMPLETE
        && tasks.stream().anyMatch(SwarmState::isDesired);
  }

  /** Returns a new usage for the scheduler: this node object, with the tasks that its node has. */
  public NodeUsage usage(Node node) {
    var usage = new NodeUsage(node);
    for (Task task : store.tasksOfNode(node.getId())) {
      if (NodeUsage.isCharged(task)) {
        usage.add(task);
      }
    }
    return usage;
  }

  /** Returns a task like the one that the orchestrator creates in the slot of an old one. */
  public static Task replacement(Service service, Task old) {
    return old.toBuilder()
        .clearNodeId()
        .clearAssignedGeneric()
        .setSpec(service.getSpec().getTask())
        .setSpecVersion(service.getSpecVersion())
        .setEndpoint(service.getEndpoint())
        .setStatus(TaskStatus.newBuilder().setState(TaskState.PENDING))
        .build();
  }

  /** Returns a map of the tasks that stay, stop and start on each node. */
  public static Block.NodeMap picture(SwarmState before, SwarmState after) {
    Map<String, Map<String, String>> earlier = tasksByNode(before);
    Map<String, Map<String, String>> later = tasksByNode(after);
    var cards = new ArrayList<Block.Card>();
    for (String id :
        Stream.concat(before.nodes().stream(), after.nodes().stream())
            .map(Node::getId)
            .distinct()
            .toList()) {
      Map<String, String> old = earlier.getOrDefault(id, Map.of());
      Map<String, String> now = later.getOrDefault(id, Map.of());
      Optional<Node> node = after.store().get(ObjectKind.NODE, id);
      cards.add(
          new Block.Card(
              (node.isPresent() ? after : before).name(id),
              node.map(found -> status(after, found)).orElse("removed"),
              node.filter(after::isUp).isPresent() ? Tone.PLAIN : Tone.BAD,
              services(old, now::containsKey),
              services(old, task -> !now.containsKey(task)),
              services(now, task -> !old.containsKey(task))));
    }
    return new Block.NodeMap(cards);
  }

  private static String status(SwarmState state, Node node) {
    String role = state.leads(node) ? "leader" : Prose.word(node.getRole());
    if (!state.isUp(node)) {
      return role + ", down";
    }
    NodeSpec.Availability availability = node.getSpec().getAvailability();
    return availability == NodeSpec.Availability.ACTIVE
        ? role
        : role + ", " + Prose.word(availability);
  }

  /** Returns service names by node id and task id. */
  private static Map<String, Map<String, String>> tasksByNode(SwarmState state) {
    var nodes = new HashMap<String, Map<String, String>>();
    for (Service service : state.services()) {
      for (Task task : state.running(service)) {
        nodes
            .computeIfAbsent(task.getNodeId(), _ -> new LinkedHashMap<>())
            .put(task.getId(), ObjectKind.SERVICE.name(service));
      }
    }
    return nodes;
  }

  private static List<String> services(Map<String, String> tasks, Predicate<String> taskId) {
    return tasks.keySet().stream().filter(taskId).map(tasks::get).toList();
  }
}
