package dev.swarmsim.simulator.engine;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Exec operations of an Engine. An exec is created first and then started once. Futures fail with
 * an {@link EngineException}.
 */
public interface EngineExecs {
  /** Creates an exec in a running container and returns its id. */
  CompletableFuture<String> create(String container, ExecPlan plan);

  /** Creates an exec with further options, and returns its id. */
  default CompletableFuture<String> create(String container, ExecPlan plan, ExecOptions options) {
    return options.equals(ExecOptions.NONE)
        ? create(container, plan)
        : CompletableFuture.failedFuture(
            ContainerErrors.unsimulated("apply these options of an exec", "leave them out"));
  }

  /** Returns the options that an exec was created with. */
  default ExecOptions options(String id) {
    return ExecOptions.NONE;
  }

  /** Returns the ids of a container's execs that have not exited. */
  default List<String> unfinished(String containerId) {
    return List.of();
  }

  /**
   * Finds an exec.
   *
   * @throws EngineException 404 if it does not exist
   */
  Exec find(String id);

  /**
   * Starts an exec. A command that cannot start prints the reason and exits immediately with 126.
   *
   * @param reader receives the output
   */
  CompletableFuture<Void> start(String id, ExecReader reader);

  /** Writes to the standard input or the TTY of an exec. */
  void type(String id, String text);

  /** Closes the standard input of an exec. */
  void endInput(String id);
}
