package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.data.DataComparison;
import dev.swarmsim.simulator.advice.data.DataRoles;
import dev.swarmsim.simulator.advice.data.MountBacking;
import dev.swarmsim.simulator.advice.data.MountedPaths;
import dev.swarmsim.simulator.advice.data.ReplicaMounts;
import dev.swarmsim.simulator.advice.data.Writers;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Judge;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.container.Templates;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.imported.PublicParts;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the mounts of a swarm's tasks for the question about data. */
public record SwarmData(SwarmState state) {
  /** Compares the tasks of a service that have stopped with those that have started. */
  public List<Observation> replaced(Service service, List<Task> stopped, List<Task> started) {
    List<ReplicaMounts> old = replicas(stopped);
    List<ReplicaMounts> next = replicas(started);
    return DataComparison.of(
        paired(old, next), paired(next, old), state.running(service).size(), state.assumptions());
  }

  /**
   * A task in a new slot succeeds one whose slot has ended, as when a global service moves to
   * another node.
   */
  private static List<ReplicaMounts> paired(
      List<ReplicaMounts> replicas, List<ReplicaMounts> others) {
    Set<String> slots = others.stream().map(ReplicaMounts::slot).collect(Collectors.toSet());
    return replicas.stream()
        .map(one ->
            slots.contains(one.slot())
                ? one
                : new ReplicaMounts(one.workload(), "", one.node(), one.containers()))
        .toList();
  }

  /** Returns whether any running task of a service has a directory to compare. */
  public boolean mayHaveData(Service service) {
    return state.running(service).stream()
        .anyMatch(task -> DataComparison.mayHaveData(replica(task), state.assumptions()));
  }

  /** Returns the harm to data if a running task of a service is replaced on another node. */
  public List<Harm> ofMove(Service service, Node node) {
    Task task = state.running(service).getFirst();
    return Judge.harms(
        replaced(
            service, List.of(task), List.of(task.toBuilder().setNodeId(node.getId()).build())));
  }

  /** Returns what the steps after this state have done to data. */
  List<Observation> after(List<Impact> impacts) {
    var seen = new ArrayList<Observation>();
    var lifetimes = new ArrayList<Period<ReplicaMounts>>();
    var touched = new HashSet<String>();
    for (Impact impact : impacts) {
      touched.add(impact.service().getId());
      if (!impact.service().hasJobStatus()
          && (impact.before() == 0 || !state.isSteady(impact.service()))) {
        seen.addAll(resumed(impact));
        seen.addAll(renamed(impact, impacts));
      }
      if (state.isSteady(impact.service())) {
        seen.addAll(replaced(impact.service(), impact.stopped(), impact.started()));
        impact.lifetimes().forEach(life -> lifetimes.add(life.map(this::replica)));
      }
    }
    seen.addAll(Writers.of(lifetimes, () -> runningExcept(touched), state.assumptions()));
    return seen;
  }

  /** A service that does not run still has its volumes, on the node of its last container. */
  private List<Observation> resumed(Impact impact) {
    Optional<Service> old = state.store().get(ObjectKind.SERVICE, impact.service().getId());
    if (old.isEmpty() || impact.started().isEmpty()) {
      return List.of();
    }
    Optional<Task> last = lastWriter(old.get());
    if (last.isEmpty() && state.desired(old.get()) > 0) {
      return List.of();
    }
    // Scaling to zero removes the tasks, and so only the mounts can be compared.
    Task inPlace =
        impact.started().getFirst().toBuilder().setSpec(old.get().getSpec().getTask()).build();
    return resumed(old.get(), last.orElse(inPlace), impact.started());
  }

  /** Compares tasks with a predecessor that had ended before the event. */
  List<Observation> resumed(Service service, Task ended, List<Task> started) {
    var seen = new ArrayList<>(replaced(service, List.of(ended), started));
    // Temporary storage was lost before the event.
    seen.removeAll(replaced(service, List.of(ended), List.of(ended)));
    return seen;
  }

  /** Returns the latest task of a service that had a container. */
  Optional<Task> lastWriter(Service service) {
    return state.store().tasksOfService(service.getId()).stream()
        .filter(task -> !task.getStatus().getContainerId().isEmpty())
        .max(Comparator.comparingLong(task -> task.getMeta().getCreatedAt()));
  }

  /**
   * A new service succeeds one with the same image and mounted paths that ends in the same event.
   */
  private List<Observation> renamed(Impact added, List<Impact> impacts) {
    if (state.store().get(ObjectKind.SERVICE, added.service().getId()).isPresent()) {
      return List.of();
    }
    for (Impact ended : impacts) {
      if (ended.before() > 0
          && ended.after() == 0
          && outline(ended.service()).equals(outline(added.service()))) {
        Annotations name = added.service().getSpec().getAnnotations();
        List<Task> old =
            ended.stopped().stream()
                .map(task -> task.toBuilder().setServiceAnnotations(name).build())
                .toList();
        return replaced(ended.service(), old, added.started());
      }
    }
    return List.of();
  }

  private static List<Object> outline(Service service) {
    ContainerSpec container = service.getSpec().getTask().getContainer();
    return List.of(
        ImageName.of(container.getImage()).repository(),
        container.getMountsList().stream().map(Mount::getTarget).collect(Collectors.toSet()));
  }

  /** Returns the data that ends with a service that is removed or scaled to zero. */
  List<Observation> ofRemoved(Impact impact) {
    return DataComparison.ofRemoved(replicas(impact.stopped()), state.assumptions());
  }

  /** Returns the directories that have two writers now. */
  List<Observation> present() {
    return Writers.present(runningExcept(Set.of()), state.assumptions());
  }

  private List<ReplicaMounts> runningExcept(Set<String> serviceIds) {
    var running = new ArrayList<ReplicaMounts>();
    for (Service service : state.services()) {
      if (state.isSteady(service) && !serviceIds.contains(service.getId())) {
        running.addAll(replicas(state.running(service)));
      }
    }
    return running;
  }

  /**
   * Returns the named volumes that exist per node, and in which a service keeps files that may
   * matter.
   */
  public List<String> localVolumes(Service service) {
    ContainerSpec container = service.getSpec().getTask().getContainer();
    MountedPaths table = table(container, container.getMountsList());
    var roles = new DataRoles(state.assumptions());
    return table.entries().stream()
        .filter(mount ->
            mount.storage().type() == MountBacking.Type.LOCAL
                && roles.mayMatter(SwarmState.subject(service), table, mount))
        .map(MountedPaths.Entry::name)
        .toList();
  }

  private List<ReplicaMounts> replicas(List<Task> tasks) {
    return tasks.stream().map(this::replica).toList();
  }

  private ReplicaMounts replica(Task task) {
    String node = state.name(task.getNodeId());
    return new ReplicaMounts(
        new Harm.Subject("service", task.getServiceAnnotations().getName()),
        task.getSlot() == 0 ? node : Long.toString(task.getSlot()),
        node,
        List.of(table(task.getSpec().getContainer(), Templates.mounts(task, node))));
  }

  private MountedPaths table(ContainerSpec container, List<Mount> mounts) {
    return new MountedPaths(
        "",
        program(container),
        mounts.stream()
            .map(mount ->
                new MountedPaths.Entry(
                    mount.getTarget(), mount.getSource(), storage(mount), !mount.getReadOnly()))
            .toList());
  }

  MountedPaths.Program program(ContainerSpec container) {
    String known = state.unknowns().readable(String.join(" ", container.getArgsList()));
    List<String> args =
        PublicParts.DURABLE.matcher(known).find()
            ? List.of(known.split(" ", -1))
            : container.getArgsList();
    return new MountedPaths.Program(
        container.getImage(),
        container.getCommandList(),
        args,
        container.getEnvList().stream().sorted().toList());
  }

  private MountBacking storage(Mount mount) {
    return switch (mount.getType()) {
      case BIND -> MountBacking.ofHost(mount.getSource());
      case VOLUME, CLUSTER -> volume(mount).below(mount.getVolume().getSubpath());
      case TMPFS, NPIPE, UNRECOGNIZED ->
          MountBacking.temporary(MountBacking.Type.SCRATCH, "a tmpfs");
    };
  }

  /**
   * A plugin is assumed to bring its volume to any node. The options of the local driver are those
   * of mount(8).
   */
  private MountBacking volume(Mount mount) {
    Driver driver = mount.getVolume().getDriver();
    String name = mount.getSource();
    String device = driver.getOptionsOrDefault("device", "");
    if (mount.getSource().isEmpty() && device.isEmpty()) {
      return MountBacking.temporary(MountBacking.Type.ANONYMOUS, "an anonymous volume");
    }
    if (mount.getType() == Mount.Type.CLUSTER || !driver.getName().matches("local|")) {
      return MountBacking.ofVolume(MountBacking.Type.SHARED, name, name);
    }
    if (device.isEmpty()) {
      return MountBacking.ofVolume(MountBacking.Type.LOCAL, name, name);
    }
    String type = state.unknowns().readable(driver.getOptionsOrDefault("type", ""));
    String options = state.unknowns().readable(driver.getOptionsOrDefault("o", ""));
    if (type.equals("tmpfs")) {
      return MountBacking.temporary(MountBacking.Type.SCRATCH, "a tmpfs");
    }
    if (type.matches("none|bind|ext4|xfs|btrfs") || options.matches("r?bind")) {
      return MountBacking.ofVolume(MountBacking.Type.DEVICE, name, device);
    }
    return MountBacking.ofVolume(MountBacking.Type.SHARED, name, options + device);
  }
}
