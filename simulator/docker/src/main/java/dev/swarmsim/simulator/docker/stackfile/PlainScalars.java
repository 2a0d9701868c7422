package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves unquoted YAML scalars as Go's yaml.v3 does, and formats them as Go prints the result.
 *
 * <p>The spelling is lost: {@code 3.10} becomes {@code 3.1}, {@code 0440} is octal, and {@code
 * 2024-01-01} becomes {@code 2024-01-01 00:00:00 +0000 UTC}.
 */
final class PlainScalars {
  private static final Pattern INTEGER =
      Pattern.compile(
          "(?i)([-+]?)(?:0b([01]{1,64})|0o?([0-7]{1,64})|(0|[1-9]\\d{0,19})|0x([\\da-f]{1,64}))");

  /** Radixes of the digit groups of {@link #INTEGER}. */
  private static final List<Integer> RADIXES = List.of(2, 8, 10, 16);

  private static final Pattern FLOAT =
      Pattern.compile("[-+]?(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d+)?");
  private static final Pattern TIMESTAMP =
      Pattern.compile(
          "(\\d{4})-(\\d\\d?)-(\\d\\d?)"
              + "(?:([Tt ])(\\d\\d?):(\\d\\d?):(\\d\\d?)(\\.\\d{1,9})?(Z|[-+]\\d\\d:\\d\\d)?)?");

  private PlainScalars() {}

  static Scalar resolve(String text, Place place) {
    return switch (text) {
      case "", "~", "null", "Null", "NULL" -> Scalar.nothing(place);
      case "true", "True", "TRUE" -> Scalar.flag(true, place);
      case "false", "False", "FALSE" -> Scalar.flag(false, place);
      case ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF" ->
          new Scalar("+Inf", ComposeValue.Type.NUMBER, place);
      case "-.inf", "-.Inf", "-.INF" -> new Scalar("-Inf", ComposeValue.Type.NUMBER, place);
      case ".nan", ".NaN", ".NAN" -> new Scalar("NaN", ComposeValue.Type.NUMBER, place);
      default ->
          number(text, place)
              .or(() ->
                  timestamp(text).map(time -> new Scalar(time, ComposeValue.Type.TIME, place)))
              .orElseGet(() -> Scalar.string(text, place));
    };
  }

  private static Optional<Scalar> number(String text, Place place) {
    String digits = text.startsWith("_") ? text : text.replace("_", "");
    Matcher integer = INTEGER.matcher(digits);
    if (integer.matches()) {
      int form = 0;
      while (integer.group(form + 2) == null) {
        form++;
      }
      var value = new BigInteger(integer.group(1) + integer.group(form + 2), RADIXES.get(form));
      if (value.bitLength() <= (value.signum() < 0 ? Long.SIZE - 1 : Long.SIZE)) {
        return Optional.of(new Scalar(value.toString(), ComposeValue.Type.INTEGER, place));
      }
    }
    return Optional.of(digits)
        .filter(FLOAT.asMatchPredicate())
        .map(Double::parseDouble)
        .filter(Double::isFinite)
        .map(value -> decimal(value, place));
  }

  /** Returns a number in Go's {@code %v} format. JSON Schema counts 2.0 as an integer. */
  static Scalar decimal(double value, Place place) {
    BigDecimal magnitude = BigDecimal.valueOf(Math.abs(value)).stripTrailingZeros();
    int exponent = magnitude.precision() - magnitude.scale() - 1;
    String text =
        exponent < -4 || exponent >= 6
            ? String.format(
                Locale.ROOT,
                "%se%+03d",
                magnitude.scaleByPowerOfTen(-exponent).toPlainString(),
                exponent)
            : magnitude.toPlainString();
    return new Scalar(
        Double.compare(value, 0.0) < 0 ? "-" + text : text,
        magnitude.scale() <= 0 ? ComposeValue.Type.INTEGER : ComposeValue.Type.NUMBER,
        place);
  }

  private static Optional<String> timestamp(String text) {
    Matcher parts = TIMESTAMP.matcher(text);
    // A zone is required after T, and not allowed after a space.
    if (!parts.matches() || "T".equalsIgnoreCase(parts.group(4)) != (parts.group(9) != null)) {
      return Optional.empty();
    }
    String zone = Objects.requireNonNullElse(parts.group(9), "Z");
    String fraction = Objects.requireNonNullElse(parts.group(8), "").replaceFirst("\\.?0*$", "");
    try {
      var time =
          OffsetDateTime.of(
              field(parts, 1),
              field(parts, 2),
              field(parts, 3),
              field(parts, 5),
              field(parts, 6),
              field(parts, 7),
              0,
              ZoneOffset.of(zone));
      return Optional.of(
          String.format(
              Locale.ROOT,
              "%1$tF %1$tT%2$s %1$tz %3$s",
              time,
              fraction,
              zone.equals("Z") ? "UTC" : zone.replace(":", "")));
    } catch (DateTimeException outOfRange) {
      return Optional.empty();
    }
  }

  private static int field(Matcher parts, int group) {
    return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
  }
}
