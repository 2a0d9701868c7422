package dev.swarmsim.server.saved;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Chooses as many values as a test allows, with few runs of that test if it allows most. */
final class Bisection {
  private Bisection() {}

  /** Adds each value to {@code chosen} with which {@code works}, which reads that list, is true. */
  static void choose(List<String> values, List<String> chosen, BooleanSupplier works) {
    chosen.addAll(values);
    if (values.isEmpty() || works.getAsBoolean()) {
      return;
    }
    chosen.removeAll(values);
    if (values.size() > 1) {
      choose(values.subList(0, values.size() / 2), chosen, works);
      choose(values.subList(values.size() / 2, values.size()), chosen, works);
    }
  }
}
