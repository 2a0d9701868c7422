package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.run.CutLinks;
import dev.swarmsim.simulator.run.MachineMap;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.VisitorPath;
import dev.swarmsim.simulator.run.inspect.NodePage;
import dev.swarmsim.simulator.run.inspect.NodeReport;
import dev.swarmsim.simulator.run.inspect.PageText;
import dev.swarmsim.simulator.run.inspect.PageTree;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.MachineStates;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The machines and managers of a swarm, as every orchestrator shows them. */
public record SwarmView(SimWorld world) implements ClusterView {
  @Override
  public Injectors faults() {
    return world.injectors();
  }

  @Override
  public boolean holdsMember(String node) {
    return world.isManager(node);
  }

  @Override
  public Optional<RaftNode> member(String node) {
    return world.member(node);
  }

  /** A paused manager has one too. */
  @Override
  public boolean hasMember(String node) {
    return world.objects(node).isPresent();
  }

  @Override
  public List<String> liveMembers() {
    return world.liveManagers();
  }

  @Override
  public String group(String node) {
    return world.daemon(node).flatMap(Daemon::manager).orElseThrow().group();
  }

  @Override
  public boolean keeps(String node, String group, MemberId id) {
    return world
        .machine(node)
        .saved()
        .filter(saved -> saved.raftId() == id.value() && saved.group().equals(group))
        .isPresent();
  }

  @Override
  public int quorum(int voters) {
    return world.settings().raft().quorumRule().quorum(Math.max(1, voters));
  }

  @Override
  public boolean connected(String one, String other) {
    return world.connected(one, other);
  }

  @Override
  public List<String> runningUnits(String node) {
    return world.runningTasks(node);
  }

  @Override
  public List<String> standaloneContainers(String node) {
    return standalone(node).map(Container::name).toList();
  }

  @Override
  public Map<Integer, String> openPorts(String node) {
    Machine machine = world.machine(node);
    Stream<Container> ofTasks =
        machine.containers().tasks().all().stream()
            .filter(one -> machine.powered() && one.state() == Container.State.RUNNING);
    return ContainerRuntime.tcpPorts(
        Stream.concat(ofTasks, standalone(node)),
        one -> one.isOwn() ? one.name() : one.task().getServiceAnnotations().getName());
  }

  private Stream<Container> standalone(String node) {
    Machine machine = world.machine(node);
    return machine.powered() ? machine.containers().runningStandalone() : Stream.empty();
  }

  @Override
  public List<VisitorPath> preview(String node, int port, int cursor, int max) {
    return world.mesh().preview(node, port, cursor, max).stream()
        .map(visit -> new VisitorPath(visit.node(), visit.task(), visit.failure()))
        .toList();
  }

  @Override
  public WorldChange machines() {
    return new WorldChange(
        world.nowNanos(),
        new States(world.machines().states()),
        new CutLinks(faults().links().cutLinks()));
  }

  @Override
  public NodePage page(String node, long originNanos) {
    return new Inspector(world, originNanos).page(node);
  }

  @Override
  public NodeReport report(String node, long originNanos) {
    NodePage page = page(node, originNanos);
    return new NodeReport(PageText.lines(page), PageTree.of(page));
  }

  private static final class States extends MachineMap {
    private final MachineStates states;

    States(MachineStates states) {
      this.states = states;
    }

    @Override
    protected List<String> names() {
      return states.names();
    }

    @Override
    protected WorldChange.MachineState at(int position) {
      return switch (states.at(position)) {
        case UP -> WorldChange.MachineState.UP;
        case PAUSED -> WorldChange.MachineState.PAUSED;
        case WITHOUT_ENGINE -> WorldChange.MachineState.WITHOUT_ENGINE;
        case OFF -> WorldChange.MachineState.OFF;
      };
    }

    @Override
    protected Optional<List<String>> differences(MachineMap other) {
      return other instanceof States known ? states.differences(known.states) : Optional.empty();
    }
  }
}
