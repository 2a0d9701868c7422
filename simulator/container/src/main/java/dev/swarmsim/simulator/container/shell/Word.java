package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Optional;

/** A shell word before expansion. */
record Word(List<Part> parts) {
  Word {
    parts = List.copyOf(parts);
  }

  static Word literal(String text) {
    return new Word(List.of(new Literal(text)));
  }

  /** A part of a word. */
  sealed interface Part {}

  /** Literal text. An empty literal produces an empty word. */
  record Literal(String text) implements Part {}

  /**
   * A variable reference.
   *
   * @param fallback the default if the variable is unset or empty
   * @param quoted whether quotes prevent field splitting
   */
  record Variable(String name, Optional<Word> fallback, boolean quoted) implements Part {}

  /** Arithmetic expansion, {@code $((…))}. The expression may contain variables. */
  record Calculation(Word text) implements Part {}

  /** Command substitution, {@code $(…)}. */
  record Substitution(Script script, boolean quoted) implements Part {}
}
