package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Each node's view of the tasks on other nodes, which daemons exchange without the managers.
 *
 * <p>A node learns of a started or ended task within {@link #SPREAD_NANOS}. It keeps the tasks of
 * an unreachable node for {@link #SUSPICION_NANOS} and then drops them. A node whose own daemon is
 * down keeps the last routes in its kernel. A node that reconnects catches up immediately.
 *
 * <p>Two nodes stay in contact while a third reaches both, because a failed probe is repeated
 * through other members. They then keep each other's tasks, although connections to those hang.
 *
 * <p>A node whose gossip port is closed is dropped by the others, but keeps them, because its own
 * probes over TCP succeed (recorded).
 *
 * <p>No messages are sent: the view is computed on demand from the times at which containers
 * started and links were cut. Source: libnetwork's {@code networkdb} (gossip every 200 ms) and
 * memberlist (a probe each second, suspicion of about 4 s).
 */
public final class Gossip {
  /** Propagation delay of a change. */
  static final long SPREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** How long an unreachable node still counts as up. */
  static final long SUSPICION_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How many members are tried as the third node; memberlist picks three for each probe. */
  private static final int MAX_RELAYS = 16;

  private static final long NEVER = Long.MAX_VALUE;

  /** A task and its machine in a node's view. */
  public record Known(Task task, Machine owner) {}

  private record Status(boolean up, long sinceNanos) {}

  private final Machines machines;
  private final SimNetwork network;
  private final VirtualClock clock;
  private final Underlay underlay;
  private final Map<String, Status> statuses = new HashMap<>();
  private final Map<Machine, Supplier<List<Task>>> kept = new HashMap<>();
  private Optional<MachineStates> refreshed = Optional.empty();

  public Gossip(Machines machines, SimNetwork network, VirtualClock clock) {
    this.machines = machines;
    this.network = network;
    this.clock = clock;
    this.underlay = new Underlay(machines, network);
  }

  /** Returns the network on which the gossip and the containers' packets travel. */
  public Underlay underlay() {
    return underlay;
  }

  /**
   * Returns whether packets of an overlay network pass between two machines. A node that has lost
   * the gossip of another no longer knows where to send them.
   *
   * @param real whether packets are sent, so that a failure counts as an effect of the fault
   */
  public boolean tunnels(Machine one, Machine other, boolean real) {
    return underlay.tunnels(one, other, real)
        && !lostByFirewall(one, other)
        && !lostByFirewall(other, one);
  }

  /** Returns whether a closed gossip port has made a machine drop another from its members. */
  public boolean lostByFirewall(Machine viewer, Machine other) {
    return underlay.gossipClosedSince(viewer, other) != NEVER && !sees(viewer, other);
  }

  /** Records which machines have gone up or down since the last call. */
  public void refresh() {
    MachineStates now = machines.states();
    List<String> changed = refreshed.flatMap(now::differences).orElse(now.names());
    refreshed = Optional.of(now);
    for (String name : changed) {
      boolean up = machines.named(name).up();
      Status known = statuses.get(name);
      if (known == null || known.up() != up) {
        statuses.put(name, new Status(up, known == null ? 0 : clock.nowNanos()));
      }
    }
  }

  /** Returns the running tasks in a machine's view, including its own, grouped by machine. */
  public List<Known> known(Machine viewer) {
    return known(viewer, this::spread);
  }

  /**
   * Like {@link #known}, for an observer. It asks for the views of many machines, so it reads the
   * tasks of another machine only after they have changed.
   */
  public List<Known> observed(Machine viewer) {
    return known(viewer, owner -> kept.computeIfAbsent(owner, this::keepSpread).get());
  }

  private Supplier<List<Task>> keepSpread(Machine owner) {
    Set<WorldPart> parts = EnumSet.of(WorldPart.MACHINES, WorldPart.CONTAINERS);
    return owner.containers().platform().changes().keep(parts, () -> spread(owner));
  }

  private List<Known> known(Machine viewer, Function<Machine, List<Task>> spread) {
    var known = new ArrayList<Known>();
    for (Machine owner : machines.all()) {
      List<Task> tasks =
          owner == viewer
              ? serving(owner)
              : remoteTasks(owner, cut(viewer, owner), !viewer.up(), spread);
      tasks.forEach(task -> known.add(new Known(task, owner)));
    }
    return known;
  }

  /** Returns the tasks of a machine that the others have learned of by now. */
  private List<Task> spread(Machine owner) {
    return serving(owner).stream().filter(task -> hasSpread(owner, task)).toList();
  }

  private List<Task> remoteTasks(
      Machine owner, OptionalLong cut, boolean frozen, Function<Machine, List<Task>> spread) {
    if (cut.isEmpty()) {
      return spread.apply(owner);
    }

    return frozen || !network.changes().hasCome(cut.getAsLong() + SUSPICION_NANOS)
        ? asOf(owner, cut.getAsLong())
        : List.of();
  }

  /** Returns the tasks of a machine that all running others know, while the network is intact. */
  public List<Task> announced(Machine owner) {
    long downNanos = downSince(owner);
    return remoteTasks(
        owner,
        downNanos == NEVER ? OptionalLong.empty() : OptionalLong.of(downNanos),
        false,
        this::spread);
  }

  /** Returns whether a machine counts another as a live member. */
  public boolean sees(Machine viewer, Machine other) {
    OptionalLong cut = viewer == other ? OptionalLong.empty() : cut(viewer, other);
    return cut.isEmpty()
        || !viewer.up()
        || !network.changes().hasCome(cut.getAsLong() + SUSPICION_NANOS);
  }

  /** Returns the time at which two machines lost contact; empty if they have it. */
  private OptionalLong cut(Machine viewer, Machine owner) {
    long linkNanos = blockedSince(viewer, owner);
    int relays = 0;
    for (Machine relay : machines.all()) {
      if (linkNanos == NEVER || relays == MAX_RELAYS) {
        break;
      }
      if (relay != viewer && relay != owner && inSameSwarm(relay, viewer)) {
        relays++;
        long pathNanos = Math.min(blockedSince(viewer, relay), blockedSince(relay, owner));
        linkNanos = Math.max(linkNanos, Math.min(downSince(relay), pathNanos));
      }
    }
    long since = Math.min(linkNanos, Math.min(downSince(viewer), downSince(owner)));
    return since == NEVER ? OptionalLong.empty() : OptionalLong.of(since);
  }

  private static boolean inSameSwarm(Machine one, Machine other) {
    return one.saved().isPresent()
        && one.saved().map(SavedNode::clusterId).equals(other.saved().map(SavedNode::clusterId));
  }

  private long downSince(Machine machine) {
    if (machine.up()) {
      return NEVER;
    }
    Status status = statuses.get(machine.hostname());
    return status == null ? 0 : status.sinceNanos();
  }

  private long blockedSince(Machine one, Machine other) {
    String a = one.hostname();
    String b = other.hostname();
    long cutNanos =
        Math.min(
            network.isCut(a, b) ? network.changedAtNanos(a, b) : NEVER,
            network.isCut(b, a) ? network.changedAtNanos(b, a) : NEVER);
    return Math.min(cutNanos, underlay.gossipClosedSince(one, other));
  }

  private boolean hasSpread(Machine owner, Task task) {
    return owner
        .containers()
        .tasks()
        .of(task.getId())
        .filter(container -> network.changes().hasCome(container.startedAtNanos() + SPREAD_NANOS))
        .isPresent();
  }

  /** Returns the tasks that ran on a machine at a given time and whose containers still exist. */
  private static List<Task> asOf(Machine owner, long nanos) {
    return owner.containers().tasks().all().stream()
        .filter(container -> container.state() != Container.State.CREATED)
        .filter(container -> container.health() != Container.Health.STARTING)
        .filter(container -> container.startedAtNanos() <= nanos - SPREAD_NANOS)
        .filter(container ->
            container.state() == Container.State.RUNNING || container.endedAtNanos() >= nanos)
        .map(Container::task)
        .toList();
  }

  /** Returns the tasks of a machine that serve requests: running, and not about to be stopped. */
  public static List<Task> serving(Machine machine) {
    if (!machine.powered()) {
      return List.of();
    }
    Map<String, Task> assigned = new TreeMap<>();
    machine
        .agentState()
        .ifPresent(state -> state.tasks().forEach(task -> assigned.put(task.getId(), task)));
    var serving = new ArrayList<Task>();
    for (Container container : machine.containers().tasks().all()) {
      Task task = assigned.get(container.task().getId());
      if (container.state() == Container.State.RUNNING
          && isAnnounced(container)
          && task != null
          && serves(task)) {
        serving.add(task);
      }
    }
    return List.copyOf(serving);
  }

  /**
   * Returns whether a container's health lets it be in DNS and load balancers. A task with a check
   * enters them when it is healthy, and leaves them before it is stopped as unhealthy (moby, {@code
   * executor/container/controller.go}).
   */
  public static boolean isAnnounced(Container container) {
    return container.isOwn()
        || container.health() == Container.Health.NONE
        || container.health() == Container.Health.HEALTHY;
  }

  private static boolean serves(Task task) {
    return task.getStatus().getState() == TaskState.RUNNING
        && task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE;
  }

  /** Returns whether the managers' and agents' messages pass in both directions. */
  public boolean connected(Machine one, Machine other) {
    return one == other
        || (!network.blocked(one.hostname(), other.hostname())
            && !network.blocked(other.hostname(), one.hostname()));
  }

  /** Like {@link #connected}, for real traffic: a failure counts as an effect of the cut. */
  public boolean attempt(Machine from, Machine to) {
    if (connected(from, to)) {
      return true;
    }
    boolean outgoing = network.blocked(from.hostname(), to.hostname());
    network.countUnanswered((outgoing ? from : to).hostname(), (outgoing ? to : from).hostname());
    return false;
  }
}
