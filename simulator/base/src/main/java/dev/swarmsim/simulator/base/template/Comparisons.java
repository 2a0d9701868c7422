package dev.swarmsim.simulator.base.template;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;

/** {@code eq}, {@code ne}, {@code lt}, {@code le}, {@code gt} and {@code ge}. */
final class Comparisons {
  private Comparisons() {}

  static void addTo(Map<String, TemplateFunction> functions) {
    functions.put("eq", Comparisons::equalsAny);
    functions.put("ne", arguments -> compare(arguments, 1, order -> order != 0));
    functions.put("lt", arguments -> compare(arguments, 1, order -> order < 0));
    functions.put("le", arguments -> compare(arguments, 1, order -> order <= 0));
    functions.put("gt", arguments -> compare(arguments, 1, order -> order > 0));
    functions.put("ge", arguments -> compare(arguments, 1, order -> order >= 0));
  }

  /** Returns whether the first argument equals any later one. */
  private static Object equalsAny(Arguments arguments) {
    if (arguments.count() < 2) {
      throw arguments.fail("missing argument for comparison");
    }
    for (int i = 1; i < arguments.count(); i++) {
      if (compare(arguments, i, order -> order == 0)) {
        return true;
      }
    }
    return false;
  }

  private static boolean compare(Arguments arguments, int other, IntPredicate relation) {
    if (arguments.count() <= other) {
      throw arguments.fail("missing argument for comparison");
    }
    Object left = arguments.get(0);
    Object right = arguments.get(other);
    if (left == null || right == null) {
      return relation.test(Objects.equals(left, right) ? 0 : 1);
    }
    if (left instanceof String one && right instanceof String two) {
      return relation.test(one.compareTo(two));
    }
    if (left instanceof Boolean one && right instanceof Boolean two) {
      return relation.test(one.compareTo(two));
    }
    if (left instanceof Number one && right instanceof Number two) {
      return relation.test(
          new BigDecimal(one.toString()).compareTo(new BigDecimal(two.toString())));
    }
    throw arguments.fail("incompatible types for comparison");
  }
}
