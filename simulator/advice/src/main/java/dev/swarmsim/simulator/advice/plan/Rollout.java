package dev.swarmsim.simulator.advice.plan;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.Comparator;
import java.util.List;

/**
 * What a cluster does with a workload's tasks or pods after a command.
 *
 * @param impact the tasks that stop and start
 * @param desired how many tasks should run in the end
 * @param pending how many stay pending
 * @param ending how it ends
 * @param reason why it does not converge; without a text if it does
 */
public record Rollout(
    ServiceImpact impact, int desired, int pending, Ending ending, Harm.Reason reason) {
  /** Orders the rollouts of one service from the least harmful to the most. */
  public static final Comparator<Rollout> BY_HARM =
      Comparator.comparing(Rollout::ending).thenComparing(Rollout::impact, ServiceImpact.BY_HARM);

  /** How a rollout ends, from best to worst. */
  public enum Ending {
    CONVERGED,
    ROLLED_BACK,
    PAUSED,
    UNFINISHED,
    PENDING,
    FAILING
  }

  /** Returns what must be equal in two runs for their rollouts to be reported as one. */
  List<Object> outcome() {
    // When tasks fail, each run has other numbers; the worst run stands for them.
    return List.of(
        ending,
        impact.hasGap(),
        ending == Ending.CONVERGED && impact.failed() == 0 ? counts() : List.of());
  }

  /** Returns the numbers of tasks that stop, start and stay pending. */
  List<Integer> counts() {
    return List.of(impact.stopped().size(), impact.started().size(), pending);
  }

  /** Returns how many running tasks are replaced by new ones. */
  public int replaced() {
    return Math.min(impact.stopped().size(), impact.started().size());
  }

  boolean isInterrupted() {
    return impact.hasGap() && desired > 0;
  }

  JsonObject json() {
    var json = new JsonObject();
    impact.json().forEach(json::put);
    return json.put("desired", desired)
        .put("pending", pending)
        .put("ending", Prose.word(ending))
        .put("reason", reason.text());
  }
}
