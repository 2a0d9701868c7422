package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.simulator.docker.opts.ResourceAmounts;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;

/** {@link Values} for picocli, one class for each kind of value. */
public final class Converters {
  private Converters() {}

  public static final class Uint implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return Values.uint(text);
    }
  }

  public static final class Whole implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return Values.integer(text);
    }
  }

  public static final class Ratio implements ITypeConverter<Float> {
    @Override
    public Float convert(String text) {
      return (float) ResourceAmounts.decimal(text);
    }
  }

  public static final class Cpus implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return ResourceAmounts.nanoCpus(text);
    }
  }

  public static final class Bytes implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return ResourceAmounts.bytes(text);
    }
  }

  public static final class SwapBytes implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return text.equals("-1") ? -1L : new Bytes().convert(text);
    }
  }

  public static final class Duration implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return Values.durationNanos(text);
    }
  }

  /** Parses an address to listen at, such as {@code 0.0.0.0:2377}; either half may be missing. */
  public static final class ListenAddress implements ITypeConverter<String> {
    private static final Pattern FORM = Pattern.compile("[^:]*(?::(\\d{1,5}))?");
    private static final int LAST_PORT = 65_535;

    @Override
    public String convert(String text) {
      Matcher matcher = FORM.matcher(text);
      boolean good =
          matcher.matches()
              && (matcher.group(1) == null || Integer.parseInt(matcher.group(1)) <= LAST_PORT);
      if (!good) {
        throw new IllegalArgumentException("invalid bind address format: " + text);
      }
      return text;
    }
  }

  /** Parses a subnet such as {@code 10.20.0.0/16} and clears its host bits. */
  public static final class Cidr implements ITypeConverter<String> {
    private static final Pattern FORM =
        Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})/(\\d{1,2})");

    @Override
    public String convert(String text) {
      Matcher matcher = FORM.matcher(text);
      boolean good = matcher.matches() && Integer.parseInt(matcher.group(5)) <= Integer.SIZE;
      long address = 0;
      for (int part = 1; good && part <= 4; part++) {
        int number = Integer.parseInt(matcher.group(part));
        good = number <= 255;
        address = address << 8 | number;
      }
      if (!good) {
        throw new IllegalArgumentException("invalid string being converted to CIDR: " + text);
      }
      int prefix = Integer.parseInt(matcher.group(5));
      long network = prefix == 0 ? 0 : address >> (32 - prefix) << (32 - prefix);
      return String.format(
          Locale.ROOT,
          "%d.%d.%d.%d/%d",
          network >> 24 & 255,
          network >> 16 & 255,
          network >> 8 & 255,
          network & 255,
          prefix);
    }
  }

  /** Parses a variable for the container: a name, or name=value. */
  public static final class Variable implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (text.isEmpty() || text.startsWith("=")) {
        throw new IllegalArgumentException("invalid environment variable: " + text);
      }
      return text;
    }
  }

  /** Parses a placement preference into its spread descriptor. */
  public static final class Spread implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      int equals = text.indexOf('=');
      if (equals < 0) {
        throw new IllegalArgumentException(
            "placement preference must be of the format \"<strategy>=<arg>\"");
      }
      String strategy = text.substring(0, equals);
      if (!strategy.equals("spread")) {
        throw new IllegalArgumentException(
            "unsupported placement preference " + strategy + " (only spread is supported)");
      }
      return text.substring(equals + 1);
    }
  }

  /** A label, whose name must not be empty or contain white space (docker/cli, ValidateLabel). */
  public static final class Label implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      String name = text.split("=", -1)[0].replaceFirst("^[ \t]+", "");
      if (name.isEmpty()) {
        throw new IllegalArgumentException("invalid label '" + text + "': empty name");
      }
      if (name.contains(" ") || name.contains("\t")) {
        throw new IllegalArgumentException("label '" + name + "' contains whitespaces");
      }
      return text;
    }
  }
}
