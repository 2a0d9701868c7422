package dev.swarmsim.server.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Looks of one kind at one node with no deed between them. A script that asks the same again and
 * again samples something that moves; which moments it hits is chance. So a series is compared as a
 * whole: each row that the recording shows must have been there in the simulation's series.
 */
final class ObservationSeries {
  /** From how many looks on they are a series. */
  static final int LEAST_LOOKS = 5;

  private final Map<List<String>, List<Integer>> places = new HashMap<>();
  private final Map<List<String>, Set<String>> rows = new HashMap<>();

  /** What the simulation showed at some moment. */
  void simulated(String node, List<String> words, String shown) {
    rows.computeIfAbsent(key(node, words), ignored -> new TreeSet<>()).addAll(rowsOf(shown));
  }

  /** A look that was recorded, and its place among the outcomes. */
  void recorded(String node, List<String> words, int place) {
    places.computeIfAbsent(key(node, words), ignored -> new ArrayList<>()).add(place);
  }

  /** A deed ends all series: what was not met as a single look may have been met as one of many. */
  void end(List<Replay.Outcome> outcomes) {
    places.forEach(
        (look, found) -> {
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
