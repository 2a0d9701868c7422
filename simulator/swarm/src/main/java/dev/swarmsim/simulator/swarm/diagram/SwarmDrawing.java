package dev.swarmsim.simulator.swarm.diagram;

import com.google.protobuf.ByteString;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.diagram.DiagramCanvas;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.diagram.DiagramWorkloads;
import dev.swarmsim.simulator.run.diagram.EntryName;
import dev.swarmsim.simulator.run.diagram.ObjectDrawing;
import dev.swarmsim.simulator.run.diagram.ObstacleRows;
import dev.swarmsim.simulator.run.explain.HistoryEvent;
import dev.swarmsim.simulator.swarm.explain.SwarmReasons;
import dev.swarmsim.simulator.swarm.explain.TaskObstacles;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.Troubles;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the rows about nodes, services and unfinished tasks, as the managers store them. */
public final class SwarmDrawing implements ObjectDrawing, SwarmObserver {
  private static final Pattern CHANGE = Pattern.compile("(CREATE|UPDATE|REMOVE)_.*");

  private final DiagramRows rows;
  private final DiagramWorkloads workloads;
  private final DiagramCanvas canvas;
  private final SimWorld world;
  private final Supplier<Set<String>> silentNow;
  private final Supplier<List<String>> lockingNow;
  private final SwarmReasons reasons;
  private final Map<String, Service> services = new TreeMap<>();

  /** Host names by node id. */
  private long group = -1;

  private long term = -1;

  /** The store that is drawn. */
  private Optional<StoreView> drawn = Optional.empty();

  /** Whether a node, service or task has changed since the last poll. */
  private boolean placementChanged;

  private Set<String> silentNodes = Set.of();
  private List<String> lockingManagers = List.of();

  public SwarmDrawing(DiagramCanvas canvas, SimWorld world, SwarmReasons reasons) {
    this.canvas = canvas;
    this.world = world;
    this.silentNow =
        world
            .queue()
            .changes()
            .keep(EnumSet.of(WorldPart.MACHINES), new Troubles(world)::silentNodes);
    this.lockingNow =
        world
            .queue()
            .changes()
            .keep(EnumSet.of(WorldPart.MACHINES), new Troubles(world)::managersWithAutolock);
    this.reasons = reasons;
    this.workloads = canvas.workloads();
    this.rows = canvas.rows();
  }

  /** Changes to the store of another Raft group if this one has no manager left. */
  @Override
  public void poll() {
    if (!canvas.hasGroup(group)) {
      canvas
          .newestMember()
          .ifPresent(node -> load(world.objects(node).orElseThrow(), canvas.groupOf(node)));
    }
    drawn.ifPresent(this::writeObstacles);
    List<String> locking = lockingNow.get();
    if (!locking.equals(lockingManagers)) {
      lockingManagers = locking;
      rows.set("autolock", "", locking);
    }
  }

  private void writeObstacles(StoreView store) {
    Set<String> silent = silentNow.get();
    if (placementChanged || !silent.equals(silentNodes)) {
      placementChanged = false;
      silentNodes = silent;
      ObstacleRows.write(rows, TaskObstacles.of(store, silent));
    }
  }

  @Override
  public EntryName nameOf(String node, ByteString command) {
    return SwarmEntryNames.of(command, world.objects(node));
  }

  /** Replaces all objects with those of a store. */
  private void load(StoreView store, long storeGroup) {
    group = storeGroup;
    drawn = Optional.of(store);
    placementChanged = true;
    workloads.clearObjects();
    services.clear();
    load("node", store.all(ObjectKind.NODE), Node::getId, this::write);
    load(
        "service", store.all(ObjectKind.SERVICE), Service::getId, service -> write(service, store));
    load("task", store.all(ObjectKind.TASK), Task::getId, task -> write(task, store));
  }

  private <T> void load(String kind, List<T> objects, Function<T, String> id, Consumer<T> writer) {
    rows.retain(kind, objects.stream().map(id).collect(Collectors.toSet()));
    objects.forEach(writer);
  }

  /**
   * Applies a commit, unless a forced new cluster has replaced its group.
   *
   * @return the nodes on which a task has started or ended
   */
  private Set<String> apply(StoreCommit commit, long commitGroup) {
    var nodes = new TreeSet<String>();
    if (commitGroup < group) {
      return nodes;
    }
    if (commitGroup > group || commit.term() != term) {
      term = commit.term();
      load(commit.store(), commitGroup);
    }
    drawn = Optional.of(commit.store());
    for (StoreEvent<?> event : commit.events()) {
      boolean removed = event.after().isEmpty();
      switch (event.object()) {
        case Node node when removed -> {
          rows.remove("node", node.getId());
        }
        case Service service when removed -> {
          rows.remove("service", service.getId());
          services.remove(service.getId());
          workloads.serviceRemoved(ObjectKind.SERVICE.name(service));
        }
        case Task task when removed -> remove(task);
        case Node node -> write(node);
        case Service service -> write(service, commit.store());
        case Task task -> {
          write(task, commit.store());
          if (task.getStatus().getStateValue() >= TaskState.RUNNING_VALUE) {
            nodes.add(host(commit.store(), task.getNodeId()));
          }
        }
        default -> {}
      }
    }
    return nodes;
  }

  private void write(Node node) {
    workloads.node(node.getId(), node.getStatus().getState() == NodeStatus.State.DOWN);
    rows.set(
        "node",
        node.getId(),
        new JsonObject()
            .put("name", node.getDescription().getHostname())
            .put("role", NodeStates.word(node.getRole()))
            .put("status", NodeStates.word(node.getStatus().getState()))
            .put("availability", NodeStates.word(node.getSpec().getAvailability()))
            .putIfAny(
                "zone",
                node.getSpec()
                    .getAnnotations()
                    .getLabelsOrDefault(
                        "zone", node.getDescription().getEngineLabelsOrDefault("zone", "")))
            .put("capacity", amounts(node.getDescription().getResources()))
            .build());
  }

  private void write(Service service, StoreView store) {
    ServiceSpec spec = service.getSpec();
    services.put(service.getId(), service);
    workloads.service(
        spec.getAnnotations().getName(),
        spec.hasGlobal()
            ? OptionalLong.empty()
            : OptionalLong.of(spec.getReplicated().getReplicas()));
    List<String> networks =
        spec.getTask().getNetworksList().stream()
            .flatMap(attachment -> store.get(ObjectKind.NETWORK, attachment.getTarget()).stream())
            .map(ObjectKind.NETWORK::name)
            .toList();
    rows.set(
        "service",
        service.getId(),
        new JsonObject()
            .put("name", spec.getAnnotations().getName())
            .put("image", ImageName.of(spec.getTask().getContainer().getImage()).tagged())
            .put("mode", NodeStates.word(spec.getModeCase()))
            .put("replicas", spec.getReplicated().getReplicas())
            .putIfAny("group", Namespace.of(spec.getAnnotations()))
            .put("update", NodeStates.word(service.getUpdateStatus().getState()))
            .put("networks", networks)
            .put(
                "ports",
                service.getEndpoint().getPortsList().stream()
                    .filter(port ->
                        port.getProtocol() == PortConfig.Protocol.TCP
                            && port.getPublishedPort() > 0)
                    .map(PortConfig::getPublishedPort)
                    .toList())
            .build());
  }

  private void write(Task task, StoreView store) {
    int state = task.getStatus().getStateValue();
    if (state > TaskState.RUNNING_VALUE) {
      if (rows.has("task", task.getId())) {
        rows.event("ended", task.getId(), NodeStates.word(task.getStatus().getState()));
      }
      remove(task);
      return;
    }
    workloads.task(
        task.getId(),
        task.getServiceAnnotations().getName(),
        task.getNodeId(),
        task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE,
        state == TaskState.RUNNING_VALUE);
    String waiting = state <= TaskState.PENDING_VALUE ? "pending" : "starting";
    rows.set(
        "task",
        task.getId(),
        new JsonObject()
            .put("service", task.getServiceAnnotations().getName())
            .put("slot", task.getSlot() > 0 ? Long.toString(task.getSlot()) : task.getNodeId())
            .put("node", host(store, task.getNodeId()))
            .put("state", state == TaskState.RUNNING_VALUE ? "running" : waiting)
            .put("desired", task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE)
            .put("image", ImageName.of(task.getSpec().getContainer().getImage()).tagged())
            .putIfAny("error", task.getStatus().getErr())
            .put("requests", amounts(task.getSpec().getReservations()))
            .build());
  }

  /** Returns thousandths of a CPU, and bytes of memory. */
  private static List<Long> amounts(Resources resources) {
    return List.of(resources.getNanoCpus() / 1_000_000, resources.getMemoryBytes());
  }

  private void remove(Task task) {
    rows.remove("task", task.getId());
    workloads.taskRemoved(task.getId());
  }

  private static String host(StoreView store, String nodeId) {
    return store
        .get(ObjectKind.NODE, nodeId)
        .map(node -> node.getDescription().getHostname())
        .orElse("");
  }

  @Override
  public void committed(StoreCommit commit) {
    rows.advanceTo(commit.timeNanos());
    apply(commit, canvas.groupOf(commit.node())).forEach(canvas::unitChanged);
    workloads.flush();
    // A busy client of configs or secrets moves no task.
    if (!commit.events().stream()
        .allMatch(event -> event.object() instanceof Config || event.object() instanceof Secret)) {
      placementChanged = true;
    }
  }

  @Override
  public void controlled(ControlCall call) {
    String operation = call.request().getOperationCase().name();
    if (CHANGE.matcher(operation).matches()) {
      canvas.answered(
          call.node(),
          operation.toLowerCase(Locale.ROOT).replace('_', ' '),
          call.calledNanos(),
          call.reply().isPresent()
              ? Optional.empty()
              : Optional.of(call.failure().map(Throwable::getMessage).orElse("")));
    }
  }

  @Override
  public void writeHistory(String subject) {
    String name = subject.substring(subject.indexOf(':') + 1);
    if (subject.isEmpty()) {
      reasons.services().forEach(service -> writeHistory("service:" + service));
      reasons.tasks().forEach(task -> write("task:" + task.id(), task.events()));
    } else if (subject.startsWith("task:")) {
      reasons.tasks(name).forEach(task -> write("task:" + task.id(), task.events()));
    } else {
      write(subject, reasons.service(name));
    }
  }

  private void write(String subject, List<HistoryEvent> events) {
    if (!events.isEmpty()) {
      rows.set(
          "history",
          subject,
          events.stream()
              .map(event -> List.of(rows.micros(event.timeNanos()), event.what(), event.why()))
              .toList());
    }
  }
}
