package dev.swarmsim.simulator.advice.rehearsal;

import dev.swarmsim.simulator.advice.Tone;

/**
 * Something that went wrong in one run, or deserves caution.
 *
 * @param key equal for the same finding in other runs, whose text may have other numbers
 * @param weight which of these to show: the largest, such as the longest gap
 */
public record Finding(String key, Tone tone, String text, long weight) {
  /** Returns a finding whose text is the same in every run that has it. */
  public static Finding of(Tone tone, String text) {
    return new Finding(text, tone, text, 0);
  }
}
