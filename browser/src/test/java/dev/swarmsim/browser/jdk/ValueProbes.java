package dev.swarmsim.browser.jdk;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;

/** Probes of numbers, random draws and times. */
final class ValueProbes {
  private ValueProbes() {}

  static long whole(ProbeProgram p) {
    long any = p.random.nextLong() >> p.below(64);
    return p.oneOf(
        any, any, any, p.below(7) - 3L, p.oneOf(Long.MIN_VALUE, Long.MAX_VALUE, -1L << 31));
  }

  static double real(ProbeProgram p) {
    double special = p.oneOf(0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, 1e7, 1e-3, 1e21);
    double any = Double.longBitsToDouble(p.random.nextLong());
    return p.oneOf(
        special, any, whole(p) / 1000.0, (p.below(99) - 49) / 4.0, p.random.nextDouble());
  }

  static void run(ProbeProgram p) {
    long a = whole(p);
    long b = whole(p);
    int i = (int) a;
    int j = (int) b;
    for (double value : new double[] {real(p), p.random.nextDouble()}) {
      p.show(
          "strict functions",
          value,
          () -> List.of(StrictMath.log(value), StrictMath.log1p(-value), StrictMath.exp(value)));
    }
    p.show(
        "longs",
        a + " " + b,
        () -> List.of(a * b, a + b, a << j, a >>> j, a >> j, (double) a),
        () -> List.of(a / (b | 1), a % (b | 1)),
        () -> Math.addExact(a, b),
        () -> Math.multiplyExact(a, b),
        () -> Math.toIntExact(a),
        () -> List.of(Math.floorDiv(a, b | 1), Math.floorMod(a, b | 1), Math.ceilDiv(a, b | 1)),
        () -> Math.clamp(a, -5, j),
        () -> Math.clamp(a, -5L, b),
        () -> List.of(Long.compareUnsigned(a, b), Long.hashCode(a), Long.signum(a), Math.abs(a)),
        () -> List.of(Long.highestOneBit(a), Long.numberOfTrailingZeros(a)),
        () -> List.of(Long.toHexString(a), Long.toUnsignedString(a), Long.toString(a, 36)),
        () -> Long.toUnsignedString(a, 36),
        () -> List.of("" + (a >> j), "" + ((1L << 53) + j % 3), "" + (j % 3 - (1L << 53))),
        () -> TimeUnit.SECONDS.toNanos(a),
        () -> TimeUnit.NANOSECONDS.toDays(a),
        () -> a / b);
    p.show(
        "ints",
        i + " " + j,
        () -> List.of(i * j, -i, Math.abs(i), Integer.compare(i, j), Integer.compareUnsigned(i, j)),
        () -> Math.addExact(i, j),
        () -> Math.multiplyExact(i, j),
        () -> List.of(Math.floorDiv(i, j | 1), Math.floorMod(i, j | 1), Math.ceilDiv(i, j | 1)),
        () -> List.of(Integer.toOctalString(i), Integer.toUnsignedString(i), Integer.bitCount(i)),
        () -> i / j);
    int count = p.below(20);
    float ratio = BigDecimal.valueOf(p.below(1001), 3).floatValue();
    p.show(
        "floats",
        ratio,
        () -> (double) ratio,
        () -> (double) (count / 10f),
        () -> (float) count / 10 <= 0.7f,
        () -> (double) (ratio * i + 0.1f));
    double x = real(p);
    p.show(
        "doubles",
        x,
        () -> Double.doubleToLongBits(Double.parseDouble(Double.toString(x))),
        () -> (long) x,
        () -> (int) x,
        () -> (double) (float) x,
        () -> Math.round(x),
        () -> Math.rint(x),
        () -> List.of(Math.ceil(x), Math.signum(x), Math.max(x, 0), Math.min(x, 0), Math.abs(x)),
        () -> List.of(Math.getExponent(x), Math.scalb(x, i % 70), Double.compare(x, 0)),
        () -> Math.IEEEremainder(x, 2),
        () -> List.of(x * (i / 7.0), 0.1 + (x - i), i % (x * 3), x - -1.5, -(x + i), i * (j % 7)),
        () -> DoubleStream.of(x, 0.1, 0.2, 0.3).sum(),
        () -> BigDecimal.valueOf(x),
        () -> new BigDecimal(x).round(new MathContext(17)));
    String text =
        p.oneOf("", "", "-", "+")
            + p.text(3, "0|1|9|25|.|e|e-|f| |0x|-|2147483648|9223372036854775808|" + a);
    p.show(
        "parsing",
        text,
        () -> Integer.parseInt(text),
        () -> Long.parseLong(text),
        () -> Long.parseLong(text, 16),
        () -> Long.parseUnsignedLong(text, 10),
        () -> Long.decode(text),
        () -> Double.parseDouble(text),
        () -> new BigInteger(text),
        () -> new BigDecimal(text.replaceAll("(e-*\\d\\d)\\d+|(?<=[+.])-+", "$1")));
    var d = BigDecimal.valueOf(Math.max(a, -Long.MAX_VALUE), p.below(16) - 4);
    var e = BigDecimal.valueOf(Math.max(b, -Long.MAX_VALUE), p.below(6));
    RoundingMode mode = p.oneOf(RoundingMode.values());
    p.show(
        "decimals",
        List.of(d, e, mode),
        () -> d.add(e),
        () -> d.subtract(e),
        () -> d.multiply(e),
        () -> d.divide(e, 3, mode),
        () -> d.divide(BigDecimal.valueOf(1024)),
        () -> d.setScale(1, mode),
        () -> d.round(new MathContext(3, mode)),
        () -> d.stripTrailingZeros().toPlainString(),
        () -> List.of(d.movePointRight(9), d.movePointLeft(2), d.negate(), d.compareTo(e)),
        d::precision,
        d::doubleValue,
        () -> (double) d.floatValue(),
        d::longValue,
        d::longValueExact,
        () ->
            d.toBigInteger().shiftLeft(i % 70).abs().xor(BigInteger.valueOf(b).abs()).toString(36));
    RandomGenerator random = p.oneOf(new Random(a), new SplittableRandom(a));
    byte[] bytes = new byte[11];
    random.nextBytes(bytes);
    p.show(
        "draws",
        bytes,
        () -> random.nextInt(j),
        () -> random.nextLong(b),
        () -> random.nextLong(a / 4, b / 4),
        random::nextDouble,
        random::nextBoolean,
        p.random::nextInt);
    times(
        p,
        Instant.ofEpochSecond(
            p.below(Integer.MAX_VALUE), p.oneOf(0, 120_000_000, p.below(1_000_000_000))),
        Duration.ofNanos(a / 8));
  }

  private static void times(ProbeProgram p, Instant time, Duration span) {
    String pattern =
        p.oneOf(
            "EEE, dd MMM yyyy HH:mm:ss 'GMT'",
            "EEE MMM ppd HH:mm",
            "uuuu-MM-dd Z",
            "EEEE MMMM yy DDD hh a");
    ZoneOffset offset = ZoneOffset.of(p.oneOf("Z", "+02:00", "-0930"));
    String text =
        p.oneOf("2024-02-29", "2026-02-29", "0001-01-01")
            + p.oneOf("T23:59", " 01:02")
            + p.oneOf(":07", ":07.5", ":07.123456789", "")
            + p.oneOf("Z", "+02:00", "");
    String zone =
        p.oneOf("UTC", "Etc/UTC", "Europe/Berlin", "America/New_York", "Asia/Kolkata", "Mars");
    p.show(
        "times",
        List.of(time, span.abs(), text, zone),
        () -> List.of(span.toSeconds(), span.isPositive(), span.toDays(), span.toNanos()),
        () -> span.multipliedBy(3).dividedBy(7).toNanos(),
        () -> Duration.between(time, time.plus(span)).toNanos(),
        () -> "%1$tF %1$tT %1$tz".formatted(time.atOffset(offset)),
        () -> time.truncatedTo(ChronoUnit.SECONDS).until(time.plus(span), ChronoUnit.NANOS),
        () -> DateTimeFormatter.ofPattern(pattern, Locale.US).withZone(offset).format(time),
        () -> DateTimeFormatter.ofPattern("EEE MMM", Locale.ROOT).withZone(offset).format(time),
        () -> new DateTimeFormatterBuilder().appendInstant(9).toFormatter(Locale.ROOT).format(time),
        () -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atOffset(offset)),
        () -> Instant.parse(text),
        () -> OffsetDateTime.parse(text).toInstant(),
        () -> time.atZone(ZoneId.of(zone)).plusMinutes(90),
        () -> time.atZone(offset).toLocalDate().atStartOfDay(ZoneId.of(zone)),
        () -> ZoneId.getAvailableZoneIds().contains(zone));
  }
}
