package dev.swarmsim.simulator.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Container operations of an Engine. They also apply to task containers, whose agent then observes
 * the change.
 *
 * <p>A reference is a container's id, name or id prefix. Futures complete in virtual time, or fail
 * with an {@link EngineException}.
 */
public interface EngineContainers {
  /**
   * Finds a container.
   *
   * @throws EngineException 404 if it does not exist
   */
  Container find(String reference);

  /**
   * Returns the command lines of a container's processes, main process first; empty if it is not
   * running.
   *
   * @throws EngineException 404 if it does not exist
   */
  List<String> processes(String reference);

  /** Creates a container and returns its id. The image must be on this node. */
  CompletableFuture<String> create(ContainerPlan plan);

  /** Starts a container; the result is false if it was already running. */
  CompletableFuture<Boolean> start(String reference);

  /**
   * Stops a container, killing it after a grace period; the result is false if it was not running.
   *
   * @param graceNanos empty for the container's stop timeout, which defaults to 10 s
   */
  CompletableFuture<Boolean> stop(String reference, OptionalLong graceNanos);

  /** Stops and starts a container. */
  CompletableFuture<Void> restart(String reference, OptionalLong graceNanos);

  /**
   * Sends a signal to a container.
   *
   * @param signal {@code KILL}, {@code SIGTERM}, {@code 9}; empty for KILL
   */
  CompletableFuture<Void> kill(String reference, String signal);

  /** Pauses or unpauses a container. */
  CompletableFuture<Void> pause(String reference, boolean still);

  /** Renames a container. */
  CompletableFuture<Void> rename(String reference, String name);

  /**
   * Removes a container.
   *
   * @param force whether to remove it even if it is running
   * @param volumes whether to remove its anonymous volumes
   */
  CompletableFuture<Void> remove(String reference, boolean force, boolean volumes);

  /** Removes a link, given the name that it gives to its container, such as {@code /web/db}. */
  default CompletableFuture<Void> unlink(String name) {
    return CompletableFuture.failedFuture(EngineErrors.noSuchContainer(name));
  }

  /** Removes the stopped containers that match and returns their ids. */
  CompletableFuture<List<String>> prune(Predicate<Container> chosen);

  /**
   * Waits for a container to reach a condition ({@code docker wait}).
   *
   * @return its exit code
   */
  CompletableFuture<Integer> end(String reference, Until until);

  /** Conditions for {@link #end}. */
  enum Until {
    /** The container is not running, which may already be true. */
    NOT_RUNNING,
    /** The container exits, even if it has to start first. */
    NEXT_EXIT,
    /** The container is removed. */
    REMOVED
  }

  /**
   * Attaches to the main process, which need not have started yet, and returns its standard input.
   *
   * @param reader receives new output and the exit code
   * @throws EngineException 404 if the container does not exist
   */
  Typing attach(String reference, ExecReader reader);

  /** Publishes the {@code attach} event for a client that reads the output from the log. */
  default void reportAttach(String reference) {}

  /**
   * Returns the changes to a container's files, sorted by path.
   *
   * @throws EngineException 404 if it does not exist
   */
  List<ChangedFile> changedFiles(String reference);

  /** Returns the size of the files that a container has created or changed, without its mounts. */
  default long writtenBytes(String reference) {
    return 0;
  }

  /** Returns the memory that a container uses now. */
  default long memoryBytes(String reference) {
    return 0;
  }

  /** Changes the restart policy or the limits of a container. */
  CompletableFuture<Void> update(
      String reference, Optional<ContainerPlan.Restart> restart, Map<String, Object> host);

  /** Connects a container to a network. */
  CompletableFuture<Void> connect(String network, String reference, Map<String, Object> endpoint);

  /** Disconnects a container from a network. */
  CompletableFuture<Void> disconnect(String network, String reference, boolean force);

  /** Returns the warnings for a container that was just created. */
  default List<String> warnings(String reference) {
    return List.of();
  }
}
