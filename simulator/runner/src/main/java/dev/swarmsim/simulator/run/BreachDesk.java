package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Handler for the invariant violations of a stage: throws them, unless a listener is set. */
public final class BreachDesk {
  private final List<Violation> pending = new ArrayList<>();
  private Optional<Consumer<Violation>> listener = Optional.empty();

  BreachDesk() {}

  void add(Violation violation) {
    pending.add(violation);
  }

  /**
   * Reports the violations of the last event.
   *
   * @throws BrokenInvariantException if there is a violation and no listener
   */
  void report() {
    if (pending.isEmpty()) {
      return;
    }
    if (listener.isEmpty()) {
      throw new BrokenInvariantException(pending.getFirst());
    }
    List<Violation> batch = List.copyOf(pending);
    pending.clear();
    batch.forEach(listener.get());
  }

  /** Sends future violations to a listener, so that the simulation continues. */
  public void listen(Consumer<Violation> other) {
    listener = Optional.of(other);
  }

  /** Restores the default: a violation throws a {@link BrokenInvariantException}. */
  public void throwing() {
    listener = Optional.empty();
  }
}
