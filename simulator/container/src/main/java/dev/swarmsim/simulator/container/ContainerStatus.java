package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.engine.Container;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The current state of one container, shared by the parts of its {@link ContainerLifecycle}. */
final class ContainerStatus {
  private Optional<Container> container = Optional.empty();
  private boolean starting;
  private Runnable changed = () -> {};

  /** Returns the container; empty until it is created. */
  Optional<Container> container() {
    return container;
  }

  /** Returns the container, which must have been created. */
  Container get() {
    return container.orElseThrow();
  }

  void created(Container now) {
    container = Optional.of(now);
  }

  boolean runs() {
    return container.filter(known -> known.state().alive()).isPresent();
  }

  boolean isActive() {
    return starting || runs();
  }

  void edit(UnaryOperator<Container> change) {
    container = container.map(change);
    changed.run();
  }

  void setStarting(boolean now) {
    starting = now;
    changed.run();
  }

  void onChange(Runnable callback) {
    changed = callback;
  }
}
