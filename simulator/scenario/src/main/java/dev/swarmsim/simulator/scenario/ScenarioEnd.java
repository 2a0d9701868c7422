package dev.swarmsim.simulator.scenario;

/**
 * Whether a run may continue after {@link ScenarioSpec#endsNanos}, until the cluster has reacted.
 */
public enum ScenarioEnd {
  /** The run may continue if the scenario's end equals the default end. */
  BY_TIME,
  FIXED,
  OPEN;

  /** Returns whether a scenario states its end. */
  public static boolean isFixed(ScenarioSpec scenario) {
    return scenario.end() == BY_TIME
        ? scenario.endsNanos() != scenario.standardEndNanos()
        : scenario.end() == FIXED;
  }

  /** Returns a builder whose scenario keeps its kind of end, although its steps change. */
  public static ScenarioSpec.Builder keeping(ScenarioSpec scenario) {
    return scenario.but().end(isFixed(scenario) ? FIXED : OPEN);
  }

  /**
   * Returns a scenario whose file repeats one of its runs. A file can express an open end only by
   * omitting the default end, so any other open end becomes the time at which that run ended.
   */
  public static ScenarioSpec forFile(ScenarioSpec scenario, long endedNanos) {
    if (scenario.end() != OPEN) {
      return scenario;
    }
    boolean standard = scenario.endsNanos() == scenario.standardEndNanos();
    return scenario
        .but()
        .endsNanos(standard ? scenario.endsNanos() : Math.max(scenario.endsNanos(), endedNanos))
        .end(BY_TIME)
        .build();
  }
}
