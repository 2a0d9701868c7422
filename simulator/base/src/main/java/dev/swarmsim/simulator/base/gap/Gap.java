package dev.swarmsim.simulator.base.gap;

import java.util.Optional;

/**
 * Something that a command needs, that a real system may have, and that swarmsim does not simulate.
 * The code that hits the gap reports this value, so that no caller has to recognize an error text.
 *
 * @param sentence what is missing and what to do instead, as one line without a final period
 */
public record Gap(String sentence, Effect effect) {
  /** What a gap means for the result of a command, from the mildest to the gravest. */
  public enum Effect {
    /** The result is correct for the user's own objects, but a real server may add more. */
    MAY_OMIT,
    /**
     * Like {@link #MAY_OMIT}, but the real result is known to have more, so the terminal prints a
     * note.
     */
    OMITS,
    /** The result lacks the work of a program that has not run, which may be anything. */
    SKIPS,
    /** The command has ended at the gap. */
    STOPS
  }

  /** Creates a gap at which a command ends. */
  public Gap(String sentence) {
    this(sentence, Effect.STOPS);
  }

  public Gap with(Effect other) {
    return new Gap(sentence, other);
  }

  public boolean stops() {
    return effect == Effect.STOPS;
  }

  public boolean isAtLeast(Effect other) {
    return effect.compareTo(other) >= 0;
  }

  /** Returns the graver of this gap and one that was found before it; of equals, the earlier. */
  public Optional<Gap> after(Optional<Gap> earlier) {
    return earlier.filter(gap -> gap.isAtLeast(effect)).or(() -> Optional.of(this));
  }
}
