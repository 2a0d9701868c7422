package dev.swarmsim.cli.text;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.TextException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as {@code 75s} or {@code 1m30s} into nanoseconds. */
public final class DurationConverter implements ITypeConverter<Long> {
  /** Higher than the limit in scenarios, because a repeatedly resumed session can be long. */
  private static final int MAX_DAYS = 3_650;

  @Override
  public Long convert(String text) {
    try {
      return Durations.parse(text, MAX_DAYS);
    } catch (TextException error) {
      throw new TypeConversionException(error.getMessage());
    }
  }
}
