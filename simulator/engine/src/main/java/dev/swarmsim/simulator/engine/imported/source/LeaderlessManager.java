package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.ImportSummary;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Imports from a manager without a leader. Docker then rejects every read of the store; only the
 * list of managers in {@code /info} and the node's own containers remain.
 */
record LeaderlessManager(JsonTree info, long nowNanos) {
  private static final String LABEL = "com.docker.swarm.";
  private static final String NO_LEADER = "no leader: ";
  private static final String ASSUMED = "assumed: the other managers are down";
  private static final Pattern SLOT = Pattern.compile(".*\\.(\\d{1,9})\\.\\w+");

  private static final Pattern NO_LEADER_ERROR =
      Pattern.compile("does not have a leader|no elected cluster leader|(?i:deadline ?exceeded)");

  static boolean meansNoLeader(String error) {
    return NO_LEADER_ERROR.matcher(error).find();
  }

  /** Returns what stands for a node's id in commands if only its address is known. */
  static String unknownId(String host) {
    return "ID-OF-" + host;
  }

  /**
   * Checks the role in the result of {@code GET /info}.
   *
   * @throws ImportException if the node is not a usable manager
   */
  static void requireManager(JsonTree info) {
    JsonTree swarm = info.at("Swarm");
    String name = info.text("Name");
    switch (swarm.text("LocalNodeState")) {
      case "", "inactive" ->
          throw new ImportException(
              name + " is not part of a swarm; choose a manager with -H or --context");
      case "locked" ->
          throw new ImportException(
              name + " is locked; run docker swarm unlock there, or choose another manager");
      case "error" ->
          throw new ImportException(
              "the swarm component on %s has failed (%s); choose another manager"
                  .formatted(name, swarm.text("Error")));
      default -> {
        // A manager that restarted without quorum has no control API yet.
        boolean listed =
            swarm.items("RemoteManagers").stream()
                .anyMatch(peer -> peer.text("NodeID").equals(swarm.text("NodeID")));
        if (!swarm.flag("ControlAvailable") && !listed) {
          throw new ImportException(
              "%s is a worker, and only managers know the swarm; its managers are %s"
                  .formatted(
                      name,
                      ImportSummary.names(
                          swarm.items("RemoteManagers").stream()
                              .map(LeaderlessManager::host)
                              .sorted()
                              .toList())));
        }
      }
    }
  }

  static String host(JsonTree peer) {
    return peer.text("Addr").replaceFirst(":\\d+$", "");
  }

  private String self() {
    return info.text("Swarm", "NodeID");
  }

  /** Returns an earlier import with the current managers, of which only this one runs. */
  SwarmCapture over(SwarmFile earlier) {
    SwarmCapture old = earlier.capture();
    if (old.objects().getNodesList().stream().noneMatch(node -> node.getId().equals(self()))) {
      throw new ImportException(
          "the swarm has no leader, and the earlier swarm file does not contain "
              + info.text("Name")
              + "; choose another file");
    }
    var nodes = new TreeMap<String, Node>();
    for (Node node : old.objects().getNodesList()) {
      nodes.put(
          node.getId(),
          node.toBuilder()
              .clearManagerStatus()
              .setSpec(node.getSpec().toBuilder().setDesiredRole(NodeSpec.Role.WORKER))
              .build());
    }
    for (Node manager : managers()) {
      // The text of docker info has only the addresses of the other managers.
      String id =
          old.objects().getNodesList().stream()
              .filter(node -> manager.getId().equals(unknownId(address(node))))
              .min(Comparator.comparing(node -> !node.hasManagerStatus()))
              .orElse(manager)
              .getId();
      nodes.merge(
          id,
          manager,
          (known, now) ->
              known.toBuilder()
                  .setManagerStatus(now.getManagerStatus())
                  .setSpec(known.getSpec().toBuilder().setDesiredRole(NodeSpec.Role.MANAGER))
                  .build());
    }
    var notes =
        new ArrayList<>(
            List.of(ImportGap.CURRENT_STATE.note() + ago(old.capturedNanos()), ASSUMED));
    old.notes().stream().filter(note -> !note.startsWith(NO_LEADER)).forEach(notes::add);
    return new SwarmCapture(
        old.objects().toBuilder().clearNodes().addAllNodes(nodes.values()).build(),
        old.capturedNanos(),
        old.hidden(),
        notes);
  }

  private static String address(Node node) {
    return node.hasManagerStatus()
        ? node.getManagerStatus().getAddress().replaceFirst(":\\d+$", "")
        : node.getStatus().getAddress();
  }

  /** Returns the managers, and the services as far as this node runs their tasks. */
  SwarmCapture alone(List<JsonTree> containers) {
    var collector = new SwarmCollector();
    managers().forEach(collector::add);
    List<JsonTree> ofTasks =
        containers.stream()
            .filter(container ->
                container.has("Labels", LABEL + "task.id")
                    && container.has("Labels", LABEL + "service.id"))
            .toList();
    String age =
        ofTasks.stream()
            .map(LeaderlessManager::createdNanos)
            .max(Comparator.naturalOrder())
            .map(newest -> ", the newest from " + ago(newest))
            .orElse("");
    collector.note(
        NO_LEADER
            + info.text("Name")
            + " lists only the managers"
            + (ofTasks.isEmpty()
                ? ""
                : " and its own " + Prose.count(ofTasks.size(), "task") + age));
    collector.note(ImportGap.OTHER_NODES.note());
    collector.note(ASSUMED);
    if (managers().stream().anyMatch(node -> node.getId().startsWith(unknownId("")))) {
      collector.note(
          "left out: the ids of the other managers; docker node ls shows them once there is a"
              + " leader");
    }
    ofTasks.stream()
        .collect(Collectors.groupingBy(container -> container.text("Labels", LABEL + "service.id")))
        .forEach((id, own) -> addService(collector, id, own));
    return collector.capture(nowNanos);
  }

  private String ago(long nanos) {
    return HumanDuration.ago(Math.max(0, nowNanos - nanos)).toLowerCase(Locale.ROOT);
  }

  private static long createdNanos(JsonTree container) {
    return TimeUnit.SECONDS.toNanos(
        container.number("Created") - VirtualClock.EPOCH.getEpochSecond());
  }

  private List<Node> managers() {
    var addresses = new TreeMap<String, String>(Map.of(self(), info.text("Swarm", "NodeAddr")));
    info.items("Swarm", "RemoteManagers")
        .forEach(peer -> addresses.put(peer.text("NodeID"), host(peer)));
    return addresses.entrySet().stream()
        .map(peer -> manager(peer.getKey(), peer.getValue()))
        .toList();
  }

  private Node manager(String id, String host) {
    boolean self = id.equals(self());
    NodeDescription.Builder description =
        ListedObjects.usualMachine(self ? info.text("Name") : "manager-" + host)
            .setEngineVersion(info.text("ServerVersion"));
    description
        .getResourcesBuilder()
        .setNanoCpus(info.number("NCPU") * 1_000_000_000L)
        .setMemoryBytes(info.number("MemTotal"));
    return Node.newBuilder()
        .setId(id)
        .setMeta(MissingObjects.meta(nowNanos))
        .setDescription(description)
        .setSpec(NodeSpec.newBuilder().setDesiredRole(NodeSpec.Role.MANAGER))
        .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY).setAddress(host))
        .setManagerStatus(
            ManagerStatus.newBuilder()
                .setAddress(host + ":2377")
                .setReachability(
                    self
                        ? ManagerStatus.Reachability.REACHABLE
                        : ManagerStatus.Reachability.UNREACHABLE))
        .build();
  }

  private void addService(SwarmCollector collector, String id, List<JsonTree> containers) {
    var spec = ServiceSpec.newBuilder();
    spec.getAnnotationsBuilder()
        .setName(containers.getFirst().text("Labels", LABEL + "service.name"));
    spec.getTaskBuilder().getContainerBuilder().setImage(containers.getFirst().text("Image"));
    var slots = new HashSet<Long>();
    for (JsonTree container : containers) {
      Matcher name = SLOT.matcher(container.text("Labels", LABEL + "task.name"));
      long slot = name.matches() ? Long.parseLong(name.group(1)) : 0;
      if (slots.add(slot)) {
        collector.add(
            Task.newBuilder()
                .setId(container.text("Labels", LABEL + "task.id"))
                .setMeta(MissingObjects.meta(createdNanos(container)))
                .setServiceId(id)
                .setSpec(spec.getTask())
                .setSlot(slot)
                .setNodeId(self())
                .setDesiredState(TaskState.RUNNING)
                .setStatus(
                    TaskStatus.newBuilder()
                        .setState(TaskState.RUNNING)
                        .setMessage("started")
                        .setTimestamp(createdNanos(container))
                        .setContainerId(container.text("Id")))
                .build());
      }
    }
    if (slots.contains(0L)) {
      spec.setGlobal(ServiceSpec.Global.getDefaultInstance());
    } else {
      spec.getReplicatedBuilder().setReplicas(slots.size());
    }
    collector.add(
        Service.newBuilder()
            .setId(id)
            .setMeta(MissingObjects.meta(nowNanos))
            .setSpec(spec)
            .build());
  }
}
