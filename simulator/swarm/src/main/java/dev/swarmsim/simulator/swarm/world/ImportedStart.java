package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.scheduler.agent.AgentState;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.container.host.TaskContainers;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.daemon.SecretAndConfigFiles;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.manager.MemberOpener;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.NodeCertificate;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Starts a world from a swarm file. Each machine gets the disk and containers that it would have,
 * and its daemon starts as after a restart that left the containers running. Machines that were
 * down stay off.
 */
final class ImportedStart {
  private static final long TERM = 1;

  /** Limits how much of its past a container's command and log must simulate. */
  private static final long MAX_UPTIME_NANOS = TimeUnit.HOURS.toNanos(1);

  private final SimWorld world;
  private final SwarmFile file;
  private final StoreSnapshot objects;
  private final Store store;
  private final Map<String, Member> membersByNodeId = new LinkedHashMap<>();
  private final List<Peer> peers = new ArrayList<>();
  private final String group;
  private final Snapshot snapshot;

  ImportedStart(SimWorld world, SwarmFile file) {
    this.world = world;
    this.file = file;
    this.objects =
        ImportedStore.of(
            file, world.nowNanos(), world.settings(), world.streams().stream("import"));
    this.store = Store.restore(objects);
    for (NodePlan manager : file.machines(NodePlan.Part.MANAGER)) {
      String nodeId = file.node(manager.name()).orElseThrow().getId();
      String address = world.machine(manager.name()).address();
      membersByNodeId.put(nodeId, new Member(world.groups().newMemberId(), address, nodeId));
      peers.add(Peer.newBuilder().setNodeId(nodeId).setAddress(address).build());
    }
    List<Member> members = List.copyOf(membersByNodeId.values());
    this.group = world.groups().begin(members.getFirst().id());
    this.snapshot =
        new Snapshot(
            new LogPosition(ImportedStore.index(objects), TERM),
            Configuration.of(members),
            objects.toByteString());
  }

  void boot() {
    file.objects().getNodesList().forEach(this::prepare);
    for (String name : world.names()) {
      if (file.node(name).map(file::isUp).orElse(true)) {
        world.infrastructure().start(name, NodeSoftware.Start.CLEAN);
      } else {
        var _ = world.machine(name).containers().powerOff();
      }
    }
    world.changed();
    publishObjects();
    for (NodePlan manager : file.machines(NodePlan.Part.MANAGER)) {
      Machine machine = world.machine(manager.name());
      if (!machine.powered()) {
        file.liveManagers()
            .forEach(live -> onManager(live, running -> running.unreachable(machine.address())));
      }
    }
    file.leader().ifPresent(leader -> onManager(leader, this::elect));
  }

  private void prepare(Node node) {
    Machine machine = world.machine(file.machine(node.getId()));
    Cluster cluster = objects.getClusters(0);
    // An agent with a session does not wait for managers that are down. It gets the full list on
    // connecting.
    List<Peer> known =
        file.hasQuorum() && file.isUp(node)
            ? peers.stream()
                .filter(peer -> file.liveManagers().contains(file.machine(peer.getNodeId())))
                .toList()
            : peers;
    SavedNode saved = SavedNode.admitted(node.getId(), cluster.getId(), node.getRole(), known);
    Member member = membersByNodeId.get(node.getId());
    if (member != null) {
      world.groups().join(member.id(), group);
      saved = saved.withMember(member.id().value(), group);
      // With autolock, a running manager has been unlocked.
      saved = file.isUp(node) ? saved : saved.withLockOf(cluster);
      MemberOpener.install(machine, member.id(), snapshot);
    }
    machine.saved(Optional.of(saved));
    machine.describedAs(node.getDescription());
    machine.certificate(
        NodeCertificate.ofNewSwarm(world.nowNanos()).issue(cluster.getSpec(), world.nowNanos()));
    if (!node.getStatus().getAddress().equals("0.0.0.0")) {
      machine.ip().advertise(machine.hostname());
    }
    List<Task> tasks =
        store.tasksOfNode(node.getId()).stream().filter(ImportedStart::isOnNode).toList();
    machine.agentState(() -> new AgentState(node.getRole(), known, tasks));
    TaskContainers containers = machine.containers().tasks();
    containers.listen(
        _ -> {},
        task -> SecretAndConfigFiles.of(task, objects.getSecretsList(), objects.getConfigsList()));
    tasks.forEach(task -> adopt(containers, task));
  }

  private static boolean isOnNode(Task task) {
    int state = task.getStatus().getStateValue();
    return state > TaskState.ASSIGNED_VALUE && state <= TaskState.RUNNING_VALUE;
  }

  private void adopt(TaskContainers containers, Task task) {
    long now = world.nowNanos();
    if (task.getStatus().getState() == TaskState.RUNNING) {
      containers.adopt(
          task,
          OptionalLong.of(
              Math.clamp(task.getStatus().getTimestamp(), now - MAX_UPTIME_NANOS, now - 1)));
    } else if (task.getStatus().getStateValue() >= TaskState.PREPARED_VALUE) {
      containers.adopt(task, OptionalLong.empty());
    }
  }

  /**
   * Publishes the objects as one commit, because observers know only what they have seen created.
   */
  private void publishObjects() {
    var creations = StoreActions.newBuilder();
    objects.getNodesList().forEach(node -> creations.addActionsBuilder().setNode(node));
    objects.getServicesList().forEach(service -> creations.addActionsBuilder().setService(service));
    objects.getTasksList().stream()
        .sorted(Comparator.comparingLong(task -> task.getMeta().getCreatedAt()))
        .forEachOrdered(task -> creations.addActionsBuilder().setTask(task));
    world
        .events()
        .observer()
        .committed(
            StoreCommit.imported(
                world.nowNanos(),
                file.leader().orElse(world.names().getFirst()),
                new Store().apply(creations.build()),
                store));
  }

  private void onManager(String name, Consumer<Manager> action) {
    Daemon daemon = world.daemon(name).orElseThrow();
    daemon.process().after(0, () -> daemon.manager().ifPresent(action));
  }

  /** Starts an election as a leadership transfer does, without the election timeout. */
  private void elect(Manager manager) {
    membersByNodeId.values().stream()
        .filter(other ->
            !other.id().equals(manager.id()) && world.machines().at(other.address()).powered())
        .findFirst()
        .ifPresent(other ->
            manager.received(
                other.address(),
                new RaftEnvelope(other.id(), manager.id(), new Message.TimeoutNow(TERM))));
  }
}
