package dev.swarmsim.simulator.run.stage;

import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Handles the violations of a stage's checks: throws them, unless a listener is set. */
public final class Violations {
  private final List<CheckFailure> pending = new ArrayList<>();
  private Optional<Consumer<CheckFailure>> listener = Optional.empty();

  public void add(CheckFailure violation) {
    pending.add(violation);
  }

  /**
   * Reports the violations of the last event.
   *
   * @throws BrokenInvariantException if there is a violation and no listener
   */
  public void report() {
    if (pending.isEmpty()) {
      return;
    }
    if (listener.isEmpty()) {
      throw new BrokenInvariantException(pending.getFirst());
    }
    List<CheckFailure> batch = List.copyOf(pending);
    pending.clear();
    batch.forEach(listener.get());
  }

  /** Sends future violations to a listener, so that the simulation continues. */
  public void listen(Consumer<CheckFailure> other) {
    listener = Optional.of(other);
  }

  /** Restores the default: a violation throws a {@link BrokenInvariantException}. */
  public void throwing() {
    listener = Optional.empty();
  }
}
