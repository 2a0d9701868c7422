package dev.swarmsim.simulator.swarm.rehearsal;

import dev.swarmsim.simulator.harm.Cause;
import dev.swarmsim.simulator.harm.Harm;

/** Classifies the messages of Swarm's scheduler and of dockerd. */
public final class SwarmMessages {
  private SwarmMessages() {}

  /** Classifies why a task has no node. */
  public static Harm.Reason ofScheduler(String message) {
    return Harm.Reason.of(
        message.contains("insufficient resources") ? Cause.NO_ROOM : Cause.NO_PLACE, message);
  }

  /** Classifies the error of a task that has failed or was rejected. */
  public static Harm.Reason ofTask(String error) {
    Cause cause = Cause.OTHER;
    if (error.contains("non-zero exit")) {
      cause = Cause.PROGRAM;
    } else if (error.contains("addresses")) {
      cause = Cause.NO_ADDRESS;
    } else if (error.contains("image")) {
      cause = Cause.IMAGE;
    }
    return Harm.Reason.of(cause, error).withGist(error.replaceFirst("(?<=\"): .*", ""));
  }
}
