package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A second evaluator. It records facts after every event, without kept values, and judges
 * afterwards. It shares neither the logic of conditions nor that of time with the real one.
 */
final class RecordedFacts {
  /** In this order, "and" is the minimum and "or" the maximum. */
  enum Truth {
    FALSE,
    UNKNOWN,
    TRUE;

    static Truth of(boolean holds) {
      return holds ? TRUE : FALSE;
    }

    Truth not() {
      return this == UNKNOWN ? this : of(this == FALSE);
    }
  }

  /** A condition as text, and as a function of the known facts. */
  record Formula(String text, Function<Map<Fact, Value>, Truth> value) {
    Formula not() {
      return new Formula("not (" + text + ")", facts -> value.apply(facts).not());
    }

    Formula and(Formula other) {
      return new Formula(
          "(%s) and (%s)".formatted(text, other.text),
          facts -> Collections.min(List.of(value.apply(facts), other.value.apply(facts))));
    }

    Formula or(Formula other) {
      return new Formula(
          "(%s) or (%s)".formatted(text, other.text), not().and(other.not()).not().value);
    }
  }

  /** An outcome with the instant that decides it. */
  record Judgement(CheckResult.Outcome outcome, long timeNanos) {}

  static final long SECOND = 1_000_000_000L;

  private final TreeMap<Long, Map<Fact, Value>> states = new TreeMap<>();

  RecordedFacts(WorldStage stage, List<Fact> recorded) {
    stage.afterEachEvent(() -> {
      var state = new HashMap<Fact, Value>();
      for (Fact fact : recorded) {
        if (stage.facts().whyUnknown(fact).isEmpty()) {
          state.put(fact, fact.read(stage.facts()));
        }
      }
      // Of the events of one instant, the last counts.
      states.remove(stage.nowNanos());
      if (states.isEmpty() || !states.lastEntry().getValue().equals(state)) {
        states.put(stage.nowNanos(), state);
      }
    });
  }

  /** Returns a formula's values in a span of whole seconds. It may compare the time with those. */
  SortedMap<Long, Truth> values(Formula formula, long from, long to) {
    var times = new TreeSet<>(states.subMap(from, to).keySet());
    for (long second = from; second <= to; second += SECOND) {
      times.addAll(List.of(second, Math.min(to, second + 1)));
    }
    var values = new TreeMap<Long, Truth>();
    for (long time : times) {
      var state = new HashMap<>(states.floorEntry(time).getValue());
      state.put(Fact.Plain.TIME, new Value.Time(time));
      values.put(time, formula.value().apply(state));
    }
    return values;
  }

  Judgement always(Formula formula, long from, long to) {
    return search(formula.not(), from, to, CheckResult.Outcome.BROKEN, CheckResult.Outcome.HELD);
  }

  Judgement eventually(Formula formula, long from, long to) {
    return search(formula, from, to, CheckResult.Outcome.HELD, CheckResult.Outcome.BROKEN);
  }

  private Judgement search(
      Formula formula, long from, long to, CheckResult.Outcome found, CheckResult.Outcome absent) {
    SortedMap<Long, Truth> values = values(formula, from, to);
    for (Map.Entry<Long, Truth> value : values.entrySet()) {
      if (value.getValue() == Truth.TRUE) {
        return new Judgement(found, value.getKey());
      }
    }
    // A wait has failed if its condition is known to be false at the deadline.
    boolean open =
        found == CheckResult.Outcome.HELD
            ? values.get(to) == Truth.UNKNOWN
            : values.containsValue(Truth.UNKNOWN);
    return new Judgement(open ? CheckResult.Outcome.UNDECIDED : absent, to);
  }

  /** Returns whether it turns from false to true at a time that, rounded up, is in a span. */
  boolean turnsTrue(Formula formula, long since, long from, long to) {
    Truth known = Truth.UNKNOWN;
    for (Map.Entry<Long, Truth> value : values(formula, since, to).entrySet()) {
      if (known == Truth.FALSE
          && value.getValue() == Truth.TRUE
          && value.getKey() > from - SECOND) {
        return true;
      }
      known = value.getValue() == Truth.UNKNOWN ? known : value.getValue();
    }
    return false;
  }
}
