package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.apiserver.ImportedObjects;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.scheduling.PodScheduler;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.host.ContainerShutdown;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.node.KubeletProcess;
import dev.swarmsim.simulator.kube.node.PlainEngine;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.ElectedProcess;
import dev.swarmsim.simulator.kube.plane.EtcdGroup;
import dev.swarmsim.simulator.kube.plane.EtcdMember;
import dev.swarmsim.simulator.kube.plane.PlaneEvents;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware.Start;
import dev.swarmsim.simulator.machine.SimProcess;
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

/** Kubernetes on one machine: starts and stops its programs. */
public final class KubeNode implements NodeSoftware {
  public static final String ENGINE = "Engine";
  public static final String KUBELET = "kubelet";
  public static final String ETCD = "etcd";
  public static final String API_SERVER = "kube-apiserver";
  public static final String CONTROLLER_MANAGER = "kube-controller-manager";
  public static final String SCHEDULER = "kube-scheduler";

  /**
   * The time from the restart of a program until it serves, as measured on a real control plane. A
   * new cluster does without it, since nothing can be observed before it has formed.
   */
  private static final Map<String, Long> START_NANOS =
      Map.of(
          ETCD,
          700 * Times.MILLISECOND,
          API_SERVER,
          2_800 * Times.MILLISECOND,
          CONTROLLER_MANAGER,
          ElectedProcess.START_NANOS,
          SCHEDULER,
          ElectedProcess.START_NANOS);

  /** What the nodes of one cluster share. */
  record Shared(
      Infrastructure infrastructure,
      EtcdGroup etcd,
      PlaneEvents events,
      List<String> controlPlanes,
      boolean cloud,
      Optional<ClusterFile> imported) {
    List<Controller> controllers() {
      List<Controller> all = ControllerTable.create(cloud);
      return watched(
          imported
              .map(file -> new ImportedControllers(file, infrastructure::nowNanos).adapt(all))
              .orElse(all));
    }

    List<Controller> watched(List<Controller> controllers) {
      return controllers.stream().map(events::watched).toList();
    }
  }

  private final Shared shared;
  private final Infrastructure infrastructure;
  private final PodHost host;
  private final String name;
  private final Map<String, ElectedProcess> elected = new TreeMap<>();
  private Optional<PlainEngine> engine = Optional.empty();
  private Optional<KubeletProcess> kubelet = Optional.empty();
  private Optional<EtcdMember> etcd = Optional.empty();
  private Optional<ApiServerProcess> apiServer = Optional.empty();
  private final Set<String> hasRun = new TreeSet<>();
  private boolean etcdFailed;
  private boolean replaced;

  KubeNode(Shared shared, PodHost host) {
    this.shared = shared;
    this.infrastructure = shared.infrastructure();
    this.host = host;
    this.name = host.name();
  }

  /** Returns the machine with its containers. */
  public PodHost host() {
    return host;
  }

  private boolean isControlPlane() {
    return host.machine().plan().part() == NodePlan.Part.MANAGER;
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
    return etcd.filter(member -> isLive(ETCD));
  }

  /** Returns the etcd member, even while it is paused. */
  public Optional<EtcdMember> startedEtcd() {
    return etcd;
  }

  /** Returns whether the machine was replaced, so that its member of etcd is lost for good. */
  public boolean isReplaced() {
    return replaced;
  }

  /** Returns the programs that hold their lease here. */
  public List<String> leading() {
    return elected.keySet().stream().filter(program -> elected.get(program).leads()).toList();
  }

  @Override
  public List<String> programs() {
    if (shared.imported().filter(file -> file.node(name).isEmpty()).isPresent()) {
      // It stands for a provider's control plane, which is no node.
      return List.of(ENGINE, ETCD, API_SERVER, CONTROLLER_MANAGER, SCHEDULER);
    }
    return isControlPlane()
        ? List.of(ENGINE, ETCD, API_SERVER, CONTROLLER_MANAGER, SCHEDULER, KUBELET)
        : List.of(ENGINE, KUBELET);
  }

  @Override
  public void start(SimProcess process, Start how) {
    if (process.name().equals(ENGINE)) {
      if (how == Start.AFTER_KILL) {
        // A restarting daemon kills its old containers.
        host.containers().killAll();
      }
      engine = Optional.of(new PlainEngine(infrastructure, host, process));
      engine.get().started();
    } else if (hasRun.add(process.name()) || !START_NANOS.containsKey(process.name())) {
      process.run(() -> launch(process));
    } else {
      process.after(
          START_NANOS.get(process.name()),
          () -> {
            launch(process);
            infrastructure.changed();
          });
    }
  }

  private void launch(SimProcess process) {
    switch (process.name()) {
      case ETCD -> startEtcd(process);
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
                          .orElse(ImportedObjects.NONE)));
      case CONTROLLER_MANAGER ->
          elected.put(
              CONTROLLER_MANAGER,
              new ElectedProcess(
                  infrastructure,
                  shared.events(),
                  name,
                  process,
                  MessagePort.CONTROLLER_MANAGER,
                  ControllerTable.KINDS,
                  shared::controllers));
      case SCHEDULER ->
          elected.put(
              SCHEDULER,
              new ElectedProcess(
                  infrastructure,
                  shared.events(),
                  name,
                  process,
                  MessagePort.SCHEDULER,
                  PodScheduler.KINDS,
                  () -> shared.watched(List.of(new PodScheduler()))));
      default -> {
        var servers =
            new ArrayList<>(
                shared.controlPlanes().stream()
                    .map(node -> node + ":" + MessagePort.API_SERVER)
                    .toList());
        Collections.rotate(servers, -infrastructure.names().indexOf(name));
        kubelet =
            Optional.of(new KubeletProcess(infrastructure, host, process, servers, this::engine));
      }
    }
  }

  private void startEtcd(SimProcess process) {
    try {
      if (replaced) {
        infrastructure.addFinding(
            "etcd on %s has lost its data, and stays down: swarmsim cannot add a member to etcd"
                .formatted(name));
      } else {
        etcd =
            Optional.of(
                new EtcdMember(infrastructure, shared.etcd(), name, process, this::etcdFailed));
      }
    } catch (DiskException | CorruptLogException unreadable) {
      infrastructure.log("etcd on %s cannot start: %s".formatted(name, unreadable.getMessage()));
      etcdFailed = true;
    }
    infrastructure.changed();
  }

  /** Returns whether its member of etcd has stopped, or cannot start, because of its disk. */
  public boolean hasEtcdFailed() {
    return etcdFailed;
  }

  private void etcdFailed() {
    etcd = Optional.empty();
    etcdFailed = true;
    infrastructure.changed();
  }

  @Override
  public void killed(SimProcess process) {
    switch (process.name()) {
      case ENGINE -> {
        host.containers().daemonGone();
        engine.ifPresent(PlainEngine::gone);
        engine = Optional.empty();
      }
      case ETCD -> {
        etcd.ifPresent(EtcdMember::stop);
        etcd = Optional.empty();
        etcdFailed = false;
      }
      case API_SERVER -> {
        Optional<ApiServerProcess> ended = apiServer;
        apiServer = Optional.empty();
        ended.ifPresent(ApiServerProcess::exited);
      }
      case KUBELET -> kubelet = Optional.empty();
      default -> elected.remove(process.name());
    }
  }

  @Override
  public boolean hasFailed() {
    return etcdFailed;
  }

  @Override
  public void restartFailed() {
    host.machine()
        .process(ETCD)
        .filter(process -> etcdFailed)
        .ifPresent(
            process -> {
              infrastructure.kill(name, process);
              infrastructure.start(name, Start.CLEAN);
            });
  }

  @Override
  public Optional<String> logDirectory() {
    return Optional.of(EtcdMember.LOG_DIRECTORY).filter(directory -> isControlPlane());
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
    return host.powerOff();
  }

  @Override
  public CompletableFuture<Void> stopContainers() {
    host.stopDeferred();
    return ContainerShutdown.stopAll(host.containers());
  }

  @Override
  public void wipe() {
    host.wipe();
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
