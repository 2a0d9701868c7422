package dev.swarmsim.simulator.swarm.rehearsal;

import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.harm.HarmCause;

/** Classifies the messages of Swarm's scheduler and of dockerd. */
public final class SwarmMessages {
  private SwarmMessages() {}

  /** Classifies why a task has no node. */
  public static Harm.Reason ofScheduler(String message) {
    return Harm.Reason.of(
        message.contains("insufficient resources") ? HarmCause.NO_ROOM : HarmCause.NO_PLACE,
        message);
  }

  /** Classifies the error of a task that has failed or was rejected. */
  public static Harm.Reason ofTask(String error) {
    HarmCause cause = HarmCause.OTHER;
    if (error.contains("non-zero exit")) {
      cause = HarmCause.PROGRAM;
    } else if (error.contains("addresses")) {
      cause = HarmCause.NO_ADDRESS;
    } else if (error.contains("image")) {
      cause = HarmCause.IMAGE;
    }
    return Harm.Reason.of(cause, error).withGist(error.replaceFirst("(?<=\"): .*", ""));
  }
}
