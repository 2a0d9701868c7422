package dev.swarmsim.cli.operate;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select one outage among the events of a log. */
final class OutageWindow {
  @Option(
      names = "--since",
      paramLabel = "DATE",
      converter = DateConverter.class,
      description =
          "With --events, when the outage began, as in 2026-03-01T03:10Z or '2026-03-01"
              + " 04:10+01:00'.")
  Optional<Instant> since = Optional.empty();

  @Option(
      names = "--until",
      paramLabel = "DATE",
      converter = DateConverter.class,
      description =
          "With --events, when the outage was over, and at the latest when the events were saved.")
  Optional<Instant> until = Optional.empty();

  /** Requires a zone, because timelines are mostly in local time, and events in UTC. */
  static final class DateConverter implements ITypeConverter<Instant> {
    @Override
    public Instant convert(String text) {
      String iso =
          text.strip()
              .toUpperCase(Locale.ROOT)
              .replaceFirst("^(\\S{10}) ", "$1T")
              .replace(" ", "")
              .replaceFirst("UTC$", "Z")
              .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
      try {
        if (iso.startsWith("20")) {
          return OffsetDateTime.parse(iso).toInstant();
        }
      } catch (DateTimeException invalid) {
        // Reported below.
      }
      throw new TypeConversionException(
          "write a date of this century, a time and a zone, as in 2026-03-01T03:10Z or"
              + " 2026-03-01T04:10+01:00");
    }
  }

  Optional<String> problem(boolean hasEvents) {
    if (!hasEvents && (since.isPresent() || until.isPresent())) {
      return Optional.of("--since and --until need --events");
    }
    return since.isPresent() && until.isPresent() && !since.get().isBefore(until.get())
        ? Optional.of("--since must come before --until")
        : Optional.empty();
  }
}
