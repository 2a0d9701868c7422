package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Violation;
import dev.swarmsim.simulator.cluster.stage.Violations;
import java.util.function.Consumer;

/** Handler for the invariant violations of a stage: throws them, unless a listener is set. */
public final class BreachDesk {
  private final Violations violations;

  BreachDesk(Violations violations) {
    this.violations = violations;
  }

  /** Sends future violations to a listener, so that the simulation continues. */
  public void listen(Consumer<Violation> other) {
    violations.listen(failure ->
        other.accept(new Violation(failure.check(), failure.timeNanos(), failure.text())));
  }

  /** Restores the default: a violation throws a {@link BrokenInvariantException}. */
  public void throwing() {
    violations.throwing();
  }
}
