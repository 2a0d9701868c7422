package dev.swarmsim.sweep;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The user's program, which a sweep starts many times, also concurrently. */
public interface Program {
  /**
   * The way to one cluster.
   *
   * @param dockerHost empty on Kubernetes
   * @param kubeconfig empty on Swarm
   * @param directory for temporary files; the same after a restart, and another for each run
   */
  record Address(Optional<String> dockerHost, Optional<Path> kubeconfig, Path directory) {}

  /** One start of the program. */
  interface Running {
    /** Returns the exit code; empty while it runs. */
    OptionalInt exitCode();

    /** Returns whether it has used a processor since the last call. */
    boolean wasBusy();

    /**
     * Ends it and all that it has started, and waits for that.
     *
     * @param disconnect closes its connections, for a program that would otherwise wait in them
     */
    void kill(Runnable disconnect);
  }

  /**
   * Starts it.
   *
   * @param output receives what it prints, on any thread
   * @throws SweepException if it cannot be started
   */
  Running start(Address cluster, Consumer<String> output);

  /** Returns its environment variables, whose passwords are kept out of its saved output. */
  default Map<String, String> variables() {
    return Map.of();
  }

  /** Returns notes for the report on how it was run. Called after the last run. */
  default List<String> notes() {
    return List.of();
  }

  /**
   * Prepares a run, before its cluster and its timeouts start.
   *
   * @param run the parent of the directory in the run's {@link Address}
   */
  default void beforeRun(Path run, BooleanSupplier interrupted) throws InterruptedException {}

  /** Cleans up when the run's processes have ended, or when {@link #beforeRun} has failed. */
  default void afterRun(Path run) throws IOException {}
}
