package dev.swarmsim.simulator.run.explain;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import java.util.Collection;
import java.util.stream.Collectors;

/** Formats quantities in explanations. */
public final class Quantities {
  private static final int MAX_NAMES = 4;

  private Quantities() {}

  /** Returns "a single replica" or "3 replicas". */
  public static String count(long number, String noun) {
    return number == 1 ? "a single " + noun : number + " " + noun + "s";
  }

  /** Formats a measured duration in whole milliseconds. */
  public static String duration(long nanos) {
    return Durations.format(nanos / 1_000_000 * 1_000_000);
  }

  /** Lists names in natural order; a long list ends with "and 7 more". */
  public static String names(Collection<String> names) {
    String first =
        names.stream()
            .sorted(NaturalOrder.INSTANCE)
            .limit(MAX_NAMES)
            .collect(Collectors.joining(", "));
    return names.size() > MAX_NAMES
        ? first + " and " + (names.size() - MAX_NAMES) + " more"
        : first;
  }
}
