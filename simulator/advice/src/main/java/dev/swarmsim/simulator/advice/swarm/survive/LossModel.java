package dev.swarmsim.simulator.advice.swarm.survive;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.placement.FilterRejections;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.placement.Placed;
import dev.swarmsim.scheduler.placement.RecentFailures;
import dev.swarmsim.scheduler.placement.Scheduler;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Judge;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.survive.LossOutcome;
import dev.swarmsim.simulator.advice.swarm.harm.DoubtfulTasks;
import dev.swarmsim.simulator.advice.swarm.harm.NextTasks;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmData;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmObservations;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmMessages;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.engine.imported.NodeContents;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the outcome of one failure with the scheduler, without running the swarm.
 *
 * <p>Nodes that fail together are marked down seconds apart, each at its heartbeat timeout. When
 * room is scarce, that order decides which tasks get it, so the times are an input.
 */
public final class LossModel {
  private final SwarmState state;
  private final NodeContents contents;
  private final Map<String, Boolean> hasDataByService = new HashMap<>();
  private final Set<String> lost = new LinkedHashSet<>();
  private final Map<String, NodeUsage> usages = new LinkedHashMap<>();

  /** The ids of the tasks whose slots have found a live node. */
  private final Set<String> replaced = new HashSet<>();

  private final Map<String, Integer> restartsByTask = new HashMap<>();
  private final Map<String, Harm.Reason> reasonsByService = new HashMap<>();

  /** One task without a place for each service that has any. */
  private final Map<String, Task> unplacedByService = new TreeMap<>();

  private final List<Task> assigned = new ArrayList<>();

  /** Creates a model for any number of failures of one swarm, computed one after another. */
  public LossModel(SwarmState state) {
    this.state = state;
    this.contents = state.unknowns().contents();
    // In the order of their ids, so that the scheduler has nothing to sort.
    state.store().all(ObjectKind.NODE).forEach(node -> usages.put(node.getId(), state.usage(node)));
  }

  /**
   * Returns the outcome.
   *
   * @param detectedNanos when each lost node is marked down, by node id
   */
  public LossOutcome outcome(Map<String, Long> detectedNanos) {
    LossOutcome outcome = compute(detectedNanos);
    undo();
    return outcome;
  }

  /**
   * The swarm after a failure.
   *
   * @param changed the usages of the lost nodes, which are down, and of those that took their tasks
   */
  public record Remainder(LossOutcome outcome, List<NodeUsage> changed) {}

  /** Returns what remains if the nodes are detected in their order. */
  public Remainder remainder(List<Node> nodes) {
    LossOutcome outcome = compute(detections(nodes));
    var changed = new TreeMap<String, NodeUsage>();
    lost.forEach(id -> changed.put(id, new NodeUsage(down(state.node(id)))));
    assigned.forEach(task ->
        changed.computeIfAbsent(task.getNodeId(), id -> state.usage(state.node(id))).add(task));
    undo();
    return new Remainder(outcome, List.copyOf(changed.values()));
  }

  /** Restores the usages, which is much cheaper than building them for each failure. */
  private void undo() {
    assigned.forEach(task -> usages.get(task.getNodeId()).remove(task));
    lost.forEach(id -> usages.put(id, state.usage(state.node(id))));
    List.of(assigned, lost, replaced).forEach(Collection::clear);
    List.of(restartsByTask, reasonsByService, unplacedByService).forEach(Map::clear);
  }

  /**
   * Returns the outcomes if the nodes are detected in their order or in reverse, the worse first.
   */
  public List<LossOutcome> outcomes(List<Node> nodes) {

    return Stream.of(nodes, nodes.reversed())
        .map(LossModel::detections)
        .distinct()
        .map(this::outcome)
        .sorted(LossOutcome.BY_HARM.reversed())
        .toList();
  }

  /** Spreads the timeouts evenly over one heartbeat period. */
  private static Map<String, Long> detections(List<Node> order) {
    var nanos = new TreeMap<String, Long>();
    order.forEach(node ->
        nanos.put(node.getId(), Defaults.HEARTBEAT_PERIOD_NANOS * nanos.size() / order.size()));
    return nanos;
  }

  private LossOutcome compute(Map<String, Long> detectedNanos) {
    lost.addAll(detectedNanos.keySet());
    List<Node> managers =
        state.managers().stream().filter(node -> lost.contains(node.getId())).toList();
    boolean quorum = state.hasQuorum() && managers.size() <= state.spareManagers();
    // A new leader assigns tasks only to nodes that have registered with it.
    if (managers.stream().anyMatch(state::leads)) {
      lost.forEach(id -> usages.put(id, state.usage(down(state.node(id)))));
    }
    if (quorum) {
      reschedule(detectedNanos);
    }
    var seen = new ArrayList<Observation>();
    seen.add(
        new Observation.Control(
            SwarmObservations.CONTROL, state.hasQuorum(), Optional.empty(), quorum));
    Map<String, List<Task>> startedByService =
        assigned.stream().collect(Collectors.groupingBy(Task::getServiceId));
    for (String serviceId : tasksOn(lost).stream().map(Task::getServiceId).distinct().toList()) {
      Service service = service(serviceId);
      List<Task> ran = state.running(service);
      if (!state.isSteady(service)) {
        continue;
      }
      int kept = (int) ran.stream().filter(task -> !lost.contains(task.getNodeId())).count();
      int moved = (int) ran.stream().filter(task -> replaced.contains(task.getId())).count();
      boolean global = service.getSpec().hasGlobal();
      int desired = state.desired(service);
      seen.add(
          new Observation.Replicas(
              SwarmState.subject(service),
              global,
              new Observation.Level(ran.size(), desired, true),
              new Observation.Level(kept + moved, global ? kept : desired, true),
              false,
              kept == 0 ? OptionalLong.of(0) : OptionalLong.empty(),
              () ->
                  quorum
                      ? reasonsByService.getOrDefault(serviceId, Shortfalls.NO_NODE)
                      : Shortfalls.NO_QUORUM));
      List<Task> started = startedByService.getOrDefault(serviceId, List.of());
      var data = new SwarmData(state);
      if (hasDataByService.computeIfAbsent(serviceId, _ -> data.mayHaveData(service))) {
        List<Task> stopped = ran.stream().filter(task -> replaced.contains(task.getId())).toList();
        seen.addAll(data.replaced(service, stopped, started));
      }
      var level = new Observation.Level(kept + moved, desired, true);
      seen.addAll(
          new DoubtfulTasks(state, state)
              .onUntriedNodes(service, started, level, node -> !lost.contains(node.getId())));
    }
    if (quorum) {
      seen.addAll(
          new NextTasks(state, state, lost.stream().map(state::name).toList()).observations());
    }
    return outcomeOf(
        Judge.harms(seen),
        usages.values().stream()
            .filter(usage -> state.isUp(usage.node()) && !lost.contains(usage.id())));
  }

  private void reschedule(Map<String, Long> detectedNanos) {
    var due = new TreeMap<Long, List<Task>>();
    detectedNanos.forEach((id, nanos) ->
        due.computeIfAbsent(nanos, _ -> new ArrayList<>()).addAll(tasksOn(List.of(id))));
    while (!due.isEmpty()) {
      long nowNanos = due.firstKey();
      lost.stream()
          .filter(id -> detectedNanos.get(id) == nowNanos)
          .forEach(id -> markDown(id, due.values()));
      List<Task> tasks = due.remove(nowNanos);
      tasks.forEach(task -> usages.get(task.getNodeId()).remove(task));
      // A task assigned to a lost node before its timeout moves again, but not within its restart
      // delay.
      for (Task misplaced : replace(tasks)) {
        long againNanos =
            Math.max(
                detectedNanos.get(misplaced.getNodeId()),
                nowNanos + Defaults.restartDelayNanos(misplaced.getSpec()));
        due.computeIfAbsent(againNanos, _ -> new ArrayList<>()).add(misplaced);
      }
    }
    // The scheduler retries pending tasks, so their reasons count all lost nodes.
    unplacedByService.forEach((id, task) -> reasonsByService.put(id, whyUnplaced(task)));
  }

  private Harm.Reason whyUnplaced(Task task) {
    if (contents.restricts(task.getSpec())) {
      for (String name : Shortfalls.eligibleNodes(state, service(task.getServiceId()))) {
        String nodeId = state.node(name).getId();
        Optional<String> rejection = contents.rejection(task.getSpec(), nodeId);
        if (rejection.isPresent() && !lost.contains(nodeId)) {
          return SwarmMessages.ofTask(rejection.get());
        }
      }
    }
    FilterRejections why = scheduler().place(List.of(task)).explanation();
    return SwarmMessages.ofScheduler(
        why.rejections().stream().map(FilterRejections.Rejection::filter).toList(),
        why.noSuitableNode());
  }

  /** After some failures, the scheduler avoids the nodes that lack an image or a path. */
  private Scheduler.Outcome place(Scheduler usual, List<Task> group) {
    TaskSpec spec = group.getFirst().getSpec();
    if (!contents.restricts(spec)) {
      return usual.place(group);
    }
    List<NodeUsage> accepting =
        usages.values().stream()
            .filter(usage -> contents.rejection(spec, usage.id()).isEmpty())
            .toList();
    return new Scheduler(accepting, new RecentFailures(), 0).place(group);
  }

  /** The tasks that are yet to move stay on the node, where spread preferences count them. */
  private void markDown(String id, Collection<List<Task>> due) {
    var usage = new NodeUsage(down(usages.get(id).node()));
    due.stream()
        .flatMap(List::stream)
        .filter(task -> task.getNodeId().equals(id))
        .forEach(usage::add);
    usages.put(id, usage);
  }

  /** Runs one scheduling pass for replacements, and returns those placed on lost nodes. */
  private List<Task> replace(List<Task> tasks) {
    var groups = new TreeMap<String, List<Task>>();
    for (Task task : tasks) {
      Service service = service(task.getServiceId());
      if (!service.getSpec().hasReplicated() && !service.getSpec().hasReplicatedJob()) {
        continue;
      }
      if (useRestart(task)) {
        groups
            .computeIfAbsent(service.getId(), _ -> new ArrayList<>())
            .add(SwarmState.replacement(service, task));
      } else {
        reasonsByService.putIfAbsent(service.getId(), Shortfalls.NOT_REPLACED);
      }
    }
    if (groups.isEmpty()) {
      return List.of();
    }
    Scheduler scheduler = scheduler();
    var misplaced = new ArrayList<Task>();
    groups.forEach((serviceId, group) -> {
      Scheduler.Outcome outcome = place(scheduler, group);
      for (Placed placed : outcome.placements()) {
        Task task =
            placed.task().toBuilder()
                .setNodeId(placed.nodeId())
                .addAllAssignedGeneric(placed.assignedGeneric())
                .build();
        if (lost.contains(placed.nodeId())) {
          misplaced.add(task);
        } else {
          replaced.add(placed.taskId());
          assigned.add(task);
        }
      }
      if (!outcome.unplaced().isEmpty()) {
        unplacedByService.put(serviceId, outcome.unplaced().getFirst());
      }
    });
    return List.copyOf(misplaced);
  }

  /** Counts a restart of the task's slot, and returns whether the restart policy allows it. */
  private boolean useRestart(Task task) {
    RestartPolicy policy = task.getSpec().getRestart();
    if (Defaults.restartCondition(task.getSpec()) == RestartPolicy.Condition.NONE) {
      return false;
    }
    if (policy.getMaxAttempts() == 0) {
      return true;
    }
    // The window ends at the task's last status, however long ago that was.
    long sinceNanos =
        policy.getWindow() == 0
            ? Long.MIN_VALUE
            : task.getStatus().getTimestamp() - policy.getWindow();
    long earlier =
        state.store().tasksOfService(task.getServiceId()).stream()
            .filter(other ->
                other.getSlot() == task.getSlot()
                    && other.getSpecVersion() == task.getSpecVersion())
            .mapToLong(other -> other.getMeta().getCreatedAt())
            .sorted()
            .skip(1)
            .filter(createdNanos -> createdNanos >= sinceNanos)
            .count();
    return earlier + restartsByTask.merge(task.getId(), 1, Integer::sum) <= policy.getMaxAttempts();
  }

  private List<Task> tasksOn(Collection<String> nodeIds) {
    return nodeIds.stream()
        .flatMap(id -> state.store().tasksOfNode(id).stream())
        .filter(task ->
            SwarmState.isDesired(task)
                && NodeUsage.isCharged(task)
                && state.store().get(ObjectKind.SERVICE, task.getServiceId()).isPresent())
        .toList();
  }

  private Scheduler scheduler() {
    return new Scheduler(List.copyOf(usages.values()), new RecentFailures(), 0);
  }

  private Service service(String id) {
    return state.store().get(ObjectKind.SERVICE, id).orElseThrow();
  }

  private static Node down(Node node) {
    return node.toBuilder()
        .setStatus(node.getStatus().toBuilder().setState(NodeStatus.State.DOWN))
        .build();
  }

  /** Returns an outcome, with the fullest of the remaining nodes. */
  LossOutcome outcomeOf(List<Harm> harms, Stream<NodeUsage> remaining) {
    return new LossOutcome(
        harms,
        remaining.map(usage -> fill(state.name(usage.id()), usage)).max(LossOutcome.Fill.ORDER),
        List.of());
  }

  private static LossOutcome.Fill fill(String name, NodeUsage usage) {
    Resources total = usage.node().getDescription().getResources();
    int memory = reserved(total.getMemoryBytes(), usage.available().memoryBytes());
    int cpu = reserved(total.getNanoCpus(), usage.available().nanoCpus());
    return new LossOutcome.Fill(
        name, Math.max(memory, cpu), cpu > memory ? "CPU" : "memory", usage.activeTasks());
  }

  private static int reserved(long total, long available) {
    return total == 0 ? 0 : (int) Math.round(100.0 * (total - available) / total);
  }
}
