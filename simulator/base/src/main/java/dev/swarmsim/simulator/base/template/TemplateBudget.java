package dev.swarmsim.simulator.base.template;

import dev.swarmsim.simulator.base.bounded.Cancellation;

/**
 * Bounds the work and output of a template over all its executions. Go has no such bounds, but here
 * a template runs on the world's thread and in a heap that other worlds may share.
 *
 * <p>Each execution adds an allowance, so that a usual format prints a list of any length.
 */
final class TemplateBudget {
  private static final long STEPS = 1_000_000;
  private static final long STEPS_PER_EXECUTION = 2_000;
  private static final long CHARACTERS = 16 << 20;
  private static final long CHARACTERS_PER_EXECUTION = 32 << 10;

  private long steps = STEPS;
  private long characters = CHARACTERS;

  /** Starts an execution. Unused allowances do not add up beyond the initial budget. */
  void refill() {
    Cancellation.check();
    steps = Math.min(STEPS, Math.max(0, steps) + STEPS_PER_EXECUTION);
    characters = Math.min(CHARACTERS, Math.max(0, characters) + CHARACTERS_PER_EXECUTION);
  }

  /** Counts a piece of text, an operand, a variable that is passed over, or a round of a loop. */
  void step() {
    if (--steps < 0) {
      throw TemplateException.of("1: exceeded swarmsim's limit of " + STEPS + " steps");
    }
  }

  /** Counts characters that are printed, or that a function reads or builds. */
  void spend(long count) {
    characters -= count;
    if (characters < 0) {
      throw TemplateException.of("1: exceeded swarmsim's limit of " + CHARACTERS + " characters");
    }
  }

  /** Counts a text and returns it. */
  String counted(String text) {
    spend(text.length());
    return text;
  }
}
