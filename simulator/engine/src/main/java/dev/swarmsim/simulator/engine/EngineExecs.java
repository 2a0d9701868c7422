package dev.swarmsim.simulator.engine;

import java.util.concurrent.CompletableFuture;

/**
 * Exec operations of an Engine. An exec is created first and then started once. Futures fail with
 * an {@link EngineException}.
 */
public interface EngineExecs {
  /** Creates an exec in a running container and returns its id. */
  CompletableFuture<String> create(String container, ExecPlan plan);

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
