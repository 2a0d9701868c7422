package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.simulator.run.cluster.NodeInspector;
import dev.swarmsim.simulator.run.inspect.NodePage;
import dev.swarmsim.simulator.run.inspect.RaftPage;
import dev.swarmsim.simulator.run.inspect.StorePage;
import dev.swarmsim.simulator.swarm.world.daemon.AgentHost;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.manager.Leadership;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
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
  private final NodeInspector common;

  /**
   * Creates an inspector that reports times relative to an origin.
   *
   * @param originNanos the virtual time that is reported as 0
   */
  public Inspector(SimWorld world, long originNanos) {
    this.world = world;
    this.common = new NodeInspector(new SwarmView(world), originNanos);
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
        common.sinceOrigin(world.nowNanos()),
        machine.state().word(),
        daemon.map(running -> running.process().wallNanos() - world.nowNanos()).orElse(0L),
        machine.saved().map(saved -> membership(saved, daemon)),
        manager.map(this::raft),
        manager.map(Manager::store).map(Inspector::store),
        daemon.flatMap(Daemon::agent).map(host -> agent(machine, host)),
        NodeInspector.disk(machine.disk()),
        common.links(node),
        machine.containers().tasks().all().stream()
            .map(common::container)
            .sorted(Comparator.comparing(NodePage.ContainerPage::name))
            .toList());
  }

  private static NodePage.Membership membership(SavedNode saved, Optional<Daemon> daemon) {
    return new NodePage.Membership(
        saved.nodeId(),
        saved.manager() ? "manager" : "worker",
        daemon.filter(running -> running.membership().isLocked()).isPresent(),
        saved.managers().stream().map(Peer::getAddress).toList());
  }

  private RaftPage raft(Manager manager) {
    return common.raft(
        manager.group(),
        manager.raft(),
        manager.leadership().isPresent(),
        manager.droppedNanos(),
        manager.leadership().map(this::sessions).orElse(List.of()));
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
}
