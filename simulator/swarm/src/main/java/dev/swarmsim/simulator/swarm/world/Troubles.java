package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.agent.TaskError;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.text.ByteSizes;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.SharedMemory;
import dev.swarmsim.simulator.container.host.NfsExport;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Names the causes that lie in the machines and around them, with their cures, for {@code explain}.
 * It changes nothing.
 */
public final class Troubles {
  private static final long MEBIBYTE = 1 << 20;

  private final SimWorld world;
  private final NetworkTroubles network;

  public Troubles(SimWorld world) {
    this.world = world;
    this.network = new NetworkTroubles(world.machines(), world.gossip());
  }

  /** Returns what disturbs the nodes and their networks now, and what restores have undone. */
  public List<Trouble> ofNodes() {
    var found = new ArrayList<>(network.ofManagers());
    found.addAll(ofTraffic(_ -> true));
    for (Machine machine : world.machines().all()) {
      Optional.ofNullable(world.backups().restored().get(machine.hostname()))
          .ifPresent(restored -> found.addAll(ofRestore(machine, restored)));
      if (machine.hasMoved()) {
        found.add(
            new Trouble(
                "no node reaches %s. If it is the only manager, workers stay Down, join commands name the old address, and a manager that joins costs the quorum"
                    .formatted(machine.hostname()),
                "the Raft log knows %s as %s, but it has %s; --force-new-cluster and --advertise-addr do not change that"
                    .formatted(
                        machine.hostname(), machine.ip().registered(), machine.ip().current()),
                "use a machine with the address %s. While other managers have a quorum, you can instead demote this one, let it leave, remove its node, and join it again"
                    .formatted(machine.ip().registered())));
      } else if (machine.isManager() && machine.ip().advertisesLostAddress()) {
        found.add(
            new Trouble(
                machine.hostname() + " cannot join the Raft group",
                "its daemon still advertises the address that it had before "
                    + machine.ip().current(),
                "let it leave with --force, demote and remove its node, and join it again"));
      }
    }
    return found;
  }

  /**
   * Returns the ids of the nodes whose daemon is not up, or reaches no manager on the side of the
   * majority.
   */
  public Set<String> silentNodes() {
    List<String> relays = world.liveManagers().stream().filter(this::reachesMajority).toList();
    var ids = new TreeSet<String>();
    for (Machine machine : world.machines().all()) {
      boolean cutOff =
          !relays.isEmpty()
              && relays.stream().noneMatch(manager -> linked(machine.hostname(), manager));
      if (!machine.up() || cutOff) {
        machine.saved().ifPresent(node -> ids.add(node.nodeId()));
      }
    }
    return ids;
  }

  /** Returns why a node takes no part in the swarm although its daemon runs. */
  public Optional<FactReason> ofNode(String node) {
    return world.daemon(node).flatMap(Troubles::ofDaemon);
  }

  private static Optional<FactReason> ofDaemon(Daemon daemon) {
    long wallNanos = daemon.process().wallNanos();
    if (daemon.machine().certificate().filter(own -> !own.isValidAt(wallNanos)).isPresent()) {
      return Optional.of(Kind.CERTIFICATE_INVALID.of(daemon.hostname()));
    } else if (daemon.membership().isLocked()) {
      return Optional.of(Kind.LOCKED.of(daemon.hostname()));
    }
    return daemon.membership().error().map(Kind.NODE_FAILED.of(daemon.hostname())::quoting);
  }

  /** Returns whether a manager's log comes from an outdated copy. */
  public boolean isRestored(String node) {
    return world
        .machine(node)
        .saved()
        .map(SavedNode::group)
        .filter(world.groups()::isRestored)
        .isPresent();
  }

  /** Returns whether a daemon waits for the unlock key. */
  public boolean isLocked(String node) {
    return world.daemon(node).filter(daemon -> daemon.membership().isLocked()).isPresent();
  }

  /** Returns whether a forced cluster has failed on a node. */
  public boolean isDetached(String node) {
    return world.daemon(node).filter(daemon -> daemon.membership().isDetached()).isPresent();
  }

  /** Returns the managers that need the unlock key to start. */
  public List<String> managersWithAutolock() {
    return world.daemons().everManagers().stream()
        .filter(name -> world.machine(name).saved().filter(SavedNode::hasAutolock).isPresent())
        .toList();
  }

  /** Returns whether the container of a task runs on a machine, whatever the managers know. */
  public boolean runs(String node, Task task) {
    if (!world.names().contains(node) || !world.machine(node).powered()) {
      return false;
    }
    Optional<Container> container = world.machine(node).containers().tasks().of(task.getId());
    return container.isPresent() && container.get().state().alive();
  }

  /** Returns the containers of the chosen tasks, also those that ended. */
  public List<ContainerLifecycle> containersOf(Predicate<Task> chosen) {
    var found = new ArrayList<ContainerLifecycle>();
    for (Machine machine : world.machines().all()) {
      for (Container container : machine.containers().tasks().all()) {
        if (chosen.test(container.task())) {
          machine.containers().lifecycleOf(container).ifPresent(found::add);
        }
      }
    }
    return found;
  }

  private boolean reachesMajority(String manager) {
    List<String> live = world.liveManagers();
    return live.stream().filter(other -> linked(manager, other)).count() > live.size() / 2;
  }

  private boolean linked(String one, String other) {
    return one.equals(other)
        || !(world.network().blocked(one, other) || world.network().blocked(other, one));
  }

  private List<Trouble> ofRestore(Machine machine, Backups.Restored restored) {
    var found = new ArrayList<Trouble>();
    String cause =
        "%s was restored from \"%s\"".formatted(machine.hostname(), restored.copy().name());
    Optional<SavedNode> node =
        machine.saved().filter(saved -> saved.raftId() == restored.copy().node().raftId());
    if (node.isEmpty()) {
      return found;
    }
    if (!restored.lost().isEmpty()) {
      found.add(
          new Trouble(
              "these changes are undone: " + String.join("; ", restored.lost()),
              cause + ", which is older than they are",
              "repeat them. A node that joined later must leave and join again"));
    }
    if (world
        .member(machine.hostname())
        .filter(raft -> raft.leader().isEmpty() && raft.configuration().voters().size() > 1)
        .isPresent()) {
      found.add(
          new Trouble(
              machine.hostname() + " has no leader",
              cause + ", whose log lists other managers",
              node.get().hasAutolock()
                  ? "restore a backup that was made while autolock was off; this one cannot be"
                      + " forced"
                  : "run docker swarm init --force-new-cluster on it, then add managers"));
    }
    return found;
  }

  /** Returns what disturbs the networks and ports of a service's running containers now. */
  public List<Trouble> ofService(String name) {
    return ofTraffic(container ->
        !container.isOwn() && container.task().getServiceAnnotations().getName().equals(name));
  }

  private List<Trouble> ofTraffic(Predicate<Container> chosen) {
    var byId = new LinkedHashMap<String, Network>();
    var users = new LinkedHashMap<Network, Set<Machine>>();
    var tasks = new ArrayList<Task>();
    for (Machine machine : world.machines().all()) {
      for (Container container : machine.containers().active()) {
        if (container.state().alive() && chosen.test(container)) {
          tasks.add(container.task());
          container.task().getNetworksList().stream()
              .map(NetworkAttachment::getNetwork)
              .filter(one -> Networks.OVERLAY.equals(one.getDriverState().getName()))
              .forEach(one ->
                  users
                      .computeIfAbsent(
                          byId.computeIfAbsent(one.getId(), _ -> one), _ -> new LinkedHashSet<>())
                      .add(machine));
        }
      }
    }
    var found = new ArrayList<>(network.ofOverlays(users));
    found.addAll(network.ofPorts(tasks));
    return found;
  }

  /**
   * Returns a function that finds why the container of a task has ended or hangs. It is valid until
   * the world changes.
   */
  public Function<Task, Optional<Trouble>> ofTasks() {
    var byNodeId = new HashMap<String, List<Machine>>();
    for (Machine machine : world.machines().all()) {
      machine
          .saved()
          .ifPresent(
              node -> byNodeId.computeIfAbsent(node.nodeId(), _ -> new ArrayList<>()).add(machine));
    }
    return task ->
        byNodeId.getOrDefault(task.getNodeId(), List.of()).stream()
            .flatMap(machine -> ofTask(machine, task).stream())
            .findFirst();
  }

  private static Optional<Trouble> ofTask(Machine machine, Task task) {
    String image = task.getSpec().getContainer().getImage();
    if (TaskError.of(task.getStatus().getErr()) == TaskError.NO_IMAGE
        && machine.containers().platform().registryAccess().missingManifest(image).isPresent()) {
      return Optional.of(ofPlatform("found no matching manifest for ", machine, image));
    }
    return machine
        .containers()
        .tasks()
        .of(task.getId())
        .flatMap(machine.containers()::lifecycleOf)
        .flatMap(lifecycle -> ofContainer(machine, lifecycle));
  }

  private static Optional<Trouble> ofContainer(Machine machine, ContainerLifecycle lifecycle) {
    Container container = lifecycle.container().orElseThrow();
    if (lifecycle.isForeign() && container.exitCode() == 1) {
      return Optional.of(
          ofPlatform(
              "exited with \"exec format error\" on ",
              machine,
              container.task().getSpec().getContainer().getImage()));
    }
    if (lifecycle.runs()) {
      return machine.containers().platform().servers().unreachableVolumes(container).stream()
          .findFirst()
          .map(Troubles::ofMount);
    }
    return lifecycle
        .memoryKill()
        .map(kill -> ofMemory(machine, kill))
        .or(() ->
            Optional.of(container)
                .filter(Container::oomKilled)
                .map(killed -> ofLimit(machine, killed)));
  }

  private static Trouble ofPlatform(String effect, Machine machine, String image) {
    return new Trouble(
        effect + machine.hostname(),
        "%s is built for %s, and the node is %s"
            .formatted(
                image,
                machine.containers().platform().platformsOf(image).stream()
                    .map(CpuPlatform::toString)
                    .collect(Collectors.joining(", ")),
                machine.plan().host().platform()),
        "build the image for that platform too, or add --constraint node.platform.arch!="
            + machine.plan().host().platform().kernelName());
  }

  private static Trouble ofMount(VolumeInfo volume) {
    NfsExport export = NfsExport.of(volume).orElseThrow();
    return new Trouble(
        export.soft()
            ? "gets I/O errors from the volume " + volume.name()
            : "hangs in the volume " + volume.name(),
        "the NFS server %s is unreachable, and the mount is %s"
            .formatted(export.server(), export.soft() ? "soft" : "hard"),
        "bring the server back; the container then continues");
  }

  private static Trouble ofMemory(Machine machine, SharedMemory.Kill kill) {
    return new Trouble(
        "was killed by the kernel of %s with exit code 137, as its largest container (%s)"
            .formatted(machine.hostname(), size(kill.victimBytes())),
        "%s containers needed %s of the node's %s; the scheduler counts only reservations"
            .formatted(kill.containers(), size(kill.neededBytes()), size(kill.totalBytes())),
        "give every service --reserve-memory for what it needs, and --limit-memory against growth");
  }

  private static Trouble ofLimit(Machine machine, Container container) {
    long limit = container.task().getSpec().getLimits().getMemoryBytes();
    boolean limited = limit > 0 && limit <= machine.plan().memoryBytes();
    return new Trouble(
        "was killed by the kernel with exit code 137, because it ran out of memory",
        limited
            ? "--limit-memory " + ByteSizes.format(limit)
            : "it needed more than the %s of %s"
                .formatted(size(machine.plan().memoryBytes()), machine.hostname()),
        limited ? "raise the limit, or stop the growth" : "use a larger node, or stop the growth");
  }

  private static String size(long bytes) {
    return Math.ceilDiv(bytes, MEBIBYTE) + " MiB";
  }
}
