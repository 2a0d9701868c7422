package dev.swarmsim.cli.operate.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdvicePicturesTest {
  private static final long SECOND = 1_000_000_000;

  /** Two tasks stop at 0 s; one is back after 5 s, and both after 10 s. */
  private static String chart(long doneSeconds) {
    var points =
        List.of(
            new Period<>(2, 0, 0),
            new Period<>(0, 0, 5 * SECOND),
            new Period<>(1, 5 * SECOND, 10 * SECOND),
            new Period<>(2, 10 * SECOND));
    return AdvicePictures.draw(
        new Block.Chart(List.of(new Block.Series("web", points, doneSeconds * SECOND))));
  }

  @Test
  void onlyTheOutageIsRed() {
    String chart = chart(10);

    assertEquals(2, chart.split("tone-bad", -1).length, chart);
    assertTrue(chart.contains("class=\"missing tone-bad\" d=\"M30 2H500V40H30z\""), chart);
    assertTrue(chart.contains("class=\"missing tone-warning\" d=\"M500 2H970V21H500z\""), chart);
    assertFalse(chart.contains("done"), chart);
  }

  @Test
  void changeThatEndsAfterItsTasksNamesBothTimes() {
    String chart = chart(30);

    assertTrue(chart.contains("steady at 10s, done at 30s"), chart);
    assertTrue(chart.contains("<span>30s</span>"), chart);
  }
}
