package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.TaskCounts;
import dev.swarmsim.simulator.run.cluster.KeptFacts;
import dev.swarmsim.simulator.run.cluster.PublishedPort;
import dev.swarmsim.simulator.run.cluster.ReplicaCount;
import dev.swarmsim.simulator.run.cluster.WorkloadSetup;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.CommittedState;
import dev.swarmsim.simulator.swarm.world.traffic.MeshAnswers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Supplies the facts for a scenario's conditions.
 *
 * <p>Running containers are counted on the machines, so that {@code running(web)} also works
 * without a quorum. Swarm objects are those of the newest commit, even if no manager runs.
 */
public final class WorldFacts extends KeptFacts {
  private final SimWorld world;
  private final WorldTargets targets;

  private final Map<Integer, MeshAnswers> ports = new TreeMap<>();

  /** Null until a fact needs it. */
  private UpdatedTasks updatedTasks;

  /** The nodes whose workers were last counted, and that count. */
  private List<Node> countedNodes = List.of();

  private int countedWorkers;

  public WorldFacts(SimWorld world) {
    super(world.queue().changes());
    this.world = world;
    this.targets = new WorldTargets(world);
  }

  @Override
  public Optional<String> whyUnknown(Fact fact) {
    // Without any swarm, nothing is stored. But workers may outlive the data of all their managers.
    if (isStored(fact) && committed().isEmpty() && workers() > 0) {
      return Optional.of("no manager has the swarm's data");
    }
    if (fact instanceof Fact.Replicas(var name)
        && service(name).filter(WorldFacts::isJob).isPresent()) {
      return Optional.of("a job has no number of replicas");
    }
    return Optional.empty();
  }

  @Override
  public Optional<String> whyNoReplicas(String name) {
    if (service(name).isEmpty()) {
      return Optional.of("there is no service " + name);
    }
    return service(name)
        .filter(service -> service.getSpec().hasGlobal() && desired(service) == 0)
        .map(_ -> name + " is global, and has no node");
  }

  private boolean isStored(Fact fact) {
    return switch (fact) {
      case Fact.Running running -> false;
      case Fact.Ready ready -> false;
      case Fact.State(var node) -> world.machine(node).saved().isPresent();
      case Fact.Role(var node) -> world.machine(node).saved().isPresent();
      default -> fact == Fact.Plain.TERM || fact.serviceName().isPresent();
    };
  }

  private static boolean isJob(Service service) {
    return service.getSpec().hasReplicatedJob() || service.getSpec().hasGlobalJob();
  }

  @Override
  public long timeNanos() {
    return world.nowNanos();
  }

  @Override
  public Optional<String> leader() {
    return world.leader();
  }

  @Override
  public int leaders() {
    int leaders = 0;
    for (Manager manager : live()) {
      leaders += leads(manager) ? 1 : 0;
    }
    return leaders;
  }

  @Override
  public int candidates() {
    return (int)
        live().stream().filter(manager -> manager.raft().role() == Effect.Role.CANDIDATE).count();
  }

  @Override
  public long term() {
    long highest = committed().map(CommittedState::highestTerm).orElse(0L);
    for (Manager manager : live()) {
      highest = Math.max(highest, manager.raft().term());
    }
    return highest;
  }

  @Override
  public int managers() {
    return committed().map(CommittedState::voters).orElse(0);
  }

  @Override
  public int workers() {
    // As in docker node ls, a machine that has left or joined again keeps its old entry.
    return store().map(this::workersIn).orElseGet(() -> targets.workers().size());
  }

  @SuppressWarnings("ReferenceEquality") // The store returns the same list until a node changes.
  private int workersIn(Store store) {
    List<Node> nodes = store.all(ObjectKind.NODE);
    if (nodes != countedNodes) {
      countedNodes = nodes;
      countedWorkers =
          (int) nodes.stream().filter(node -> node.getRole() == NodeSpec.Role.WORKER).count();
    }
    return countedWorkers;
  }

  @Override
  public int managersUp() {
    return (int) targets.managers().stream().filter(targets::up).count();
  }

  @Override
  public int workersUp() {
    return (int) targets.workers().stream().filter(targets::up).count();
  }

  @Override
  public boolean up(String node) {
    return targets.up(node);
  }

  @Override
  public int managersReachable() {
    List<String> live = world.liveManagers();
    return live.stream().mapToInt(centre -> reachableFrom(centre, live)).max().orElse(0);
  }

  private int reachableFrom(String centre, List<String> live) {
    return (int)
        live.stream()
            .filter(other -> other.equals(centre) || world.connected(centre, other))
            .count();
  }

  @Override
  public int quorum(int voters) {
    return world.settings().raft().quorumRule().quorum(voters);
  }

  @Override
  public boolean writable() {
    return world.writeObstacle().isEmpty();
  }

  @Override
  public int running(Optional<String> service, Optional<String> node) {
    return node.map(name -> world.machine(name).containers().tasks().runningCounts())
        .orElse(world.machines().running())
        .of(service);
  }

  @Override
  public int ready(String name) {
    return world.machines().running().healthy(name);
  }

  @Override
  public int updated(String name) {
    updatedTasks = updatedTasks == null ? new UpdatedTasks(world) : updatedTasks;
    return service(name).map(service -> updatedTasks.of(service, store().orElseThrow())).orElse(0);
  }

  @Override
  public int replicas(String name) {
    return service(name).map(this::desired).orElse(0);
  }

  private int desired(Service service) {
    return service.getSpec().hasReplicated()
        ? (int) service.getSpec().getReplicated().getReplicas()
        : counts(service).desired();
  }

  /** Counts the replicas of each service that is not a job. */
  public SortedMap<String, ReplicaCount> replicaCounts() {
    var all = new TreeMap<String, ReplicaCount>();
    for (Service service : store().map(store -> store.all(ObjectKind.SERVICE)).orElse(List.of())) {
      if (service.getSpec().hasReplicated() || service.getSpec().hasGlobal()) {
        String name = ObjectKind.SERVICE.name(service);
        all.put(name, new ReplicaCount(ready(name), desired(service)));
      }
    }
    return all;
  }

  public List<PublishedPort> publishedPorts() {
    var ports = new TreeMap<Integer, PublishedPort>();
    for (Service service : store().map(store -> store.all(ObjectKind.SERVICE)).orElse(List.of())) {
      String name = ObjectKind.SERVICE.name(service);
      for (PortConfig port : service.getEndpoint().getPortsList()) {
        boolean inMesh = port.getPublishMode() != PortConfig.PublishMode.HOST;
        int number = port.getPublishedPort();
        if (port.getProtocol() == PortConfig.Protocol.TCP && number > 0) {
          Predicate<String> isOpenOn =
              node -> inMesh || running(Optional.of(name), Optional.of(node)) > 0;
          ports.put(number, new PublishedPort(number, name, isOpenOn));
        }
      }
    }
    return List.copyOf(ports.values());
  }

  public Optional<WorkloadSetup> setupOf(String name) {
    return service(name)
        .map(service -> {
          List<String> test =
              service.getSpec().getTask().getContainer().getHealthCheck().getTestList();
          return new WorkloadSetup(
              "service update --detach --force " + name,
              test.isEmpty() || test.getFirst().equals("NONE") ? 0 : 1,
              false);
        });
  }

  @Override
  public int pending(String name) {
    return service(name).map(service -> counts(service).pending()).orElse(0);
  }

  @Override
  public int unserved(String name) {
    return service(name).map(service -> counts(service).unallocated()).orElse(0);
  }

  private Optional<Service> service(String name) {
    return store().flatMap(store -> store.named(ObjectKind.SERVICE, name));
  }

  private TaskCounts counts(Service service) {
    return store().orElseThrow().taskCounts(service.getId());
  }

  @Override
  public int answers(int port, Optional<String> node) {
    if (node.isEmpty()
        && world.network().isIntact()
        && (ports.containsKey(port) || ports.size() < MAX_KEPT_PORTS)) {
      OptionalInt count = ports.computeIfAbsent(port, world.mesh()::answersAt).count();
      if (count.isPresent()) {
        return count.getAsInt();
      }
    }
    return (int)
        node.map(List::of).orElse(world.names()).stream()
            .filter(name -> world.mesh().answers(name, PortConfig.Protocol.TCP, port))
            .count();
  }

  @Override
  public NodeState node(String name) {
    return object(name)
        .map(node ->
            switch (node.getStatus().getState()) {
              case UNKNOWN, UNRECOGNIZED -> NodeState.UNKNOWN;
              case DOWN -> NodeState.DOWN;
              case READY -> NodeState.READY;
              case DISCONNECTED -> NodeState.DISCONNECTED;
            })
        .orElse(NodeState.NONE);
  }

  @Override
  public Role role(String name) {
    return object(name)
        .map(node -> node.getRole() == NodeSpec.Role.MANAGER ? Role.MANAGER : Role.WORKER)
        .orElse(Role.NONE);
  }

  /** Returns the node object for the machine's current node id. */
  private Optional<Node> object(String name) {
    return world
        .machine(name)
        .saved()
        .flatMap(saved -> store().flatMap(store -> store.get(ObjectKind.NODE, saved.nodeId())));
  }

  // ---- The managers

  /** Returns the objects that the facts describe. */
  public Optional<Store> store() {
    return committed().map(CommittedState::store);
  }

  /** Returns the state of the group that commits, or else of the newest one. */
  private Optional<CommittedState> committed() {
    Quorum shown = world.shownOfSeveral();
    return world
        .groups()
        .newestState(shown.isReached() ? shown.reach()::contains : world::isManager);
  }

  private List<Manager> live() {
    var live = new ArrayList<Manager>();
    for (String name : world.liveManagers()) {
      Optional<Manager> manager = manager(name);
      if (manager.isPresent()) {
        live.add(manager.get());
      }
    }
    return live;
  }

  private Optional<Manager> manager(String name) {
    return world.daemon(name).flatMap(Daemon::manager);
  }

  private static boolean leads(Manager manager) {
    return manager.raft().role() == Effect.Role.LEADER;
  }
}
