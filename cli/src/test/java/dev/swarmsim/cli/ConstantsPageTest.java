package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates each number of the manual that is followed by the name of its constant, as in {@code 4
 * GiB<!--Tar.MAX_BYTES-->}. {@code -Dgolden.rewrite=true} writes them.
 */
final class ConstantsPageTest {
  private static final Pattern NUMBER =
      Pattern.compile("(?:\\d[\\d,.]*( \\w+| %)?)?<!--(\\w+\\.[\\w.]+)-->");
  private static final Map<String, Double> UNITS =
      Map.of(" KiB", 0x1p10, " MiB", 0x1p20, " GiB", 0x1p30, " minutes", 60.0, " %", 0.01);

  @Test
  void numbersOfTheManualAreThoseOfTheCode() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../docs"))) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        String text = Files.readString(page);
        if (NUMBER.matcher(text).find()) {
          Golden.check(page, generated(text));
        }
      }
    }
  }

  @Test
  void outdatedNumberIsReplacedAndKeepsItsUnit() {
    assertEquals(
        "up to 4,096 MiB<!--Tar.MAX_BYTES-->", generated("up to 1.5 MiB<!--Tar.MAX_BYTES-->"));
  }

  @Test
  void constantThatIsGoneFailsTheTest() {
    assertThrows(IllegalArgumentException.class, () -> generated("1<!--Tar.GONE-->"));
  }

  private static String generated(String text) {
    return NUMBER.matcher(text).replaceAll(ConstantsPageTest::number);
  }

  private static String number(MatchResult match) {
    String unit = match.group(1) == null ? "" : match.group(1);
    Object constant = ProductConstants.value(match.group(2));
    double value =
        constant instanceof Duration time
            ? time.toMillis() / 1e3
            : ((Number) constant).doubleValue();
    return "%s%s<!--%s-->"
        .formatted(
            NumberFormat.getInstance(Locale.US).format(value / UNITS.getOrDefault(unit, 1.0)),
            unit,
            match.group(2));
  }
}
