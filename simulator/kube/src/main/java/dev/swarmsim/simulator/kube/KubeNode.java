package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.apiserver.ImportedObjects;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.scheduling.PodScheduler;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.host.ContainerShutdown;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.kube.etcd.EtcdGroups;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.node.KubeletProcess;
import dev.swarmsim.simulator.kube.node.PlainEngine;
import dev.swarmsim.simulator.kube.node.PlaneStreams;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.ElectedProcess;
import dev.swarmsim.simulator.kube.plane.PlaneEvents;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware.Start;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.UnconfiguredService;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Kubernetes on one machine: starts and stops its programs. */
public final class KubeNode implements NodeSoftware {
  public static final String ENGINE = "Engine";
  public static final String KUBELET = "kubelet";
  public static final String ETCD = EtcdPod.PROGRAM;
  public static final String API_SERVER = "kube-apiserver";
  public static final String CONTROLLER_MANAGER = "kube-controller-manager";
  public static final String SCHEDULER = "kube-scheduler";

  /** The part of a machine in the cluster. */
  public enum Role {
    /** A spare machine, or one after {@code kubeadm reset}. */
    NONE,
    WORKER,
    CONTROL_PLANE
  }

  /**
   * What the nodes of one cluster share.
   *
   * @param staticPods present if kubelets run the control plane; runs commands in its containers
   */
  record Shared(
      Infrastructure infrastructure,
      EtcdGroups etcd,
      PlaneEvents events,
      Supplier<List<String>> controlPlanes,
      boolean cloud,
      Optional<ClusterFile> imported,
      Optional<PlaneStreams.Tools> staticPods) {
    List<Controller> controllers() {
      return watched(
          imported
              .map(file -> new ImportedControllers(file, infrastructure::nowNanos).create(cloud))
              .orElseGet(() -> ControllerTable.create(cloud)));
    }

    List<Controller> watched(List<Controller> controllers) {
      return controllers.stream().map(events::watched).toList();
    }
  }

  private final Shared shared;
  private final Infrastructure infrastructure;
  private final PodHost host;
  private final String name;
  private final Optional<KubeadmNode> kubeadm;
  private final UnconfiguredKubelet unconfiguredKubelet;
  private final Map<String, ElectedProcess> elected = new TreeMap<>();
  private Optional<PlainEngine> engine = Optional.empty();
  private Optional<KubeletProcess> kubelet = Optional.empty();

  private Optional<ApiServerProcess> apiServer = Optional.empty();
  private final Set<String> hasRun = new TreeSet<>();
  private Role role;
  private int powerCuts;
  private boolean replaced;

  KubeNode(Shared shared, PodHost host) {
    this.shared = shared;
    this.infrastructure = shared.infrastructure();
    this.host = host;
    this.name = host.name();
    this.role =
        switch (host.machine().plan().part()) {
          case MANAGER -> Role.CONTROL_PLANE;
          case WORKER -> Role.WORKER;
          case SPARE -> Role.NONE;
        };
    this.kubeadm =
        shared.staticPods().map(_ -> new KubeadmNode(this, infrastructure, shared.etcd()));
    this.unconfiguredKubelet = new UnconfiguredKubelet(kubeadm);
  }

  /** Returns its files and the like; empty unless kubelets run the control plane. */
  public Optional<KubeadmNode> kubeadm() {
    return kubeadm;
  }

  /** Returns whether its kubelet starts a program, and not the machine itself. */
  public boolean isStaticPod(String program) {
    return kubeadm.isPresent()
        && role == Role.CONTROL_PLANE
        && PlaneProgram.named(program).isPresent();
  }

  /** Returns the machine with its containers. */
  public PodHost host() {
    return host;
  }

  public Role role() {
    return role;
  }

  /** Sets its role. The caller starts or kills the programs that this adds or takes away. */
  void role(Role next) {
    if (next != role) {
      // Both kubeadm join and kubeadm reset stop the unit first.
      unconfiguredKubelet.stop();
    }
    role = next;
    replaced = false;
    kubeadm.ifPresent(own -> own.install(false));
    infrastructure.changes().report(WorldPart.MACHINES);
  }

  /** Returns whether it stands for a provider's control plane, which is no node. */
  public boolean isManaged() {
    return host.machine().plan().part() == NodePlan.Part.MANAGER
        && shared.imported().filter(file -> file.node(name).isEmpty()).isPresent();
  }

  /** Returns why an operator cannot run a command on it; empty if one can. */
  public Optional<String> inaccessible() {
    if (isManaged()) {
      return Optional.of(
          name + " stands for a managed control plane, which only its provider can reach");
    }
    return host.machine().powered()
        ? Optional.empty()
        : Optional.of(name + " is off; restart or replace it first");
  }

  /** Returns how often the machine has lost power or been replaced. */
  public int powerCuts() {
    return powerCuts;
  }

  /** Returns whether it runs etcd, or should. */
  public boolean hasEtcd() {
    return role == Role.CONTROL_PLANE || findPod().flatMap(EtcdPod::flags).isPresent();
  }

  /** Returns its etcd, which may have neither a manifest nor data. */
  public EtcdPod etcdPod() {
    return shared.etcd().pod(name);
  }

  private Optional<EtcdPod> findPod() {
    return shared.etcd().find(name);
  }

  /** Returns whether a program runs and is not paused. */
  public boolean isLive(String program) {
    return host.machine().process(program).filter(process -> !process.paused()).isPresent();
  }

  /** Returns the Engine, even while it is paused. */
  public Optional<Engine> engine() {
    return engine.map(Engine.class::cast);
  }

  /** Returns the API server, even while it is paused. */
  public Optional<ApiServerProcess> apiServer() {
    return apiServer;
  }

  /** Returns the etcd member; empty while it is down or paused. */
  public Optional<EtcdMember> etcd() {
    return findPod().flatMap(EtcdPod::live);
  }

  /** Returns the etcd member, even while it is paused. */
  public Optional<EtcdMember> startedEtcd() {
    return findPod().flatMap(EtcdPod::started);
  }

  /** Returns whether the machine was replaced by an empty one, and has not joined since. */
  public boolean isReplaced() {
    return replaced;
  }

  /** Returns the programs that hold their lease here. */
  public List<String> leading() {
    return elected.keySet().stream().filter(program -> elected.get(program).leads()).toList();
  }

  @Override
  public List<String> programs() {
    if (role == Role.CONTROL_PLANE) {
      return isManaged()
          ? List.of(ENGINE, ETCD, API_SERVER, CONTROLLER_MANAGER, SCHEDULER)
          : List.of(ENGINE, ETCD, API_SERVER, CONTROLLER_MANAGER, SCHEDULER, KUBELET);
    } else if (role == Role.WORKER) {
      return hasEtcd() ? List.of(ENGINE, ETCD, KUBELET) : List.of(ENGINE, KUBELET);
    }
    return hasEtcd() ? List.of(ENGINE, ETCD) : List.of(ENGINE);
  }

  @Override
  public List<String> services() {
    return programs().stream().filter(program -> !isStaticPod(program)).toList();
  }

  @Override
  public Optional<UnconfiguredService> unconfiguredService() {
    return role == Role.NONE ? Optional.of(unconfiguredKubelet) : Optional.empty();
  }

  @Override
  public void start(SimProcess process, Start how) {
    if (isStaticPod(process.name())) {
      // Its container launches it.
      return;
    }
    Optional<PlaneProgram> ofPlane = PlaneProgram.named(process.name());
    if (process.name().equals(ENGINE)) {
      if (how == Start.AFTER_KILL) {
        // A restarting daemon kills its old containers.
        host.containers().killAll();
      }
      engine = Optional.of(new PlainEngine(infrastructure, host, process));
      engine.get().started();
      if (role == Role.NONE) {
        unconfiguredKubelet.boot();
      }
    } else if (hasRun.add(process.name()) || ofPlane.isEmpty()) {
      // A new cluster starts without a delay, since nothing can be observed before it has formed.
      process.run(() -> launch(process));
    } else if (process.name().equals(ETCD) && etcdPod().backOffNanos() > 0) {
      process.after(etcdPod().backOffNanos(), () -> launch(process)).routine();
    } else {
      process.after(
          ofPlane.get().startNanos(),
          () -> {
            launch(process);
            infrastructure.changed();
          });
    }
  }

  void launch(SimProcess process) {
    switch (process.name()) {
      case ETCD -> etcdPod().start(process);
      case API_SERVER ->
          apiServer =
              Optional.of(
                  new ApiServerProcess(
                      infrastructure,
                      shared.events(),
                      name,
                      process,
                      shared
                          .imported()
                          .map(ImportedObjects.class::cast)
                          .orElse(ImportedObjects.NONE),
                      etcdPod().certificates(),
                      this::storeTimeoutNanos));
      case CONTROLLER_MANAGER ->
          campaign(
              process, MessagePort.CONTROLLER_MANAGER, ControllerTable.KINDS, shared::controllers);
      case SCHEDULER ->
          campaign(
              process,
              MessagePort.SCHEDULER,
              PodScheduler.KINDS,
              () -> shared.watched(List.of(new PodScheduler())));
      default ->
          kubeadm.ifPresentOrElse(
              own ->
                  own.startKubelet(
                      process, this::servers, setup -> launchKubelet(process, Optional.of(setup))),
              () -> launchKubelet(process, Optional.empty()));
    }
    infrastructure.changes().report(WorldPart.MACHINES);
  }

  private void launchKubelet(SimProcess process, Optional<KubeletProcess.Kubeadm> setup) {
    kubelet =
        Optional.of(
            new KubeletProcess(
                infrastructure,
                host,
                process,
                this::servers,
                role == Role.CONTROL_PLANE,
                this::engine,
                setup,
                shared.staticPods()));
  }

  private void campaign(
      SimProcess process, int port, List<ApiKind> kinds, Supplier<List<Controller>> controllers) {
    elected.put(
        process.name(),
        new ElectedProcess(
            infrastructure,
            shared.events(),
            etcdPod().certificates(),
            () -> apiServer.isEmpty(),
            name,
            process,
            port,
            kinds,
            controllers));
    kubeadm.ifPresent(own ->
        own.contain(elected.get(process.name()), PlaneProgram.named(process.name()).orElseThrow()));
  }

  /** Returns the API servers behind the cluster's load balancer. Each node begins with another. */
  private List<String> servers() {
    var servers = new ArrayList<String>();
    shared.controlPlanes().get().forEach(node -> servers.add(node + ":" + MessagePort.API_SERVER));
    Collections.rotate(servers, -infrastructure.names().indexOf(name));
    // Without a control plane, it keeps trying a closed port.
    return servers.isEmpty() ? List.of(name + ":" + MessagePort.API_SERVER) : servers;
  }

  /** Returns how long its member of etcd lets a request take. */
  public long storeTimeoutNanos() {
    return etcdPod().flags().orElseGet(etcdPod()::defaultFlags).requestTimeoutNanos();
  }

  /** Returns whether its member of etcd has stopped, or cannot start, because of its disk. */
  public boolean hasEtcdFailed() {
    return findPod().filter(EtcdPod::hasDiskFailed).isPresent();
  }

  /** Returns the error with which its etcd has exited, while that waits for the next attempt. */
  public Optional<String> etcdExit() {
    return findPod().flatMap(EtcdPod::exit);
  }

  @Override
  public void killed(SimProcess process) {
    switch (process.name()) {
      case ENGINE -> {
        host.containers().daemonGone();
        engine.ifPresent(PlainEngine::gone);
        engine = Optional.empty();
      }
      case ETCD -> etcdPod().killed();
      case API_SERVER -> {
        Optional<ApiServerProcess> ended = apiServer;
        apiServer = Optional.empty();
        infrastructure.changes().report(WorldPart.MACHINES);
        ended.ifPresent(ApiServerProcess::exited);
      }
      case KUBELET -> {
        kubelet.ifPresent(KubeletProcess::ended);
        kubelet = Optional.empty();
        kubeadm.ifPresent(KubeadmNode::kubeletEnded);
      }
      default -> elected.remove(process.name());
    }
    kubeadm.ifPresent(own -> own.containers().processEnded(process));
  }

  @Override
  public boolean hasFailed() {
    return isStaticPod(ETCD)
        ? kubeadm.orElseThrow().backsOff()
        : hasEtcdFailed() || etcdExit().isPresent();
  }

  @Override
  public void restartFailed() {
    // A new kubelet knows no back-off.
    host.machine()
        .process(isStaticPod(ETCD) ? KUBELET : ETCD)
        .filter(_ -> hasFailed())
        .ifPresent(process -> {
          infrastructure.kill(name, process);
          infrastructure.start(name, Start.CLEAN);
        });
  }

  @Override
  public Optional<String> logDirectory() {
    return findPod().flatMap(EtcdPod::logDirectory);
  }

  @Override
  public boolean expireElectionTimer() {
    Optional<EtcdMember> waiting =
        etcd().filter(member -> member.raft().role() != Effect.Role.LEADER);
    waiting.ifPresent(EtcdMember::expireTimer);
    return waiting.isPresent();
  }

  @Override
  public int powerOff() {
    powerCuts++;
    unconfiguredKubelet.poweredOff();
    return host.powerOff();
  }

  @Override
  public CompletableFuture<Void> stopContainers() {
    host.stopDeferred();
    return ContainerShutdown.stopAll(host.containers());
  }

  @Override
  public void wipe() {
    powerCuts++;
    unconfiguredKubelet.poweredOff();
    host.wipe();
    findPod().ifPresent(EtcdPod::wipe);
    kubeadm.ifPresent(KubeadmNode::wipe);
    replaced = true;
  }

  @Override
  public void resized() {
    host.containers().platform().resize(host.machine().plan());
    reportMachine();
  }

  /** Lets the kubelet report the machine's size and address. */
  void reportMachine() {
    host.machine()
        .process(KUBELET)
        .ifPresent(process -> process.run(() -> kubelet.ifPresent(KubeletProcess::resized)));
  }

  @Override
  public void slow(double factor) {
    host.containers().platform().slow(factor);
  }

  @Override
  public long slowed() {
    return host.containers().platform().slowed();
  }

  @Override
  public void repair() {
    host.containers().platform().registryDown(false);
  }
}
