package dev.swarmsim.raftbench;

/**
 * The warm-up of a group.
 *
 * @param complete whether its rate had stopped rising, and its JIT compilers were nearly idle
 */
record WarmUp(long seconds, boolean complete) {
  private static final String LOAD = "in-flight 256";
  private static final int STEP_SECONDS = 2;

  /** A step rises if it beats the best earlier one by this factor. */
  private static final double RISE = 1.03;

  private static final int LEVEL_STEPS = 2;

  /** The rate can also be level while hot methods wait for the compiler. */
  private static final int IDLE_COMPILER_MILLIS_PER_STEP = 200;

  /** Loads a group until it is warm, within these bounds. */
  static WarmUp run(GroupTrial group, long minSeconds, long maxSeconds) throws Exception {
    double best = 0;
    int levelSteps = 0;
    for (long seconds = STEP_SECONDS; ; seconds += STEP_SECONDS) {
      long compiledBefore = group.compilerMillis();
      double rate = group.measure(LOAD, 1000L * STEP_SECONDS).load().perSecond();
      levelSteps = rate > RISE * best ? 0 : levelSteps + 1;
      best = Math.max(best, rate);
      boolean warm =
          levelSteps >= LEVEL_STEPS
              && group.compilerMillis() - compiledBefore <= IDLE_COMPILER_MILLIS_PER_STEP;
      if (seconds >= (warm ? minSeconds : maxSeconds)) {
        return new WarmUp(seconds, warm);
      }
    }
  }
}
