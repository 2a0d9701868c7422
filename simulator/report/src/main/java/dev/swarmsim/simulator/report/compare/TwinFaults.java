package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.simulator.kube.node.PodNetwork;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultInjected;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.targets.UnresolvedTargetException;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Repeats a swarm's faults on its twin, and records those that have hit only one of the two. */
final class TwinFaults implements Observer {
  private static final int MAX_MISSED = 100;

  /**
   * A fault that has not hit both sides alike.
   *
   * @param timeNanos its virtual time
   */
  record Missed(long timeNanos, String text) {}

  private final WorldStage stage;
  private final TwinTargets targets;
  private final List<Missed> missed = new ArrayList<>();

  /** The ports that services have ever published; looked up only. */
  private final Set<Integer> published = new HashSet<>();

  /** The first firewall on each other port, as long as no service has published it. */
  private final Map<Integer, Missed> unknownPorts = new LinkedHashMap<>();

  private List<Injection.Miss> misses = List.of();
  private boolean any;

  /** Creates the faults of a twin, which must then be watched by them. */
  TwinFaults(WorldStage stage, TwinTargets targets) {
    this.stage = stage;
    this.targets = targets;
  }

  @Override
  public void faultInjected(FaultInjected fault) {
    misses = fault.misses();
  }

  /** Records a published port, which has the same number on the twin. */
  void publish(int port) {
    published.add(port);
    unknownPorts.remove(port);
  }

  /** Returns whether the swarm has had a fault. */
  boolean any() {
    return any;
  }

  /** Returns the first faults that have missed a side. */
  List<Missed> missed() {
    return Stream.concat(missed.stream(), unknownPorts.values().stream())
        .limit(MAX_MISSED)
        .toList();
  }

  void repeat(SwarmInput.Injected input) {
    FaultInjected fault = input.fault();
    if (fault.written() instanceof SiteFault.Backup) {
      // It changes nothing in the swarm.
      return;
    }
    any = true;
    if (FaultCatalogue.has(fault.written(), FaultKind.Trait.NEEDS_DATAGRAMS)) {
      miss(fault, "Kubernetes", "etcd uses streams");
      return;
    }
    Action action;
    try {
      action = retargeted(fault);
    } catch (UnresolvedTargetException unresolved) {
      miss(fault, "Kubernetes", unresolved.getMessage());
      return;
    }
    if (!(action instanceof SiteFault.Firewall firewall)) {
      inject(fault, action);
      return;
    }
    for (int port : ports(firewall.port(), input)) {
      inject(fault, new SiteFault.Firewall(firewall.target(), port, firewall.from()));
    }
  }

  private Action retargeted(FaultInjected fault) {
    Iterator<Target> hit = ActionTargets.of(fault.began().action()).iterator();
    return switch (fault.written()) {
      case ContainerFault.Die(var tasks, int code) -> new ContainerFault.Die(pods(tasks), code);
      case ContainerFault.Hang(var tasks) -> new ContainerFault.Hang(pods(tasks));
      case ContainerFault.Unhealthy(var tasks) -> new ContainerFault.Unhealthy(pods(tasks));
      default ->
          ActionTargets.mapped(
              fault.written(), target -> targets.resolve(target, hit.next().names()));
    };
  }

  private static List<String> pods(List<String> tasks) {
    return tasks.stream().map(TwinTargets::pod).toList();
  }

  /** Returns the ports of Kubernetes that carry what a port of the swarm carries. */
  private List<Integer> ports(int port, SwarmInput.Injected input) {
    if (port == Machine.SWARM_PORT) {
      return List.of(MessagePort.ETCD, MessagePort.API_SERVER);
    } else if (port == input.dataPathPort()) {
      return List.of(PodNetwork.VXLAN_PORT);
    } else if (!published.contains(port)) {
      unknownPorts.putIfAbsent(
          port, describe(input.fault(), "Kubernetes", "port " + port + " has no counterpart"));
    }
    return List.of(port);
  }

  private void inject(FaultInjected fault, Action action) {
    FaultBegan began = fault.began();
    misses = List.of();
    Optional<String> problem =
        stage.act(new Step(Optional.of(began.id()), stage.nowNanos(), action, began.forNanos(), 0));
    if (problem.isPresent()) {
      miss(fault, "Kubernetes", problem.get());
    } else if (misses.size() > fault.misses().size()) {
      miss(fault, "Kubernetes", reasons(misses));
    } else if (misses.size() < fault.misses().size()) {
      miss(fault, "Swarm", reasons(fault.misses()));
    } else if (ActionTargets.of(action).equals(sameMachines(began))
        && !ActionTargets.of(action).isEmpty()
        && !missedTargets(misses).equals(missedTargets(fault.misses()))) {
      miss(fault, "other machines on Kubernetes than on Swarm", reasons(misses));
    }
  }

  private static List<Target> sameMachines(FaultBegan began) {
    return ActionTargets.of(ActionTargets.named(began.action(), ServiceManifest::nodeName));
  }

  private static List<String> missedTargets(List<Injection.Miss> misses) {
    return misses.stream().map(miss -> ServiceManifest.nodeName(miss.target())).toList();
  }

  private static String reasons(List<Injection.Miss> misses) {
    return misses.stream().limit(3).map(Injection.Miss::reason).collect(Collectors.joining("; "));
  }

  private void miss(FaultInjected fault, String side, String reason) {
    if (missed.size() < MAX_MISSED) {
      missed.add(describe(fault, side, reason));
    }
  }

  private static Missed describe(FaultInjected fault, String side, String reason) {
    return new Missed(
        fault.began().timeNanos(), "\"%s\" misses %s: %s".formatted(fault.written(), side, reason));
  }
}
