package dev.swarmsim.simulator.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class LogarithmProperties {
  @Property(tries = 200, seed = "20260101")
  void errorIsBelowATenthOfTheBound(@ForAll long seed) {
    var random = new Random(seed);

    for (int exponent = -53; exponent < 0; exponent++) {
      // The error is largest at the ends of the table's intervals.
      double border = 1 + random.nextInt(65) / 64.0;
      for (double mantissa : List.of(1 + random.nextDouble(), border, Math.nextDown(border))) {
        double value = Math.scalb(mantissa, exponent);
        assertEquals(StrictMath.log(value), Logarithm.estimate(value), Logarithm.ERROR / 10);
      }
    }
  }
}
