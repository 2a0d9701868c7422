package dev.swarmsim.simulator.kube;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.host.TaskBehaviours;
import dev.swarmsim.simulator.kube.check.KubeRule;
import dev.swarmsim.simulator.kube.etcd.EtcdGroup;
import dev.swarmsim.simulator.kube.etcd.EtcdGroups;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.node.MemoryLoads;
import dev.swarmsim.simulator.kube.node.PlaneStreams;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.node.PodNetwork;
import dev.swarmsim.simulator.kube.node.RecentActivity;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.KubectlEndpoint;
import dev.swarmsim.simulator.kube.plane.PlaneEvents;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.machine.net.SimAddress;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.Writability;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.StoreFault;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A Kubernetes cluster as kubeadm stacks it: each manager of the plan is a control-plane node with
 * its own etcd member.
 */
public final class KubeSoftware implements MachineSoftware {

  private static final long LOOPBACK_NANOS = 30_000;
  private static final long POLL_NANOS = Times.SECOND / 10;

  private final Infrastructure infrastructure;

  /** What {@code kubectl config} has changed, by machine. */
  private final Map<String, Tree> kubeconfigs = new TreeMap<>();

  private final AmbiguousNames ambiguousNames = new AmbiguousNames(this);

  private final PlaneEvents events;
  private final List<String> checks;
  private final List<Runnable> onChange = new ArrayList<>();
  private final EtcdGroups etcd;
  private final Optional<ClusterFile> imported;
  private final PodNetwork network;
  private final KubeQuietTime quietTime;
  private final PlaneNetworkFaults networkFaults;
  private final KubeFacts facts;
  private final boolean staticPods;
  private final Supplier<Optional<FactReason>> writeObstacle;
  private final Map<String, KubeNode> nodes = new LinkedHashMap<>();
  private List<String> controlPlanes;

  /** The machines that run etcd or should, in the order of the plan. */
  private List<String> etcdMachines;

  private Optional<AssumedNodeAutoscaler> autoscaler = Optional.empty();

  /**
   * How a cluster is set up.
   *
   * @param cloud whether a service of the type LoadBalancer gets an address
   * @param checks the names of the checks that report; see {@link KubeRule#names}
   * @param imported the file from which it starts
   * @param staticPods present if kubelets run the control plane; creates what runs commands in its
   *     containers
   */
  public record Setup(
      TaskBehaviours behaviours,
      Settings settings,
      RaftMembers members,
      boolean cloud,
      List<String> checks,
      Optional<ClusterFile> imported,
      Optional<Function<KubeSoftware, PlaneStreams.Tools>> staticPods) {}

  /** Creates the software for machines whose messages travel as objects. */
  public KubeSoftware(Infrastructure infrastructure, Setup setup) {
    this.infrastructure = infrastructure;
    this.facts = new KubeFacts(this, infrastructure);
    this.writeObstacle = Writability.watch(new KubeWritePath(this));
    this.checks = setup.checks();
    this.imported = setup.imported();
    this.network = new PodNetwork(infrastructure);
    this.events =
        new PlaneEvents(
            infrastructure,
            committed ->
                Stream.of(KubeRule.values())
                    .filter(rule -> checks.contains(rule.checkName()))
                    .map(rule -> rule.create(infrastructure, committed, network))
                    .toList());
    this.controlPlanes =
        infrastructure.names().stream()
            .filter(name -> infrastructure.machine(name).plan().part() == NodePlan.Part.MANAGER)
            .toList();
    this.etcdMachines = controlPlanes;
    this.etcd =
        new EtcdGroups(
            infrastructure,
            setup.settings(),
            setup.members(),
            events,
            this::passesPeerTraffic,
            this::controlPlanes,
            failure -> {
              if (checks.contains(failure.check())) {
                infrastructure.checkFailed(failure);
              }
            });
    this.networkFaults = new PlaneNetworkFaults(this, infrastructure);
    infrastructure.network().filterConnections(networkFaults);

    events.listen(ambiguousNames);
    var loads = new MemoryLoads(objects());
    events.listen(
        new PlaneListener() {
          @Override
          public void committed(CommittedChange change) {
            loads.changed(change.kind(), change.before(), change.after());
          }
        });
    var activity = new RecentActivity();
    this.quietTime = new KubeQuietTime(this, activity);
    var shared =
        new KubeNode.Shared(
            infrastructure,
            etcd,
            events,
            this::controlPlanes,
            setup.cloud(),
            imported,
            setup.staticPods().map(tools -> tools.apply(this)));
    infrastructure
        .names()
        .forEach(name ->
            nodes.put(
                name,
                new KubeNode(
                    shared,
                    new PodHost(
                        infrastructure, name, setup.behaviours(), network, loads, activity))));
    this.staticPods = setup.staticPods().isPresent();
    if (staticPods) {
      etcd.keepDataIn(name -> node(name).host().files());
      wakeProbesOnChanges();
    }
    etcd.form(controlPlanes);
    nodes.forEach((name, node) ->
        node.kubeadm().ifPresent(own -> own.install(name.equals(controlPlanes.getFirst()))));
    controlPlanes.forEach(this::connectLoopback);
  }

  /** A probe of the control plane rests after it has passed, until its result may be another. */
  private void wakeProbesOnChanges() {
    Runnable wake = () -> controlPlanes.forEach(name -> node(name).host().wakeProbes());
    onChange(wake);
    etcd.onRoleChange(wake);
    infrastructure.listen(
        new InfrastructureListener() {
          @Override
          public void logged(long timeNanos, String text, boolean missed) {
            wake.run();
          }

          @Override
          public void faultEnded(long timeNanos, String id, List<FaultEffect> effects) {
            wake.run();
          }
        });
  }

  /** Returns whether kubelets run the control plane, as static pods. */
  public boolean hasStaticPods() {
    return staticPods;
  }

  /** Returns whether a pod of the API shows a program of the control plane that a kubelet runs. */
  public boolean isPlanePod(Tree pod) {
    return staticPods && Pods.isMirror(pod) && PlaneProgram.isPod(pod);
  }

  /**
   * Returns whether the API shows the whole control plane as ready, on the machines that are on.
   */
  boolean arePlanePodsReady() {
    return !staticPods
        || objects().all(ApiKind.POD).stream()
                .filter(pod ->
                    isPlanePod(pod)
                        && Pods.isReady(pod)
                        && node(Pods.node(pod)).host().isReady(pod.uid()))
                .count()
            >= PlaneProgram.values().length
                * controlPlanes.stream()
                    .filter(name -> infrastructure.machine(name).powered())
                    .count();
  }

  private void connectLoopback(String name) {
    infrastructure.network().delay(name, name, _ -> LOOPBACK_NANOS);
  }

  /**
   * Gives a machine a role, and starts and kills programs until it runs those of that role and of
   * its manifest for etcd.
   */
  public void assign(String name, KubeNode.Role role) {
    KubeNode node = node(name);
    node.role(role);
    for (SimProcess process : infrastructure.machine(name).processes()) {
      if (!node.programs().contains(process.name())) {
        infrastructure.kill(name, process);
      }
    }
    if (role == KubeNode.Role.CONTROL_PLANE && !controlPlanes.contains(name)) {
      connectLoopback(name);
    }
    findRoles();
    infrastructure.start(name, NodeSoftware.Start.CLEAN);
    infrastructure.changed();
  }

  /** Kills programs of a machine that has power, runs an action, and starts them again. */
  public void restart(String name, List<String> programs, Runnable meanwhile) {
    for (String program : programs) {
      infrastructure
          .machine(name)
          .process(program)
          .ifPresent(process -> infrastructure.kill(name, process));
    }
    meanwhile.run();
    findRoles();
    infrastructure.stoppedPrograms(name).stream()
        .filter(programs::contains)
        .forEach(program -> infrastructure.start(name, program, NodeSoftware.Start.AFTER_KILL));
    infrastructure.changed();
  }

  private void findRoles() {
    controlPlanes = withRole(KubeNode.Role.CONTROL_PLANE);
    etcdMachines = nodes.keySet().stream().filter(name -> node(name).hasEtcd()).toList();
    infrastructure.changes().report(WorldPart.MACHINES);
  }

  /** Returns the machines that have a role, in the order of the plan. */
  List<String> withRole(KubeNode.Role role) {
    return nodes.keySet().stream().filter(name -> node(name).role() == role).toList();
  }

  /** Returns the transaction in a recent entry of etcd's log; empty for an old one. */
  public Optional<StoreTransaction> transaction(String node, ByteString command) {
    Optional<EtcdPod> pod = etcd.find(node);
    // A member is not registered during its first step, so its data directory names the group then.
    Optional<EtcdGroup> group =
        pod.flatMap(EtcdPod::started).map(EtcdMember::group).or(() -> pod.flatMap(EtcdPod::group));
    return group.flatMap(found -> found.recent(command));
  }

  public Infrastructure infrastructure() {
    return infrastructure;
  }

  /** Returns the events of the control plane, for listening. */
  public PlaneEvents events() {
    return events;
  }

  /** Adds a listener for changes of machines, processes and links. */
  public void onChange(Runnable listener) {
    onChange.add(listener);
  }

  public List<String> controlPlanes() {
    return controlPlanes;
  }

  public Collection<KubeNode> nodes() {
    return nodes.values();
  }

  public PodNetwork network() {
    return network;
  }

  public EtcdGroups etcd() {
    return etcd;
  }

  /** Returns the machines that run etcd, or should. */
  public List<String> etcdMachines() {
    return etcdMachines;
  }

  int quorum(int voters) {
    return etcd.config().quorumRule().quorum(Math.max(1, voters));
  }

  /** Returns the newest committed objects, whether an API server knows them or not. */
  public ObjectCache objects() {
    return events.committed().objects();
  }

  /** Returns the node on which a program holds its lease, or etcd has its leader. */
  public Optional<String> leaderOf(String program) {
    if (!program.equals(KubeNode.SCHEDULER) && !program.equals(KubeNode.CONTROLLER_MANAGER)) {
      return facts().leader();
    }
    String holder =
        objects()
            .find(ApiKind.LEASE, "kube-system", program)
            .orElse(Tree.EMPTY)
            .text("spec.holderIdentity");
    return controlPlanes.stream()
        .filter(name -> holder.startsWith(name + "_") && node(name).leading().contains(program))
        .findFirst();
  }

  /**
   * Returns the pods on the machines that a name means: a pod, a workload, or as {@code web.2} the
   * second oldest pod of a workload, or as {@code agent.w1} its pod on a node. Each may begin with
   * a namespace, as in {@code prod/web.2}. An ambiguous name adds a finding.
   */
  public List<PodHost.Sandbox> pods(String name) {
    int dot = name.lastIndexOf('.');
    List<PodHost.Sandbox> named = sandboxes(name).toList();
    if (dot < 0 || !named.isEmpty()) {
      ambiguousNames.checkTarget(name);
      return named;
    }
    ambiguousNames.checkTarget(name.substring(0, dot));
    String slot = name.substring(dot + 1);
    Stream<PodHost.Sandbox> all = sandboxes(name.substring(0, dot));
    return slot.matches("[1-9][0-9]{0,8}")
        ? all.sorted(
                Comparator.comparing(
                        (PodHost.Sandbox one) -> one.pod().text("metadata.creationTimestamp"))
                    .thenComparing(one -> one.pod().name()))
            .skip(Long.parseLong(slot) - 1)
            .limit(1)
            .toList()
        : all.filter(one -> one.host().name().equals(machineName(slot))).toList();
  }

  PodCensus census() {
    return facts.census();
  }

  AmbiguousNames ambiguousNames() {
    return ambiguousNames;
  }

  private Stream<PodHost.Sandbox> sandboxes(String workload) {
    return nodes.values().stream()
        .flatMap(node -> node.host().sandboxes().stream())
        .filter(one -> PodHost.belongs(one.pod(), workload));
  }

  @Override
  public KubeNode node(String machine) {
    return nodes.get(machine);
  }

  /** Returns the machine that a name means: m1 is cp1, unless an imported node has that name. */
  public String machineName(String name) {
    return nodes.containsKey(name) ? name : OrchestratorProfile.KUBERNETES.nodeName(name);
  }

  /**
   * Powers on the machines and starts to form the cluster.
   *
   * @param scripted what the scenario says of containers
   */
  public Bootstrap bootstrap(ContainerBehaviours scripted) {
    controlPlanes.stream()
        .filter(name -> !node(name).isManaged())
        .forEach(name -> etcd.pod(name).certificates().renew());
    if (imported.isPresent()) {
      autoscaler =
          imported
              .filter(file -> !file.groups().isEmpty())
              .map(file -> new AssumedNodeAutoscaler(this, file, scripted));
      autoscaler.ifPresent(events::listen);
      var start = new CopyStart(this, imported.get(), scripted);
      start.boot();
      return start;
    }
    infrastructure.boot();
    var formed = new CompletableFuture<Void>();
    poll(formed);
    return () -> formed;
  }

  private void poll(CompletableFuture<Void> formed) {
    ObjectCache objects = objects();
    boolean usable =
        objects.all(ApiKind.LEASE).size()
                >= controlPlanes.size() + withRole(KubeNode.Role.WORKER).size() + 2
            && objects.find(ApiKind.SERVICE_ACCOUNT, "default", "default").isPresent()
            && objects.all(ApiKind.NODE).stream()
                .allMatch(node ->
                    node.has("spec.podCIDR")
                        && Nodes.taints(node).stream()
                            .noneMatch(taint -> taint.text("key").equals(Nodes.NOT_READY)));
    if (usable && arePlanePodsReady()) {
      formed.complete(null);
    } else {
      infrastructure.queue().after(POLL_NANOS, () -> poll(formed));
    }
  }

  /**
   * Skips the quiet time from now on. Time then jumps, so no caller may pace the cluster.
   *
   * @param endNanos the virtual time at which to stop
   * @param done receives the nanoseconds that were skipped, at that time
   */
  public void skipUntil(long endNanos, LongConsumer done) {
    quietTime.skipUntil(endNanos, done);
  }

  /** Returns whether an assumed autoscaler may be about to add a node. */
  public boolean isGrowing() {
    return autoscaler.filter(AssumedNodeAutoscaler::isBusy).isPresent();
  }

  /** Returns what stops a client's write; empty if nothing does. */
  public Optional<FactReason> writeObstacle() {
    return writeObstacle.get();
  }

  /** Returns whether etcd commits the writes that reach it. */
  public boolean commits() {
    return writeObstacle().filter(found -> found.kind() != FactReason.Kind.NO_API_SERVER).isEmpty();
  }

  /** Returns what conditions read. */
  public Facts facts() {
    return facts;
  }

  @Override
  public ClusterFacts targets() {
    return facts.targets(KubeNode.ETCD);
  }

  @Override
  public ClusterFacts targetsOf(String program) {
    return facts.targets(program);
  }

  /** Returns the names of the checks that report. */
  public List<String> checks() {
    return checks;
  }

  @Override
  public void changed() {
    etcd.changed();
    onChange.forEach(Runnable::run);
  }

  /**
   * Returns the kubectl command of one user.
   *
   * @param onRead receives the path and the content of each file that is read
   */
  public KubectlCli kubectl(ScenarioFiles files, BiConsumer<String, String> onRead) {
    return new KubectlCli(
        infrastructure,
        this::controlPlanes,
        name -> node(name).apiServer().map(KubectlEndpoint::new),
        files,
        onRead,
        kubeconfigs);
  }

  @Override
  public void inject(Fault fault, Injection injection, FaultHolds holds) {
    switch (fault) {
      case ContainerFault ofContainers ->
          new PodFaults(this).inject(ofContainers, injection, holds);
      case StoreFault ofStore -> new EtcdSpace(this).inject(ofStore, injection, holds);
      case SiteFault.Backup(var target, var name) ->
          new EtcdBackups(this).backUp(target.names().getFirst(), name, injection);
      case SiteFault.Restore(var target, var name) ->
          new EtcdBackups(this).restore(target.names().getFirst(), name, injection);
      case SiteFault.Firewall firewall -> networkFaults.firewall(firewall, injection);
      case SiteFault.Mtu mtu -> networkFaults.mtu(mtu, injection);
      case NodeFault.Readdress(var target, var ip) ->
          networkFaults.readdress(target.names().getFirst(), ip, injection);
      default -> MachineSoftware.super.inject(fault, injection, holds);
    }
  }

  public long nowNanos() {
    return infrastructure.nowNanos();
  }

  /** Returns the machines whose member of etcd runs, and is neither paused nor a stray one. */
  public List<String> liveMembers() {
    return etcdMachines.stream()
        .filter(name -> node(name).etcd().isPresent() && !etcd.isStray(name))
        .toList();
  }

  /** Returns whether the members of etcd on two machines could exchange messages. */
  public boolean connected(String one, String other) {
    return etcd.links().connects(one, other);
  }

  /**
   * Returns whether packets pass between two members of etcd. One open port is enough: a member
   * receives on a stream that it has opened itself, and without the peer's stream it sends through
   * its own requests ({@code rafthttp}'s pipeline).
   */
  private boolean passesPeerTraffic(String from, String to) {
    return !infrastructure.network().blocked(from, to)
        && (isOpen(from, to, MessagePort.ETCD) || isOpen(to, from, MessagePort.ETCD));
  }

  /**
   * Returns whether a machine can connect to the API server of a control plane, if that runs.
   *
   * @param from a machine, or {@link PacketFilters#OUTSIDE} for kubectl
   */
  public boolean reachesApi(String from, String controlPlane) {
    SimNetwork links = infrastructure.network();
    return isOpen(from, controlPlane, MessagePort.API_SERVER)
        && (from.equals(PacketFilters.OUTSIDE)
            || !(links.blocked(from, controlPlane) || links.blocked(controlPlane, from)));
  }

  /** Returns whether no firewall and no new address keeps a machine from a port of another. */
  public boolean isOpen(String from, String to, int port) {
    return !networkFaults.drops(from, new SimAddress(to, port), false);
  }
}
