package dev.swarmsim.server.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Observations of one kind at one node, with no change between them. A script that polls samples a
 * moving state at arbitrary times. A series is therefore compared as a whole: each recorded row
 * must occur in the simulation's series.
 */
final class ObservationSeries {
  /** The smallest number of observations that form a series. */
  static final int LEAST_LOOKS = 5;

  private final Map<List<String>, List<Integer>> places = new HashMap<>();
  private final Map<List<String>, Set<String>> rows = new HashMap<>();

  /** The simulation's output at one time. */
  void simulated(String node, List<String> words, String shown) {
    rows.computeIfAbsent(key(node, words), _ -> new TreeSet<>()).addAll(rowsOf(shown));
  }

  /** A recorded observation, and its index among the outcomes. */
  void recorded(String node, List<String> words, int place) {
    places.computeIfAbsent(key(node, words), _ -> new ArrayList<>()).add(place);
  }

  /** A change ends all series. Observations without a single match may still match as a series. */
  void end(List<Replay.Outcome> outcomes) {
    places.forEach((look, found) -> {
      if (found.size() >= LEAST_LOOKS) {
        for (int place : found) {
          Replay.Outcome outcome = outcomes.get(place);
          if (outcome.likeness() == Replay.Likeness.DIFFERENT
              && rows.getOrDefault(look, Set.of()).containsAll(rowsOf(outcome.recorded()))) {
            outcomes.set(place, outcome.with(Replay.Likeness.SAME_IN_SERIES));
          }
        }
      }
    });
    places.clear();
    rows.clear();
  }

  private static List<String> key(String node, List<String> words) {
    var key = new ArrayList<>(words);
    key.add(node);
    return List.copyOf(key);
  }

  private static Set<String> rowsOf(String shown) {
    return new TreeSet<>(OutputNormalizer.unordered(shown, false).lines().toList());
  }
}
