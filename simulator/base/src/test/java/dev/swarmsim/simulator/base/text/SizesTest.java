package dev.swarmsim.simulator.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SizesTest {
  @Test
  void unitsArePowersOf1024() throws TextException {
    assertEquals(512L << 20, ByteSizes.parse("512m"));
    assertEquals(8L << 30, ByteSizes.parse("8g"));
    assertEquals(1536L, ByteSizes.parse("1.5k"));
  }

  @Test
  void missingOrUnknownUnitGetsASuggestion() {
    assertEquals(Optional.of("8g"), error("8").suggestion());
    assertEquals(Optional.of("8g"), error("8GB").suggestion());
    assertEquals(Optional.empty(), error("8 apples").suggestion());
    assertEquals("\"9999t\" is more than 1024t", error("9999t").getMessage());
    assertEquals(Optional.empty(), error("much").suggestion());
  }

  private static TextException error(String text) {
    return assertThrows(TextException.class, () -> ByteSizes.parse(text));
  }
}
