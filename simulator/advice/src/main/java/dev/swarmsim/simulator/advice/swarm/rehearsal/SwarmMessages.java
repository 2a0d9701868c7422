package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.agent.TaskError;
import dev.swarmsim.scheduler.placement.NodeVerdict;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import java.util.List;

/** Words the decisions of Swarm's scheduler and the errors of tasks for the advice. */
public final class SwarmMessages {
  private SwarmMessages() {}

  /**
   * Words why a task has no node.
   *
   * @param filters the first filter that each node has failed
   */
  public static Harm.Reason ofScheduler(List<String> filters, String message) {
    return Harm.Reason.of(
        filters.contains(NodeVerdict.RESOURCES) ? HarmCause.NO_ROOM : HarmCause.NO_PLACE, message);
  }

  /** Words the error of a task that has failed or was rejected. */
  public static Harm.Reason ofTask(String error) {
    HarmCause cause =
        switch (TaskError.of(error)) {
          case UNHEALTHY, EXITED -> HarmCause.PROGRAM;
          case NO_ADDRESS -> HarmCause.NO_ADDRESS;
          case NO_IMAGE -> HarmCause.IMAGE;
          case NOT_STARTED, OTHER -> HarmCause.OTHER;
        };
    return Harm.Reason.of(cause, error).withGist(error.replaceFirst("(?<=\"): .*", ""));
  }
}
