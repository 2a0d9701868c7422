package dev.swarmsim.simulator.advice.assumption;

import dev.swarmsim.simulator.advice.Advice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The way from an undecided answer to a decided one.
 *
 * @param lines by doubt, the line that settles it
 * @param likely the outcome if they hold, in sentences
 */
public record Settlement(Map<String, Assumption> lines, Optional<String> likely) {
  /** Begins an outcome that rests on a guess. */
  static final String IF_TRUE = "If these lines are true: ";

  /** A line can uncover another doubt: the pod that an operator replaces may need a new node. */
  private static final int MAX_ROUNDS = 3;

  /**
   * Finds the lines for an answer, and asks its question again with them.
   *
   * @param repeats whether to ask again with some lines
   */
  public static Settlement of(
      Advice advice,
      UserAssumptions assumptions,
      Predicate<Collection<Assumption>> repeats,
      Function<UserAssumptions, Advice> question) {
    Map<String, Assumption> lines = assumptions.settling(advice.undecided());
    Optional<String> likely = assumptions.likelyHarm(advice.undecided());
    for (int round = 0;
        round < MAX_ROUNDS && likely.isEmpty() && !lines.isEmpty() && repeats.test(lines.values());
        round++) {
      UserAssumptions more = assumptions.plus(lines.values());
      Advice next = question.apply(more);
      lines.putAll(more.settling(next.undecided()));
      // Nothing says that a line about data or routes is more likely true than false.
      boolean isGuess = lines.values().stream().anyMatch(line -> line.form().isGeneral());
      String verdict = (isGuess ? IF_TRUE : "") + next.verdict();
      likely =
          next.undecided().isEmpty() ? Optional.of(verdict) : more.likelyHarm(next.undecided());
    }
    return new Settlement(lines, likely);
  }

  /** Returns the fewest lines that say the same, each with its doubts. */
  Map<Assumption, List<String>> joined() {
    var groups = new LinkedHashMap<Object, List<String>>();
    lines.forEach((doubt, line) ->
        groups
            .computeIfAbsent(line.form().takesNames() ? line.form() : line, _ -> new ArrayList<>())
            .add(doubt));
    var joined = new LinkedHashMap<Assumption, List<String>>();
    groups.forEach((key, doubts) ->
        joined.put(
            key instanceof AssumptionForm form
                ? form.of(
                    doubts.stream()
                        .map(doubt -> lines.get(doubt).arguments().getFirst())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", ")))
                : (Assumption) key,
            doubts));
    return joined;
  }
}
