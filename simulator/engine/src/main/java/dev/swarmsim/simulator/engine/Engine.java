package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The Docker Engine of one simulated node. Results depend on the node's role: a follower forwards
 * swarm operations to its leader, while a worker or a node outside a swarm rejects them.
 *
 * <p>Operations that may wait return a future that completes in virtual time on the simulation
 * thread, or fails with an {@link EngineException}. Never block on such a future or use its {@code
 * Async} methods.
 */
public interface Engine {
  /** Returns the node's host name. */
  String hostname();

  /** Returns how far the node's wall clock is ahead of virtual time, in nanoseconds. */
  default long clockOffsetNanos() {
    return 0;
  }

  /** Returns the data of {@code docker info} immediately, even without a leader. */
  EngineInfo info();

  /**
   * Sends a control request to the leader; this applies to reads too. An error in the {@link
   * ControlReply} is converted to an {@link EngineException}.
   */
  CompletableFuture<ControlReply> control(ControlRequest request);

  /**
   * Creates a swarm with this node as its only manager.
   *
   * @return this node's id
   */
  CompletableFuture<String> swarmInit(SwarmInit request);

  /**
   * Creates a swarm with {@code --data-path-addr}, which the default implementation ignores.
   *
   * @param dataPathAddress empty for the advertised address
   */
  default CompletableFuture<String> swarmInit(SwarmInit request, String dataPathAddress) {
    return swarmInit(request);
  }

  /**
   * Joins a swarm.
   *
   * @return the node's role
   */
  CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request);

  /**
   * Joins a swarm with {@code --advertise-addr}, which the default implementation ignores.
   *
   * @param advertiseAddress empty to let the managers detect the address
   */
  default CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request, String advertiseAddress) {
    return swarmJoin(request);
  }

  /**
   * Joins a swarm with {@code --data-path-addr}, which the default implementation ignores.
   *
   * @param dataPathAddress empty for the advertised address
   */
  default CompletableFuture<NodeSpec.Role> swarmJoin(
      SwarmJoin request, String advertiseAddress, String dataPathAddress) {
    return swarmJoin(request, advertiseAddress);
  }

  /**
   * Unlocks an autolocked manager after a restart.
   *
   * @param key the output of {@code docker swarm unlock-key} on another manager
   */
  CompletableFuture<Void> swarmUnlock(String key);

  /** Leaves the swarm. */
  CompletableFuture<Void> swarmLeave(boolean force);

  /** Returns all containers of this node, newest first, including stopped ones. */
  List<Container> containers();

  /**
   * Kills a running container.
   *
   * @param container its id, a prefix of it, or its name
   */
  CompletableFuture<Void> kill(String container);

  /** Returns the latest events since the daemon started, oldest first. */
  List<EngineEvent> events();

  /** Returns the number of events since the daemon started, including those no longer kept. */
  default long eventCount() {
    return events().size();
  }

  /**
   * Subscribes to events until the daemon stops.
   *
   * @return an action that unsubscribes
   */
  Runnable listen(Consumer<EngineEvent> listener);

  /** Returns the number of event subscribers. */
  int listeners();

  /** Returns the network operations. */
  EngineNetworks networks();

  /** Returns the container lifecycle operations. */
  EngineContainers lifecycle();

  /** Returns the exec operations. */
  EngineExecs execs();

  /** Returns the image operations. */
  EngineImages images();

  /** Returns the operations on the content of images and containers. */
  default EngineContent content() {
    throw new UnsupportedOperationException("this Engine has no image content");
  }

  /** Returns the operations on registries. */
  default EngineRegistries registries() {
    throw new UnsupportedOperationException("this Engine has no registries");
  }

  /**
   * Returns whether an image exists only if it was pushed. Otherwise it is derived from its name.
   */
  default boolean needsPush(String image) {
    return false;
  }

  /** Returns the platforms that an image is built for; empty if it runs on every node. */
  default List<CpuPlatform> platformsOf(String image) {
    return List.of();
  }

  /** Returns the platforms that a registry lists for an image. */
  default List<CpuPlatform> listedPlatformsOf(String image) {
    return List.of(CpuPlatform.AMD64);
  }

  /** Returns the image from which a container was created, whatever has its name now. */
  default Optional<Image> imageOf(Container container) {
    return Optional.empty();
  }

  /** Returns the volume operations. */
  EngineVolumes volumes();

  /**
   * Returns the log of a container, oldest line first; empty for an unknown container.
   *
   * @param containerId the full id
   */
  List<LogLine> logs(String containerId);

  /** Returns {@link #logs} with their line ends. */
  default List<LogEntry> logEntries(String containerId) {
    return logs(containerId).stream().map(line -> new LogEntry(line, true)).toList();
  }

  /** Returns why the real log of a container may have more. */
  default Optional<Gap> gapOfLog(String containerId) {
    return Optional.empty();
  }

  /** Returns the gap at which a container has exited. */
  default Optional<Gap> gapOfExit(String containerId) {
    return Optional.empty();
  }

  /** Like {@link #gapOfLog}, for a task on any node. */
  default Optional<Gap> gapOfTaskLog(Task task) {
    return Optional.empty();
  }

  /** Returns the log of a task on any node; empty if that node is unreachable. */
  List<LogLine> taskLogs(Task task);
}
