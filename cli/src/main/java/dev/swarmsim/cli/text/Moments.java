package dev.swarmsim.cli.text;

import dev.swarmsim.simulator.scenario.text.Durations;
import dev.swarmsim.simulator.scenario.text.TextException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as {@code 75s} or {@code 1m30s} into nanoseconds. */
public final class Moments implements ITypeConverter<Long> {
  /** Higher than the limit in scenarios, because a repeatedly resumed session can be long. */
  private static final int MOST_DAYS = 3_650;

  @Override
  public Long convert(String text) {
    try {
      return Durations.parse(text, MOST_DAYS);
    } catch (TextException mistake) {
      throw new TypeConversionException(mistake.getMessage());
    }
  }
}
