package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.kubelet.StaticManifest;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.SharedMemory;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.container.host.MachinePlatform;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.container.host.TaskBehaviours;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.PodLabels;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainers;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What one machine keeps while its Engine and its kubelet restart: containers, the addresses of its
 * pods, and its rules for services.
 */
public final class PodHost {
  static final String POD_UID = PodLabels.UID;
  static final String POD_NAME = "io.kubernetes.pod.name";

  private static final int LAST_HOST = 254;
  private static final int MAX_ASSUMPTIONS = 100;

  /**
   * A pod that is connected to the network.
   *
   * @param sinceNanos the virtual time at which it was connected
   */
  public record Sandbox(PodHost host, Tree pod, String address, long sinceNanos) {

    /** Returns whether the pod is on the pod network, and not on that of its node. */
    public boolean hasOwnAddress() {
      return !pod.flag("spec.hostNetwork");
    }

    /** Returns whether a container runs, or counts as running. */
    public boolean runs() {
      return host.countsAsReady(pod.uid())
          || !running().isEmpty()
          || host.plane.filter(own -> own.runs(pod.uid())).isPresent();
    }

    /** Returns whether it is a static pod of the control plane. */
    public boolean isOfPlane() {
      return PodHost.isOfPlane(pod);
    }

    /** Returns the pod's containers that run. */
    public List<StandaloneContainer> running() {
      return host.containersOf(pod.uid()).filter(one -> one.container().state().alive()).toList();
    }

    /**
     * Returns whether a probe assumes a server on a port that no container names. Unlike a service
     * of Docker, a pod can list its ports, and a probe beside that list is most likely a typo.
     */
    boolean mayListen(int port) {
      return Pods.allContainers(pod).stream().allMatch(one -> one.trees("ports").isEmpty())
          && running().stream().anyMatch(one -> ContainerServers.mayListen(one.lifecycle(), port));
    }
  }

  /** The connected pods that the kubelet has found not to be ready; never iterated. */
  private final Set<String> unready = new HashSet<>();

  private final SimMachine machine;
  private final ContainerRuntime containers;
  private final LocalNetworks networks;
  private final HostFiles files;
  private final ServiceRoutes routes;
  private final PodNetwork network;
  private final MemoryLoads loads;
  private final RecentActivity activity;
  private final Map<String, Sandbox> sandboxes = new LinkedHashMap<>();

  /** The ids of each pod's containers, oldest first. */
  private final Map<String, List<String>> containerIds = new LinkedHashMap<>();

  /** The containers whose probes a fault makes fail, once for each fault. */
  private final List<String> unhealthy = new ArrayList<>();

  /** The actions that resume the probes of imported containers. Each start or stop empties it. */
  private final List<Runnable> restingProbes = new ArrayList<>();

  private final SortedSet<String> assumptions = new TreeSet<>();
  private final Infrastructure infrastructure;
  private Optional<ImportedNode> imported = Optional.empty();
  private Optional<PlaneContainers> plane = Optional.empty();

  /** The uids of static pods, by those of their mirror pods. */
  private final Map<String, String> mirrored = new TreeMap<>();

  private Runnable changed = () -> {};
  private int lastHost = 1;
  private String address;

  /** Installs Docker on a machine, and joins it to the network. */
  public PodHost(
      Infrastructure infrastructure,
      String name,
      TaskBehaviours behaviours,
      PodNetwork network,
      MemoryLoads loads,
      RecentActivity activity) {
    this.loads = loads;
    this.activity = activity;
    this.infrastructure = infrastructure;
    this.machine = infrastructure.machine(name);
    this.address = machine.plan().ip();
    this.containers =
        new ContainerRuntime(
            new MachinePlatform(
                infrastructure.queue(), behaviours, infrastructure.streams(), machine.plan()));
    containers.platform().shareMemory();
    this.networks = new LocalNetworks(infrastructure.streams().stream("networks", name));
    this.files = containers.platform().containerHost(_ -> {}, _ -> {}, _ -> Map.of()).files();
    this.routes = new ServiceRoutes(name);
    this.network = network;
    network.add(this);
  }

  public String name() {
    return machine.name();
  }

  /** Makes this the machine of an imported node, before it starts. */
  public void startAs(ImportedNode node) {
    imported = Optional.of(node);
    node.onCaughtUp(this::reportChange);
    node.addImages(this, infrastructure.nowNanos());
  }

  /** Connects the imported pods that were ready. The kubelet connects those that it defers. */
  public void connectImported() {
    ImportedNode node = imported.orElseThrow();
    for (Tree pod : node.countingAsReady().toList()) {
      if (!node.isDeferred(pod.uid())
          && node.address(pod.uid()).filter(old -> !network.isTakenOn(this, old)).isPresent()) {
        var _ = connect(pod, "", nowNanos());
      }
    }
  }

  private boolean countsAsReady(String uid) {
    return imported.isPresent() && imported.get().countsAsReady(uid);
  }

  Optional<ImportedNode> imported() {
    return imported;
  }

  /** Gives the machine the containers in which its kubelet can run a control plane. */
  public void runPlaneIn(PlaneContainers own) {
    plane = Optional.of(own);
  }

  Optional<PlaneContainers> plane() {
    return plane;
  }

  /** Lets the uid of a mirror pod stand for that of its static pod. */
  void setMirror(String uid, String mirrorUid) {
    if (!mirrored.containsKey(mirrorUid)) {
      mirrored.values().removeIf(other -> other.equals(uid) || !sandboxes.containsKey(other));
      mirrored.put(mirrorUid, uid);
      reportChange();
    }
  }

  private String own(String uid) {
    return mirrored.getOrDefault(uid, uid);
  }

  public SimMachine machine() {
    return machine;
  }

  /** Returns the machine's present IPv4 address. */
  public String address() {
    return address;
  }

  void address(String changed) {
    address = changed;
  }

  public ContainerRuntime containers() {
    return containers;
  }

  LocalNetworks networks() {
    return networks;
  }

  public HostFiles files() {
    return files;
  }

  public ServiceRoutes routes() {
    return routes;
  }

  PodNetwork network() {
    return network;
  }

  RecentActivity activity() {
    return activity;
  }

  MemoryLoads loads() {
    return loads;
  }

  Map<String, List<String>> containerIds() {
    return containerIds;
  }

  /** Returns the list in which a fault enters the id of a container whose probes must fail. */
  public List<String> unhealthy() {
    return unhealthy;
  }

  List<Runnable> restingProbes() {
    return restingProbes;
  }

  /** Resumes the probes that rest, since their results may change. */
  public void wakeProbes() {
    restingProbes.forEach(Runnable::run);
    restingProbes.clear();
  }

  /** Returns the Engine's id for the one in a pod's status, which may be that of an import. */
  public String containerId(String reported) {
    return imported.stream()
        .flatMap(node -> node.continuations(this, reported))
        .findFirst()
        .orElse(reported);
  }

  public Optional<Sandbox> sandbox(String uid) {
    return Optional.ofNullable(sandboxes.get(own(uid)));
  }

  public Collection<Sandbox> sandboxes() {
    return sandboxes.values();
  }

  static String label(Container container, String key) {
    return container.task().getSpec().getContainer().getLabelsOrDefault(key, "");
  }

  /** Returns the containers of a pod that have not been removed, oldest first. */
  Stream<StandaloneContainer> containersOf(String uid) {
    return containerIds.getOrDefault(own(uid), List.of()).stream()
        .flatMap(id -> containers.standalone().of(id).stream());
  }

  /**
   * Describes why the kubelet has stopped the latest container of a pod that it ended by a probe.
   */
  public Optional<String> lastProbeKill(String uid) {
    Optional<String> latest = Optional.empty();
    for (StandaloneContainer one : containersOf(uid).toList()) {
      String name = label(one.container(), ContainerLaunches.CONTAINER_NAME);
      if (!one.container().state().alive() || one.lifecycle().stopCause().isPresent()) {
        latest =
            one.lifecycle()
                .stopCause()
                .map(cause ->
                    "the kubelet has stopped the container %s for a %s".formatted(name, cause));
      }
    }
    return latest;
  }

  /** Returns the kernel's reason, if a pod's container last ended because the machine was full. */
  public Optional<SharedMemory.Kill> lastMemoryKill(String uid, String container) {
    return containersOf(uid)
        .filter(one ->
            !one.container().state().alive()
                && label(one.container(), ContainerLaunches.CONTAINER_NAME).equals(container))
        .reduce((_, later) -> later)
        .flatMap(one -> one.lifecycle().memoryKill());
  }

  /**
   * Returns whether a pod has a name, or belongs to the workload of that name. The name may begin
   * with a namespace and a slash; the empty name matches all.
   */
  public static boolean belongs(Tree pod, String workload) {
    WorkloadName given = WorkloadName.of(workload);
    return workload.isEmpty()
        || (given.appliesTo(pod.namespace())
            && !given.name().isEmpty()
            && (pod.name().equals(given.name())
                || workload(pod).equals(given.name())
                || Owners.controller(pod).text("name").equals(given.name())));
  }

  /** Returns all names, but the empty one, for which {@link #belongs} is true of a pod. */
  public static List<String> names(Tree pod) {
    var names = new ArrayList<String>();
    for (String name : List.of(pod.name(), workload(pod), Owners.controller(pod).text("name"))) {
      if (!name.isEmpty() && !names.contains(name)) {
        names.add(name);
        names.add(pod.namespace() + "/" + name);
      }
    }
    return names;
  }

  /** Returns whether a pod is a static pod of the control plane. */
  public static boolean isOfPlane(Tree pod) {
    return StaticManifest.isStatic(pod.uid()) && PlaneProgram.isPod(pod);
  }

  /** Returns the name of a pod's deployment, or else of its controller, or else its own. */
  public static String workload(Tree pod) {
    String owner = Owners.controller(pod).text("name", pod.name());
    String hash = "-" + pod.labels().value("pod-template-hash");
    return owner.endsWith(hash) ? owner.substring(0, owner.length() - hash.length()) : owner;
  }

  String connect(Tree pod, String range, long nowNanos) {
    if (!sandboxes.containsKey(pod.uid())) {
      var sandbox =
          new Sandbox(
              this,
              pod,
              pod.flag("spec.hostNetwork")
                  ? address
                  : imported
                      .flatMap(node -> node.address(pod.uid()))
                      .filter(old -> !network.isTakenOn(this, old))
                      .orElseGet(() -> freeAddress(range)),
              nowNanos);
      sandboxes.put(pod.uid(), sandbox);
      reportChange();
      network.connected(sandbox);
    }
    return sandboxes.get(pod.uid()).address();
  }

  private String freeAddress(String range) {
    long first = Addresses.parse(range.isEmpty() ? "10.244.255.0" : range);
    String free;
    do {
      lastHost = lastHost == LAST_HOST ? 2 : lastHost + 1;
      free = Addresses.format(first + lastHost);
    } while (network.isTakenOn(this, free)
        || (imported.isPresent() && imported.get().reserves(free)));
    return free;
  }

  void disconnect(String uid) {
    unready.remove(uid);
    Optional.ofNullable(sandboxes.remove(uid)).ifPresent(network::disconnected);
    reportChange();
  }

  void setReady(String uid, boolean ready) {
    boolean changed = ready ? unready.remove(uid) : sandboxes.containsKey(uid) && unready.add(uid);
    if (changed) {
      reportChange();
    }
  }

  /** Returns whether a pod runs here, and was ready when the kubelet last looked. */
  public boolean isReady(String uid) {
    return countsAsReady(uid)
        || (sandbox(uid).filter(Sandbox::runs).isPresent() && !unready.contains(own(uid)));
  }

  /** Returns whether a fault makes the probes of a pod fail. */
  public boolean failsProbes(String uid) {
    return containersOf(uid)
        .anyMatch(
            one -> one.container().state().alive() && unhealthy().contains(one.container().id()));
  }

  /**
   * Ends all containers and forgets the network's state; returns the number of containers that ran.
   */
  public int powerOff() {
    imported.ifPresent(
        node -> node.powerOff(ProcessTimers.EPOCH_NANOS + infrastructure.nowNanos()));
    List.copyOf(sandboxes.keySet()).forEach(this::disconnect);
    routes.clear();
    plane.ifPresent(PlaneContainers::powerOff);
    reportChange();
    return containers.powerOff();
  }

  /** Ends the pods that only count as running. */
  public void stopDeferred() {
    imported
        .filter(node -> node.countingAsReady().findAny().isPresent())
        .ifPresent(node -> node.powerOff(ProcessTimers.EPOCH_NANOS + infrastructure.nowNanos()));
  }

  /** Removes everything, because the machine is replaced. */
  public void wipe() {
    var _ = powerOff();
    containers.wipe();
    networks.wipe();
    containerIds.clear();
    reportChange();
  }

  long nowNanos() {
    return infrastructure.nowNanos();
  }

  /** Reports a change of its pods, their containers or its routes. */
  public void reportChange() {
    containers.platform().changes().report(WorldPart.CONTAINERS);
    changed.run();
  }

  /** Sets the callback for each change of which pods run here, or are ready. */
  public void onChange(Runnable callback) {
    changed = callback;
    containers.standalone().onChange(callback);
  }

  /** Returns a sentence for each task and probe that has passed here by assumption. */
  public List<String> assumptions() {
    return List.copyOf(assumptions);
  }

  void noteAssumed(Container container, String text) {
    Tree pod = sandbox(label(container, POD_UID)).map(Sandbox::pod).orElse(Tree.EMPTY);
    // A replica set has the name of its deployment and a hash, and a job that of its cron job and a
    // time.
    String workload =
        Owners.controller(pod)
            .text("name", label(container, POD_NAME))
            .replace("-" + pod.labels().text("pod-template-hash", " "), "")
            .replaceFirst("-\\d{8}$", "");
    if (assumptions.size() < MAX_ASSUMPTIONS) {
      assumptions.add(
          "%s, container %s: %s"
              .formatted(workload, label(container, ContainerLaunches.CONTAINER_NAME), text));
    }
  }
}
