package dev.swarmsim.testkit;

import java.util.Locale;
import net.jqwik.api.ShrinkingMode;

/** The program of {@code scripts/bench-properties}. */
final class PropertyBenchmark {
  private PropertyBenchmark() {}

  public static void main(String[] arguments) {
    Class<?> claims = Boolean.parseBoolean(arguments[0]) ? TrueClaims.class : FalseClaims.class;
    for (String name :
        PropertyRun.names(claims).filter(one -> one.contains(arguments[2])).toList()) {
      System.out.println(name);
      for (int seed = 1; seed <= Integer.parseInt(arguments[1]); seed++) {
        long startNanos = System.nanoTime();
        PropertyRun run = PropertyRun.of(claims, name, seed, ShrinkingMode.BOUNDED);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        String result =
            run.passed()
                ? String.format(Locale.ROOT, "passed, %.1f tries a second", run.tries() / seconds)
                : "failed at try " + run.tries();
        System.out.printf(Locale.ROOT, "  seed %d: %.1f s, %s%n", seed, seconds, result);
      }
    }
  }
}
