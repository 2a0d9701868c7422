package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.engine.Container;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The current state of one container, shared by the parts of its {@link ContainerLifecycle}. */
final class ContainerStatus {
  private final ChangeCounter changes;
  private Optional<Container> container = Optional.empty();
  private boolean starting;
  private Runnable changed = () -> {};

  ContainerStatus(ChangeCounter changes) {
    this.changes = changes;
  }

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
    changes.report(WorldPart.CONTAINERS);
  }

  boolean runs() {
    return container.filter(known -> known.state().alive()).isPresent();
  }

  boolean isActive() {
    return starting || runs();
  }

  void edit(UnaryOperator<Container> change) {
    container = container.map(change);
    changes.report(WorldPart.CONTAINERS);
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
