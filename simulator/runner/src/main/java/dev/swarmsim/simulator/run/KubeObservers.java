package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.kube.KubeObserver;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.machine.raft.RoleLog;
import dev.swarmsim.simulator.world.LinkList;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Dispatches the events of a Kubernetes cluster to observers. They receive etcd's members as the
 * Raft group {@value #GROUP}, and no {@link Observer#attached} or {@link Observer#committed}; one
 * that is a {@link KubeObserver} gets their counterparts.
 */
final class KubeObservers implements InfrastructureListener, PlaneListener, RunEvents {

  static final String GROUP = "etcd 1";

  private final KubeSoftware software;
  private final Injectors faults;
  private final List<Observer> all = new ArrayList<>();
  private final Observer broadcast = new ObserverList(all);
  private final List<KubeObserver> ofObjects = new ArrayList<>();
  private final List<Observer> ofDeliveries = new ArrayList<>();
  private final List<Observer> ofMachines = new ArrayList<>();
  private final RoleLog roles = new RoleLog();

  KubeObservers(KubeSoftware software, Injectors faults) {
    this.software = software;
    this.faults = faults;
    software.infrastructure().listen(this);
    software.events().listen(this);
    software.onChange(this::machinesChanged);
  }

  void add(Observer observer) {
    if (observer.onlyRecords() || CostlyEvent.RECORD.isReadBy(observer)) {
      software.infrastructure().trace().listen(observer::recorded);
    }
    if (observer.onlyRecords()) {
      return;
    }
    if (CostlyEvent.DELIVERY.isReadBy(observer)) {
      ofDeliveries.add(observer);
    }
    if (CostlyEvent.WORLD_CHANGE.isReadBy(observer)) {
      ofMachines.add(observer);
    }
    all.add(observer);
    if (observer instanceof KubeLook.Viewer viewer) {
      viewer.attached(look());
    }
    if (observer instanceof KubeObserver ofKubernetes) {
      ofObjects.add(ofKubernetes);
      ofKubernetes.attached(software);
    }
  }

  KubeLook look() {
    return new KubeLook(software, faults, this::machines);
  }

  /** Returns the current state of all machines and links. */
  WorldChange machines() {
    var states = new TreeMap<String, WorldChange.MachineState>();
    software.nodes().forEach(node -> states.put(node.host().name(), state(node.host().machine())));
    return new WorldChange(
        software.nowNanos(), states, new CutLinks(new LinkList(faults.links().cutLinks())));
  }

  private static WorldChange.MachineState state(SimMachine machine) {
    return !machine.powered()
        ? WorldChange.MachineState.OFF
        : machine.up()
            ? WorldChange.MachineState.UP
            : machine.hasProcess()
                ? WorldChange.MachineState.PAUSED
                : WorldChange.MachineState.WITHOUT_ENGINE;
  }

  private void machinesChanged() {
    if (!ofMachines.isEmpty()) {
      WorldChange change = machines();
      ofMachines.forEach(observer -> observer.worldChanged(change));
    }
  }

  @Override
  public void started(RaftStart start, MemberId member) {
    roles.forget(start.node());
    broadcast.started(
        new MemberStart(start.timeNanos(), start.node(), member, GROUP, start.durable()));
  }

  @Override
  public void stepped(RaftStep step) {
    if (all.isEmpty()) {
      return;
    }
    broadcast.stepped(
        new MemberStep(
            step.timeNanos(),
            step.node(),
            GROUP,
            step.raft(),
            step.input(),
            step.effects(),
            step.roleChange()));
    step.roleChange()
        .flatMap(
            changed ->
                roles.changed(
                    step.node(),
                    changed,
                    changed
                        .leader()
                        .flatMap(step.raft().configuration()::member)
                        .map(Member::name)
                        .orElse("")))
        .ifPresent(
            text -> log(new RunLogLine(step.timeNanos(), RunLogLine.Kind.RAFT, step.node(), text)));
  }

  @Override
  public void committed(CommittedChange change) {
    ofObjects.forEach(observer -> observer.changed(change));
    if (!all.isEmpty()) {
      KubeLogLines.of(change).forEach(this::log);
    }
  }

  @Override
  public void delivered(long timeNanos, String from, String to) {
    for (int i = 0; i < ofDeliveries.size(); i++) {
      ofDeliveries.get(i).delivered(timeNanos, from, to);
    }
  }

  @Override
  public void logged(long timeNanos, String text, boolean missed) {
    log(new RunLogLine(timeNanos, RunLogLine.Kind.FAULT, "", text));
  }

  @Override
  public void faultEnded(long timeNanos, String id, List<FaultEffect> effects) {
    broadcast.faultEnded(new FaultEnded(timeNanos, id, FaultEffect.describe(effects)));
  }

  @Override
  public void log(RunLogLine line) {
    all.forEach(observer -> observer.logged(line));
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    broadcast.faultBegan(fault);
  }

  @Override
  public void faultInjected(FaultInjected fault) {
    broadcast.faultInjected(fault);
  }

  @Override
  public void dockerEnded(DockerEnd end) {
    broadcast.dockerEnded(end);
  }

  void fileRead(String path, String text) {
    broadcast.fileRead(path, text);
  }
}
