package dev.swarmsim.simulator.scenario.targets;

import dev.swarmsim.simulator.scenario.Target;

/** Thrown if a target currently matches no node; the message gives the reason. No stack trace. */
public final class UnresolvedTargetException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UnresolvedTargetException(Target target, String reason) {
    super("\"%s\" currently matches no node: %s".formatted(target, reason), null, true, false);
  }
}
