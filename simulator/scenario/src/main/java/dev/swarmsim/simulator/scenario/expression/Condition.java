package dev.swarmsim.simulator.scenario.expression;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A boolean expression over the current state of the world.
 *
 * @param text the source text
 * @param expression the parsed form, of type {@link Type#TRUTH}
 */
public record Condition(String text, Expression expression) {
  public Condition {
    if (expression.type() != Type.TRUTH) {
      throw new IllegalArgumentException("\"" + text + "\" is " + expression.type());
    }
  }

  /** Returns whether it is known to hold now. */
  public boolean holds(Facts facts) {
    return expression.value(facts).equals(new Value.Truth(true));
  }

  /** Returns its present value, with those of its facts. */
  public Sample sample(Facts facts) {
    var values = new LinkedHashMap<Fact, Value>();
    for (Fact fact : facts()) {
      if (fact != Fact.Plain.TIME) {
        facts.known(fact).ifPresent(value -> values.put(fact, value));
      }
    }
    Optional<Value> value = new Evaluation(facts).of(expression);
    return new Sample(value.map(known -> ((Value.Truth) known).holds()), values);
  }

  /** Returns the facts that it reads, in source order. */
  public Set<Fact> facts() {
    var facts = new LinkedHashSet<Fact>();
    expression.addFacts(facts);
    return facts;
  }

  /**
   * Returns the condition with the values of its facts: {@code running(web) == 6: running(web) is
   * 4}.
   */
  public String explain(Facts facts) {
    Set<Fact> asked = facts();
    if (asked.isEmpty()) {
      return text;
    }
    String vacuous =
        sample(facts).truth().isPresent()
            ? ""
            : comparisons().stream()
                .flatMap(one -> new Evaluation(facts).whyVacuous(one).stream())
                .map(why -> ", which proves nothing: " + why)
                .findFirst()
                .orElse("");
    return asked.stream()
        .map(fact -> spelled(fact) + " is " + describe(fact, facts))
        .collect(Collectors.joining(", ", text + ": ", vacuous));
  }

  private static String describe(Fact fact, Facts facts) {
    return facts
        .whyUnknown(fact)
        .map(why -> Sample.NOT_KNOWN + " (" + why + ")")
        .orElseGet(() -> fact.read(facts).toString());
  }

  /** Returns a fact as this condition spells it. */
  public String spelled(Fact fact) {
    return fact instanceof Fact.Plain && text.contains(FactParser.CONTROL_PLANES)
        ? fact.toString().replace("managers", FactParser.CONTROL_PLANES)
        : fact.toString();
  }

  /** Returns the services that it names, in order. */
  public List<String> services() {
    return facts().stream().flatMap(fact -> fact.serviceName().stream()).toList();
  }

  /** Returns all comparisons in it. */
  public List<Expression.Comparison> comparisons() {
    return comparisons(expression).toList();
  }

  private static Stream<Expression.Comparison> comparisons(Expression part) {
    return switch (part) {
      case Expression.Not not -> comparisons(not.operand());
      case Expression.Both both ->
          Stream.concat(comparisons(both.left()), comparisons(both.right()));
      case Expression.Comparison one ->
          Stream.concat(
              Stream.of(one), Stream.of(one.left(), one.right()).flatMap(Condition::comparisons));
      default -> Stream.empty();
    };
  }

  /** Returns the times at which the fact {@code time} alone can change its value. */
  public SortedSet<Long> turningNanos() {
    var times = new TreeSet<Long>();
    for (Expression.Comparison one : comparisons()) {
      if (one.left().type() == Type.DURATION) {
        // Durations are only added and subtracted, so the difference of the sides is linear in
        // time.
        var difference = new Expression.Sum(one.left(), true, one.right());
        long slope = durationAt(difference, 1) - durationAt(difference, 0);
        if (slope != 0) {
          long equalNanos = Math.floorDiv(-durationAt(difference, 0), slope);
          times.addAll(List.of(equalNanos, equalNanos + 1));
        }
      }
    }
    return times;
  }

  private static long durationAt(Expression duration, long timeNanos) {
    return switch (duration) {
      case Expression.Sum(var left, boolean minus, var right) ->
          durationAt(left, timeNanos) + (minus ? -1 : 1) * durationAt(right, timeNanos);
      case Expression.Constant constant -> ((Value.Time) constant.constant()).nanos();
      default -> timeNanos;
    };
  }
}
