package dev.swarmsim.simulator.scenario;

import java.util.List;

/**
 * What a scenario with {@code replay: true} knows of its outage, besides its {@link SeenEffect}s.
 *
 * @param doubts open questions, each of which leaves a run undecided
 */
public record ReplayPlan(List<SeenEvent> events, List<String> doubts) {
  public ReplayPlan {
    events = List.copyOf(events);
    doubts = List.copyOf(doubts);
  }

  /** Returns whether a step of a replay is a change to try, and no part of the outage. */
  public static boolean isRemedy(Step step) {
    return step.id().filter(id -> id.startsWith("remedy")).isPresent();
  }
}
