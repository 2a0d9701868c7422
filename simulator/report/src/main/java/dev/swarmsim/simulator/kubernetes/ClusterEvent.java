package dev.swarmsim.simulator.kubernetes;

import dev.swarmsim.simulator.run.WorldChange;
import java.util.List;
import java.util.OptionalLong;

/** Input of the {@link KubernetesModel}: a fault or change that would hit either orchestrator. */
sealed interface ClusterEvent {
  /** Machines or links changed. */
  record MachinesChanged(WorldChange machines) implements ClusterEvent {}

  /** The voters or their leader changed. Both are host names. */
  record ManagersChanged(List<String> voters, String leader) implements ClusterEvent {}

  /** A machine became a node, or moved to another zone. */
  record NodeAdded(String node, String zone) implements ClusterEvent {}

  /** A machine is no longer a node. */
  record NodeRemoved(String node) implements ClusterEvent {}

  /** A node with tasks was drained. */
  record NodeDrained(String node) implements ClusterEvent {}

  /** A fault ended the container of a replica, such as {@code web.1}. */
  record ContainerKilled(String service, String replica) implements ClusterEvent {}

  /** The container of a replica exited by itself after running for some time. */
  record ContainerExited(String service, String replica, long ranNanos) implements ClusterEvent {}

  /** An attempt to get the image of a service ended. */
  record ImagePulled(String service, String image, boolean succeeded) implements ClusterEvent {}

  /** No node has enough resources for a replica. */
  record OutOfResources(String service) implements ClusterEvent {}

  /** No replica waits for resources any longer. */
  record ResourcesFound(String service) implements ClusterEvent {}

  /** A user changed the task template. The number of replicas is empty for a global service. */
  record RolloutStarted(String service, OptionalLong replicas) implements ClusterEvent {}

  /** A replica with the new template failed. */
  record RolloutFailed(String service) implements ClusterEvent {}

  /** All replicas run the new template. */
  record RolloutCompleted(String service) implements ClusterEvent {}

  /** A service was removed or scaled to zero. */
  record ServiceRemoved(String service) implements ClusterEvent {}
}
