package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Checks;

/**
 * A custom check in {@link RunOptions#observers}. It is stored there because a new record component
 * would break callers. It receives its events from {@link Checks}, not as an observer.
 */
record AddedCheck(Checks.Kind kind) implements Observer {}
