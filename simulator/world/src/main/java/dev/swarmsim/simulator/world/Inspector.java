package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.simulator.disk.SimDisk;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.inspect.DiskPage;
import dev.swarmsim.simulator.inspect.NodePage;
import dev.swarmsim.simulator.inspect.RaftPage;
import dev.swarmsim.simulator.inspect.StorePage;
import dev.swarmsim.simulator.net.NetCounters;
import dev.swarmsim.simulator.world.daemon.AgentHost;
import dev.swarmsim.simulator.world.daemon.Daemon;
import dev.swarmsim.simulator.world.manager.Leadership;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.node.Machine;
import dev.swarmsim.simulator.world.node.MachineState;
import dev.swarmsim.simulator.world.node.SavedNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reports the current internal state of any node, without affecting the run. */
public final class Inspector {
  private final SimWorld world;
  private final long originNanos;

  /** Creates an inspector for a world that started at virtual time 0. */
  public Inspector(SimWorld world) {
    this(world, 0);
  }

  /**
   * Creates an inspector that reports times relative to an origin.
   *
   * @param originNanos the virtual time that is reported as 0
   */
  public Inspector(SimWorld world, long originNanos) {
    this.world = world;
    this.originNanos = originNanos;
  }

  /** Makes a time relative to the origin; keeps 0 (not yet) and {@code Long.MAX_VALUE} (never). */
  private long sinceOrigin(long nanos) {
    return nanos == Long.MAX_VALUE ? nanos : Math.max(0, nanos - originNanos);
  }

  /**
   * Returns the full state of a node.
   *
   * @throws IllegalArgumentException if there is no machine of that name
   */
  public NodePage page(String node) {
    Machine machine = world.machine(node);
    Optional<Daemon> daemon = world.daemons().on(machine);
    Optional<Manager> manager = daemon.flatMap(Daemon::manager);
    return new NodePage(
        node,
        sinceOrigin(world.nowNanos()),
        machine.state().word(),
        daemon.map(running -> running.process().wallNanos() - world.nowNanos()).orElse(0L),
        machine.saved().map(saved -> membership(saved, daemon)),
        manager.map(this::raft),
        manager.map(Manager::store).map(Inspector::store),
        daemon.flatMap(Daemon::agent).map(host -> agent(machine, host)),
        disk(machine.disk()),
        world.names().stream()
            .filter(other -> !other.equals(node))
            .map(o -> link(node, o))
            .toList(),
        machine.containers().tasks().all().stream()
            .map(this::container)
            .sorted(Comparator.comparing(NodePage.ContainerPage::name))
            .toList());
  }

  /**
   * Returns the state of a node's Raft member; empty if none runs there.
   *
   * @throws IllegalArgumentException if there is no machine of that name
   */
  public Optional<RaftPage> raft(String node) {
    return world.daemon(node).flatMap(Daemon::manager).map(this::raft);
  }

  private static NodePage.Membership membership(SavedNode saved, Optional<Daemon> daemon) {
    return new NodePage.Membership(
        saved.nodeId(),
        saved.manager() ? "manager" : "worker",
        daemon.filter(running -> running.membership().isLocked()).isPresent(),
        saved.managers().stream().map(Peer::getAddress).toList());
  }

  private RaftPage raft(Manager manager) {
    RaftNode raft = manager.raft();
    var log = raft.log();
    return new RaftPage(
        manager.group(),
        MachineState.word(raft.role().name()),
        raft.term(),
        raft.votedFor().map(member -> name(raft, member)).orElse(""),
        raft.leader().map(member -> name(raft, member)).orElse(""),
        manager.leadership().isPresent(),
        new RaftPage.LogPage(
            log.firstIndex(),
            log.lastIndex(),
            log.last().term(),
            log.durableIndex(),
            log.commitIndex(),
            log.appliedIndex(),
            log.snapshotPosition().index()),
        sinceOrigin(raft.deadlineNanos() + manager.droppedNanos()),
        hosts(raft.configuration().voters()),
        hosts(raft.configuration().learners()),
        raft.followers().stream()
            .map(
                other ->
                    new RaftPage.FollowerPage(
                        name(raft, other.id()),
                        MachineState.word(other.sending().name()),
                        other.match(),
                        other.next(),
                        other.unanswered(),
                        sinceOrigin(other.heardNanos() + manager.droppedNanos())))
            .toList(),
        manager.leadership().map(leadership -> sessions(leadership)).orElse(List.of()));
  }

  /**
   * Returns the hostnames of the nodes with a dispatcher session, or the node id if no machine has
   * it any more.
   */
  private List<String> sessions(Leadership leadership) {
    Map<String, String> hosts = new HashMap<>();
    for (Machine machine : world.machines().all()) {
      machine.saved().ifPresent(saved -> hosts.putIfAbsent(saved.nodeId(), machine.hostname()));
    }
    return leadership.nodesInSession().stream()
        .map(id -> hosts.getOrDefault(id, id))
        .sorted()
        .toList();
  }

  private static String name(RaftNode raft, MemberId member) {
    return raft.configuration()
        .member(member)
        .map(Member::address)
        .map(SimWorld::hostOf)
        .orElseGet(() -> Long.toHexString(member.value()));
  }

  private static List<String> hosts(List<Member> members) {
    return members.stream().map(Member::address).map(SimWorld::hostOf).sorted().toList();
  }

  private static StorePage store(Store store) {
    var objects = new TreeMap<String, Integer>();
    objects.put("nodes", store.all(ObjectKind.NODE).size());
    objects.put("services", store.all(ObjectKind.SERVICE).size());
    objects.put("tasks", store.all(ObjectKind.TASK).size());
    objects.put("networks", store.all(ObjectKind.NETWORK).size());
    objects.put("secrets", store.all(ObjectKind.SECRET).size());
    objects.put("configs", store.all(ObjectKind.CONFIG).size());
    var tasks = new TreeMap<String, Integer>();
    for (Task task : store.all(ObjectKind.TASK)) {
      tasks.merge(task.getStatus().getState().name().toLowerCase(Locale.ROOT), 1, Integer::sum);
    }
    return new StorePage(objects, tasks);
  }

  private static NodePage.AgentPage agent(Machine machine, AgentHost host) {
    return new NodePage.AgentPage(
        host.agent().isInSession(),
        machine.agentState().map(state -> state.tasks().size()).orElse(0));
  }

  private static DiskPage disk(SimDisk disk) {
    return new DiskPage(
        disk.usedBytes(),
        disk.unsyncedBytes(),
        disk.syncs(),
        disk.paths().stream()
            .map(path -> new DiskPage.FilePage(path, disk.bytes(path), disk.unsyncedBytes(path)))
            .toList());
  }

  private NodePage.LinkPage link(String node, String peer) {
    NetCounters out = world.network().counters(node, peer);
    NetCounters in = world.network().counters(peer, node);
    return new NodePage.LinkPage(
        peer,
        linkState(node, peer),
        linkState(peer, node),
        out.delivered(),
        in.delivered(),
        out.stalled() + in.stalled(),
        out.lost() + in.lost());
  }

  private String linkState(String from, String to) {
    if (world.network().blocked(from, to)) {
      return "cut";
    }
    return world.faults().slowLinks().contains(new DirectedLink(from, to)) ? "slow" : "open";
  }

  private NodePage.ContainerPage container(Container container) {
    return new NodePage.ContainerPage(
        container.name(),
        container.task().getSpec().getContainer().getImage(),
        container.state().word(),
        container.health().word(),
        sinceOrigin(container.startedAtNanos()),
        container.exitCode());
  }
}
