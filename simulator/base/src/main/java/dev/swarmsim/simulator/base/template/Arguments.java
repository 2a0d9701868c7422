package dev.swarmsim.simulator.base.template;

import dev.swarmsim.simulator.base.template.TemplateOperand.Place;
import java.util.function.IntFunction;

/**
 * The arguments of one call of a {@link TemplateFunction}, evaluated on demand.
 *
 * @param values evaluates an argument by its index
 */
record Arguments(
    Place place, String function, int count, IntFunction<Object> values, TemplateBudget budget) {
  Object get(int index) {
    Object value = values.apply(index);
    return value instanceof String string ? budget.counted(string) : value;
  }

  /** Formats a value like {@code %v}, within the budget. */
  String format(Object value) {
    return budget.counted(GoText.of(value));
  }

  /** Checks the number of arguments. */
  void expect(int expected) {
    if (count != expected) {
      throw TemplateException.of(
          "%swrong number of args for %s: want %s got %s"
              .formatted(place.during(), function, expected, count));
    }
  }

  TemplateException fail(String message) {
    return TemplateException.of(place.during() + "error calling " + function + ": " + message);
  }
}
