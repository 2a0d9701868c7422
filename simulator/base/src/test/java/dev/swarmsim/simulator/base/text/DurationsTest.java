package dev.swarmsim.simulator.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DurationsTest {
  @Test
  void durationIsNumbersWithUnits() throws TextException {
    assertEquals(30_000_000_000L, Durations.parse("30s"));
    assertEquals(90_000_000_000L, Durations.parse("1m30s"));
    assertEquals(200_000L, Durations.parse("0.2ms"));
    assertEquals(0L, Durations.parse("0s"));
    assertEquals(3_600_000_000_001L, Durations.parse("1h1ns"));
    assertEquals(Durations.MAX_NANOS, Durations.parse("9600h"));
    assertEquals(Durations.parse("2172h"), Durations.parse("90d12h"));
  }

  @Test
  void fractionsAreAddedBeforeRounding() throws TextException {
    assertEquals(1L, Durations.parse("0.0004us0.4ns"));
    assertEquals(0L, Durations.parse("0.4ns"));
    assertEquals(5_430_500_000_000L, Durations.parse("1.5h30.5s"));
  }

  @Test
  void durationPastTheLimitIsRejectedWithoutOverflow() {
    assertError("400d0.1ns", Optional.empty());
    assertError("999999999999999999d999999999999999999h", Optional.empty());
  }

  @Test
  void durationRoundTrips() {
    assertEquals("0s", Durations.format(0));
    assertEquals("1m30s", Durations.format(90_000_000_000L));
    assertEquals("2m", Durations.format(120_000_000_000L));
    assertEquals("1h0.5s", Durations.format(3_600_500_000_000L));
    assertEquals("1.5ms", Durations.format(1_500_000L));
    assertEquals("10.000000001s", Durations.format(10_000_000_001L));
    assertEquals("-0.25s", Durations.format(-250_000_000L));
    assertEquals("999ns", Durations.format(999));
  }

  @Test
  void missingOrUnknownUnitGetsASuggestion() {
    assertError("30", Optional.of("30s"));
    assertError("5 sek", Optional.of("5s"));
    assertError("5minutes", Optional.of("5m"));
    assertError("5µs", Optional.of("5us"));
    assertError("5 parsecs", Optional.empty());
  }

  @Test
  void unitsAreInDescendingOrderAndUnique() {
    assertError("30s1m", Optional.empty());
    assertError("1s1s", Optional.empty());
    assertError("-5s", Optional.empty());
    assertError("", Optional.empty());
  }

  private static void assertError(String text, Optional<String> suggestion) {
    var error = assertThrows(TextException.class, () -> Durations.parse(text));
    assertEquals(suggestion, error.suggestion(), error.getMessage());
  }
}
