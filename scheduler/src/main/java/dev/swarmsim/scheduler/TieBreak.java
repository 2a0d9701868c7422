package dev.swarmsim.scheduler;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Order of things that Docker takes from a hash table, and so in random order: equal nodes, the
 * services of a scheduling pass or a stack, and the slots of an update.
 *
 * @param seed selects the random orders
 * @param number 0 for the order of ids and names. Each odd number is the reverse of the one before
 *     it, so that in two runs each of two things is first once
 */
public record TieBreak(long seed, int number) {
  /** The order of ids and names. */
  public static final TieBreak BY_ID = new TieBreak(0, 0);

  /** Returns the order of ids or names. */
  public Comparator<String> order() {
    Comparator<String> forward =
        number < 2
            ? Comparator.naturalOrder()
            : Comparator.comparingLong(this::hash).thenComparing(Comparator.naturalOrder());
    return number % 2 == 0 ? forward : forward.reversed();
  }

  /** Returns items in this order; for {@link #BY_ID} in the order in which they are given. */
  public <T> List<T> sorted(List<T> items, Function<T, String> key) {
    return number == 0 ? items : items.stream().sorted(Comparator.comparing(key, order())).toList();
  }

  private long hash(String key) {
    long state = seed * 31 + number / 2;
    for (int i = 0; i < key.length(); i++) {
      state = (state + key.charAt(i)) * 0x9E3779B97F4A7C15L;
      state ^= state >>> 29;
    }
    return state * 0xBF58476D1CE4E5B9L;
  }
}
