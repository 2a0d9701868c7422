package dev.swarmsim.simulator.run.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The table that leads from each reworded message back to its first wording. */
class FirstWordingTest {

  /** Fails if rows overlap, or if a row moves or drops an argument. */
  @Test
  void everyRowRestoresItsFirstWording() {
    assertFalse(FirstWording.ROWS.isEmpty());
    for (FirstWording.Row row : FirstWording.ROWS) {
      String first = filled(row.first());
      assertEquals(first, FirstWording.of(filled(row.current())));
      assertEquals(first, FirstWording.of(first));
    }
  }

  private static String filled(String format) {
    Object[] arguments = IntStream.range(0, 20).mapToObj(i -> "<$" + i + ">").toArray();
    return "before: " + format.formatted(arguments) + "; after";
  }
}
