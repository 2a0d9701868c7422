package dev.swarmsim.simulator.kubernetes;

import java.util.List;
import java.util.Optional;

/** State machine that applies Kubernetes' rules to faults and changes. Times must not decrease. */
final class KubernetesModel {
  private final ModelTimers timers = new ModelTimers();
  private final ComparisonLog log = new ComparisonLog(timers);
  private final ControlPlaneRules controlPlane = new ControlPlaneRules(timers, log);
  private final NodeRules nodes = new NodeRules(timers, log, controlPlane);
  private final RolloutRules rollouts = new RolloutRules(timers, log);
  private final PodRules pods = new PodRules(timers, log, rollouts::resume);

  void apply(long timeNanos, ClusterEvent event) {
    timers.advanceTo(timeNanos);
    switch (event) {
      case ClusterEvent.MachinesChanged(var machines) -> {
        Optional<List<String>> lost = controlPlane.onlyLostWorkers(machines);
        controlPlane.machinesChanged(machines);
        lost.ifPresentOrElse(nodes::workersLost, nodes::connectivityChanged);
      }
      case ClusterEvent.ManagersChanged(var voters, var leader) -> {
        controlPlane.managersChanged(voters, leader);
        nodes.connectivityChanged();
      }
      case ClusterEvent.NodeAdded(var node, var zone) -> nodes.add(node, zone);
      case ClusterEvent.NodeRemoved(var node) -> nodes.remove(node);
      case ClusterEvent.NodeDrained(var node) -> nodes.drain(node);
      case ClusterEvent.ContainerKilled(var service, var replica) -> pods.killed(service, replica);
      case ClusterEvent.ContainerExited(var service, var replica, var ranNanos) ->
          pods.exited(service, replica, ranNanos);
      case ClusterEvent.ImagePulled(var service, var image, var succeeded) ->
          pods.pulled(service, image, succeeded);
      case ClusterEvent.OutOfResources(var service) -> pods.outOfResources(service);
      case ClusterEvent.ResourcesFound(var service) -> pods.scheduled(service);
      case ClusterEvent.RolloutStarted(var service, var replicas) -> {
        pods.delete(service);
        rollouts.start(service, replicas);
      }
      case ClusterEvent.RolloutFailed(var service) -> rollouts.fail(service);
      case ClusterEvent.RolloutCompleted(var service) -> rollouts.end(service);
      case ClusterEvent.ServiceRemoved(var service) -> {
        pods.delete(service);
        rollouts.end(service);
      }
    }
  }

  /** Returns whether a majority of the managers is running and connected. */
  boolean hasQuorum() {
    return controlPlane.hasQuorum();
  }

  /** Adds a row about a fault or a user's change. */
  void logCause(long timeNanos, String text) {
    timers.advanceTo(timeNanos);
    log.row(ComparisonRow.Side.BOTH, text);
  }

  /** Adds a row about what Swarm did. */
  void logSwarm(long timeNanos, String text) {
    timers.advanceTo(timeNanos);
    log.row(ComparisonRow.Side.SWARM, text);
  }

  /**
   * Advances to {@code untilNanos} and returns the result for a run with the given start and end.
   */
  KubernetesComparison comparison(long beganNanos, long endNanos, long untilNanos) {
    timers.advanceTo(untilNanos);
    return log.comparison(beganNanos, endNanos);
  }
}
