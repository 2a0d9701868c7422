package dev.swarmsim.cli.input;

import dev.swarmsim.simulator.base.text.Suggestions;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Suggests names for one that is mistyped or incomplete. */
final class SimilarNames {
  private static final int MAX_NAMES = 3;
  private static final int MIN_PART_LENGTH = 3;

  private SimilarNames() {}

  /** Returns a line break and a hint with the nearest name, or else with names that contain it. */
  static Optional<String> hint(String name, List<String> known) {
    String part = name.toLowerCase(Locale.ROOT);
    List<String> meant =
        Suggestions.nearest(name, known)
            .map(List::of)
            .orElseGet(() ->
                known.stream()
                    .filter(other -> part.length() >= MIN_PART_LENGTH && other.contains(part))
                    .distinct()
                    .sorted(Comparator.comparingInt(String::length))
                    .limit(MAX_NAMES)
                    .toList());
    return meant.isEmpty()
        ? Optional.empty()
        : Optional.of("\n  did you mean: " + String.join(", ", meant));
  }
}
