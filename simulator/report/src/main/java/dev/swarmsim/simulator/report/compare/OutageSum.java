package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.simulator.run.reason.FactReason;
import java.util.LinkedHashMap;
import java.util.Map;

/** Integrates the level of an outage over time, in total and for each reason. */
final class OutageSum {
  /** Further reasons count only in the total. */
  private static final int MAX_REASONS = 100;

  /**
   * The sum for one reason, with the text of its first occurrence. Later occurrences may quote
   * other details, such as the name of another task.
   */
  private static final class Part {
    private final String text;
    private double sum;

    Part(String text) {
      this.text = text;
    }
  }

  private final Map<FactReason, Part> parts = new LinkedHashMap<>();
  private Part current = new Part("");
  private double sum;
  private double level;
  private long sinceNanos;

  /** Sets the level from a time on. */
  void setLevel(long nanos, double next) {
    sum += pending(nanos);
    current.sum += pending(nanos);
    level = next;
    sinceNanos = nanos;
  }

  /** Sets the reason, which applies from the time of the last {@link #setLevel}. */
  void setReason(FactReason reason, String text) {
    FactReason key = reason.quoting("");
    if (parts.size() == MAX_REASONS) {
      parts.values().removeIf(part -> part.sum == 0);
    }
    current =
        parts.size() < MAX_REASONS
            ? parts.computeIfAbsent(key, _ -> new Part(text))
            : parts.getOrDefault(key, new Part(text));
  }

  private double pending(long nanos) {
    return level * Math.max(0, nanos - sinceNanos);
  }

  /**
   * Returns the integral up to a time.
   *
   * @param unit the nanoseconds at level 1 that make an amount of 1
   * @param open whether an outage may be under way even if the level is 0
   */
  Outages.Figure figure(long nanos, long unit, boolean open) {
    // Reasons that have the same words are one portion.
    var amounts = new LinkedHashMap<String, Double>();
    for (Part part : parts.values()) {
      double amount = part.sum + (part.equals(current) ? pending(nanos) : 0);
      if (amount > 0) {
        amounts.merge(part.text, amount, Double::sum);
      }
    }
    return new Outages.Figure(
        Math.round((sum + pending(nanos)) / unit),
        open || level > 0,
        amounts.entrySet().stream()
            .map(one -> new Outages.Portion(one.getKey(), Math.round(one.getValue() / unit)))
            .toList());
  }
}
