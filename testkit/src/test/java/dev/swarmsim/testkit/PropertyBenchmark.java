package dev.swarmsim.testkit;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/**
 * Runs one property for {@code scripts/bench}. That compiles this class against the testkit of any
 * checkout, so the properties use only the API.
 */
final class PropertyBenchmark {
  private PropertyBenchmark() {}

  @AddLifecycleHook(PropertyRun.Hook.class)
  static class Failing extends Claims {
    @Property
    void taskNeverRunsTwice(@ForAll long seed, @ForAll("onSwarm") FaultTimeline faults) {
      web(seed, "").alwaysUnder(faults, "running(web) <= 1");
    }

    @Property
    void podNeverRunsTwice(@ForAll long seed, @ForAll("onKubernetes") FaultTimeline faults) {
      deployment(seed, 1).alwaysUnder(faults, "running(web) <= 1");
    }
  }

  /** Takes the name of a property and its tries. Fails unless the result is the usual one. */
  public static void main(String[] arguments) {
    boolean holds = PropertyRun.names(TrueClaims.class).anyMatch(arguments[0]::equals);
    System.setProperty(PropertyRun.TRIES, arguments[1]);
    PropertyRun run =
        PropertyRun.of(
            holds ? TrueClaims.class : Failing.class, arguments[0], 1, ShrinkingMode.FULL);
    if (run.falsified() == holds) {
      throw new AssertionError("unusual result: " + run.text());
    }
  }
}
