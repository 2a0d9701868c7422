package dev.swarmsim.simulator.run.evaluator;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Sample;
import dev.swarmsim.simulator.scenario.expression.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/** The values that the facts of a condition have had: the evidence for an expectation that held. */
final class FactRanges {
  private final Map<Fact, Range> ranges = new LinkedHashMap<>();

  private record Seen(Value value, long timeNanos) {
    /** Orders numbers by size, and other values by their text. */
    int compare(Seen other) {
      return value instanceof Value.Count(long own)
              && other.value instanceof Value.Count(long theirs)
          ? Long.compare(own, theirs)
          : value.toString().compareTo(other.value.toString());
    }

    @Override
    public String toString() {
      return value + " at " + VirtualTimes.clock(timeNanos);
    }
  }

  private record Range(Seen lowest, Seen highest) {
    Range including(Range next) {
      return new Range(
          next.lowest.compare(lowest) < 0 ? next.lowest : lowest,
          next.highest.compare(highest) > 0 ? next.highest : highest);
    }

    @Override
    public String toString() {
      if (lowest.equals(highest)) {
        return lowest.value.toString();
      }
      return lowest.value instanceof Value.Count
          ? "between %s and %s".formatted(lowest, highest)
          : lowest + " and " + highest;
    }
  }

  void add(Sample sample, long timeNanos) {
    sample
        .values()
        .forEach((fact, value) -> {
          var seen = new Seen(value, timeNanos);
          ranges.merge(fact, new Range(seen, seen), Range::including);
        });
  }

  /** Returns a text such as "running(web) was between 2 at 0:30.000 and 3 at 0:20.000". */
  String describe(Condition that) {
    var parts = new ArrayList<String>();
    ranges.forEach((fact, range) -> parts.add(that.spelled(fact) + " was " + range));
    return parts.isEmpty() ? "it reads nothing of the cluster" : String.join(", ", parts);
  }
}
