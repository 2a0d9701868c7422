package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.Reroll;
import java.util.Optional;

/**
 * Reruns the failing scenario with reseeded random streams. Must be thread-safe, and deterministic
 * for a given time and salt.
 */
@FunctionalInterface
public interface ReseededRun {
  /** Returns the failure of the reseeded run, if any. */
  Optional<Failure> run(Reroll reroll);
}
