package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.Map;
import java.util.Set;

/** Rejects the YAML scalars that docker parses but cannot use: infinity, NaN and most dates. */
final class UnusableScalars {
  private static final Set<String> NON_FINITE = Set.of("+Inf", "-Inf", "NaN");

  /** Names of docker's struct fields that do not follow the rule of {@link #field}. */
  private static final Map<String, String> FIELDS =
      Map.of(
          "cpus",
          "cpus",
          "dns",
          "DNS",
          "domainname",
          "domainname",
          "gid",
          "GID",
          "healthcheck",
          "HealthCheck",
          "isolation",
          "isolation",
          "memory",
          "memory",
          "uid",
          "UID");

  private UnusableScalars() {}

  /** Rejects infinity and NaN anywhere, because docker validates the file as JSON. */
  static void rejectNonFinite(ComposeValue value) throws ComposeException {
    switch (value) {
      case Scalar scalar -> {
        if (scalar.type() == ComposeValue.Type.NUMBER && NON_FINITE.contains(scalar.text())) {
          throw new ComposeException(scalar.place(), "json: unsupported value: " + scalar.text());
        }
      }
      case Sequence sequence -> {
        for (ComposeValue item : sequence.items()) {
          rejectNonFinite(item);
        }
      }
      case Mapping mapping -> {
        for (ComposeValue item : mapping.entries().values()) {
          rejectNonFinite(item);
        }
      }
    }
  }

  /**
   * Rejects unquoted dates, except as values of mappings such as labels, where docker formats them.
   * The message is docker's for a string field; it words that of some short forms differently.
   */
  static void rejectDates(Mapping file) throws ComposeException {
    for (var section : file.entries().entrySet()) {
      if (!section.getKey().startsWith("x-") && section.getValue() instanceof Mapping objects) {
        for (var object : objects.entries().entrySet()) {
          String field = section.getKey().equals("services") ? "" : "[" + object.getKey() + "]";
          rejectDates(
              object.getValue(),
              KeyPath.ROOT.child(section.getKey()).child(object.getKey()),
              field);
        }
      }
    }
  }

  private static void rejectDates(ComposeValue value, KeyPath path, String field)
      throws ComposeException {
    switch (value) {
      case Scalar scalar -> {
        if (scalar.type() == ComposeValue.Type.TIME) {
          throw Canonical.decodingError(
              scalar,
              "'%s' expected type 'string', got unconvertible type 'time.Time', value: '%s'"
                  .formatted(field, scalar.text()));
        }
      }
      case Sequence sequence -> {
        for (int i = 0; i < sequence.items().size(); i++) {
          rejectDates(sequence.items().get(i), path.item(), field + "[" + i + "]");
        }
      }
      case Mapping mapping -> {
        if (!path.isStringMap() && !path.last().equals("extra_hosts")) {
          for (var entry : mapping.entries().entrySet()) {
            if (!entry.getKey().startsWith("x-")) {
              rejectDates(
                  entry.getValue(), path.child(entry.getKey()), field(field, entry.getKey()));
            }
          }
        }
      }
    }
  }

  /** Appends a key as docker names it: capitalized, unless it has several words. */
  private static String field(String parent, String key) {
    String name =
        key.contains("_") || key.isEmpty()
            ? key
            : Character.toUpperCase(key.charAt(0)) + key.substring(1);
    return (parent.isEmpty() ? "" : parent + ".") + FIELDS.getOrDefault(key, name);
  }
}
