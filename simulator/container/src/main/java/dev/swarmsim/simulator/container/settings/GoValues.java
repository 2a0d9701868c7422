package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.engine.EngineException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses option values as dockerd does. Errors are {@link EngineException}s with Go's text. */
final class GoValues {
  private static final Pattern SIZE =
      Pattern.compile("(\\d+(?:\\.\\d+)?) ?([kKmMgGtTpP])?[iI]?[bB]?");

  private GoValues() {}

  static boolean isBool(String text) {
    return text.matches("[01tTfF]|TRUE|[tT]rue|FALSE|[fF]alse");
  }

  static boolean bool(String text) {
    if (!isBool(text)) {
      throw Errors.invalid("strconv.ParseBool: parsing \"%s\": invalid syntax", text);
    }
    return text.matches("[1tT].*");
  }

  static boolean isInteger(String text) {
    return text.matches("[-+]?[0-9]{1,18}");
  }

  static long integer(String text) {
    if (!isInteger(text)) {
      throw Errors.invalid("strconv.Atoi: parsing \"%s\": invalid syntax", text);
    }
    return Long.parseLong(text);
  }

  static boolean isInRange(String text, long min, long max) {
    return isInteger(text) && integer(text) >= min && integer(text) <= max;
  }

  /** Parses a size such as {@code 10m}, in powers of 1000. */
  static long sizeBytes(String text) {
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      throw Errors.invalid("invalid size: '%s'", text);
    }
    int power = size.group(2) == null ? 0 : "kKmMgGtTpP".indexOf(size.group(2)) / 2 + 1;
    long unitBytes = 1;
    for (int i = 0; i < power; i++) {
      unitBytes *= 1000;
    }
    return (long) (Double.parseDouble(size.group(1)) * (double) unitBytes);
  }

  /** Runs a check, and puts a prefix before its error. */
  static void wrapping(String prefix, Runnable check) {
    try {
      check.run();
    } catch (EngineException error) {
      throw new EngineException(error.status(), prefix + ": " + error.getMessage());
    }
  }
}
