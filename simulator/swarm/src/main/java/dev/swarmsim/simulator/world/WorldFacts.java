package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.orchestrator.Outdated;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.simulator.cluster.KeptFacts;
import dev.swarmsim.simulator.cluster.ReplicaCount;
import dev.swarmsim.simulator.cluster.WorkloadSetup;
import dev.swarmsim.simulator.cluster.quorum.Quorum;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.RunningTasks;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.world.daemon.Daemon;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.node.CommittedState;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Supplies the facts for a scenario's conditions.
 *
 * <p>Running containers are counted on the machines, so that {@code running(web)} also works
 * without a quorum. Swarm objects are those of the newest commit, even if no manager runs.
 */
public final class WorldFacts extends KeptFacts {
  private final SimWorld world;
  private final WorldTargets targets;

  /** The last counts by service name, since a condition may be evaluated after every event. */
  private final Map<String, TaskCounts> counted = new HashMap<>();

  private record TaskCounts(List<Task> tasks, int desired, int pending, int unserved) {
    static TaskCounts of(List<Task> tasks) {
      long desired =
          tasks.stream().filter(task -> task.getDesiredState() == TaskState.RUNNING).count();
      return new TaskCounts(
          tasks, (int) desired, waiting(tasks, TaskState.PENDING), waiting(tasks, TaskState.NEW));
    }

    private static int waiting(List<Task> tasks, TaskState state) {
      return (int)
          tasks.stream()
              .filter(task -> task.getStatus().getState() == state)
              .filter(task -> task.getDesiredState().getNumber() <= TaskState.RUNNING_VALUE)
              .count();
    }
  }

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
        .map(global -> name + " is global, and has no node");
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
    return store()
        .map(store ->
            (int)
                store.all(ObjectKind.NODE).stream()
                    .filter(node -> node.getRole() == NodeSpec.Role.WORKER)
                    .count())
        .orElseGet(() -> targets.workers().size());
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
    Optional<Service> service = service(name);
    if (service.isEmpty()) {
      return 0;
    }
    int updated = 0;
    for (Machine machine : world.machines().all()) {
      for (Container container : machine.containers().tasks().all()) {
        boolean counts =
            container.task().getServiceId().equals(service.get().getId())
                && RunningTasks.isReady(container);
        updated += counts && isCurrent(service.get(), container.task().getId()) ? 1 : 0;
      }
    }
    return updated;
  }

  private boolean isCurrent(Service service, String taskId) {
    Store store = store().orElseThrow();
    return store
        .get(ObjectKind.TASK, taskId)
        .filter(task ->
            !Outdated.isOutdated(service, task, store.get(ObjectKind.NODE, task.getNodeId())))
        .isPresent();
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
    return service(name).map(service -> counts(service).unserved()).orElse(0);
  }

  private Optional<Service> service(String name) {
    return store().flatMap(store -> store.named(ObjectKind.SERVICE, name));
  }

  @SuppressWarnings("ReferenceEquality") // The store returns the same list until a task changes.
  private TaskCounts counts(Service service) {
    List<Task> tasks = store().orElseThrow().tasksOfService(service.getId());
    return counted.compute(
        ObjectKind.SERVICE.name(service),
        (name, known) -> known != null && known.tasks() == tasks ? known : TaskCounts.of(tasks));
  }

  @Override
  public int answers(int port, Optional<String> node) {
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

  Optional<Store> store() {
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
