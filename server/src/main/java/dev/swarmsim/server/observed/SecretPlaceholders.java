package dev.swarmsim.server.observed;

import com.google.protobuf.ByteString;
import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Numbers the secret values of one scenario or recording, and gives each its placeholder. */
final class SecretPlaceholders {
  /** The placeholder of a client's value, whose group is its number. */
  private static final Pattern OF_CLIENT = Pattern.compile("hidden:(\\d{8})");

  /** A placeholder of a recording, or a reference to a saved output or a variable of the shell. */
  private static final Pattern NO_VALUE =
      Pattern.compile("(?s)hidden-\\d+[x\n]*|\\$([A-Z][A-Z0-9_]*|\\{\\w+}|\\(.*)");

  private record NamedValue(String name, String value) {}

  /** For a recording, selects the values of variables to hide. Empty for a saved session. */
  private final Optional<Predicate<String>> recording;

  private final Map<NamedValue, Integer> numbers = new LinkedHashMap<>();
  private final Set<String> passwords = new HashSet<>();
  private final Map<String, String> sameLengths = new LinkedHashMap<>();
  private final Map<String, String> spellings = new LinkedHashMap<>();

  SecretPlaceholders(Optional<Predicate<String>> recording) {
    this.recording = recording;
  }

  boolean isForRecording() {
    return recording.isPresent();
  }

  /** Returns the placeholder of a value. It is valid as a label, in a URL and in a shell. */
  String of(String value) {
    if (value.isEmpty() || isSimulated(value)) {
      return value;
    }
    if (recording.isEmpty()) {
      passwords.add(value);
      return "hidden-" + number("", value);
    }

    // A file that ends with a line break still equals the variable that has its value.
    String stripped = value.strip();
    if (stripped.isEmpty() || NO_VALUE.matcher(stripped).matches()) {
      return value;
    }
    passwords.add(stripped);
    return value.replace(stripped, ofSameLength(stripped));
  }

  /** Returns whether the simulation has made a value itself: a swarm's token or key, or a hash. */
  static boolean isSimulated(String value) {
    return SecretRules.SWARM_TOKEN.matcher(value).matches() || HiddenValues.isHidden(value);
  }

  /** Returns what a recording has of a value that nothing marks as a secret or as public. */
  String ofUnmarked(String value) {
    return recording.isPresent() && recording.get().test(value) ? ofSameLength(value) : value;
  }

  /** Returns a placeholder with as many bytes and lines as the value, if its number fits. */
  private String ofSameLength(String value) {
    return sameLengths.computeIfAbsent(value, this::padded);
  }

  private String padded(String value) {
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    String number = Integer.toString(number("", value));
    String prefix =
        Stream.of("hidden-", "h")
            .filter(one -> (one + number).length() <= bytes.length)
            .findFirst()
            .orElse("");
    var placeholder = new StringBuilder(prefix + number);
    while (placeholder.length() < bytes.length) {
      placeholder.append(bytes[placeholder.length()] == '\n' ? '\n' : 'x');
    }
    return placeholder.toString();
  }

  /** Returns whether a text is one of the recording's placeholders. */
  boolean isPlaceholder(String text) {
    return sameLengths.containsValue(text);
  }

  /** Returns the placeholders of a recording, by value. */
  Replacements ofRecording() {
    return new Replacements(new LinkedHashMap<>(sameLengths));
  }

  /** Returns whether a value was found as a secret or a password, and not only in a variable. */
  boolean isPassword(String value) {
    return passwords.contains(value);
  }

  /** Returns the placeholder of a real client's value, which the simulation takes as unknown. */
  String ofClient(String name, String value) {
    return value.isEmpty() || HiddenValues.isHidden(value)
        ? value
        : HiddenValues.numbered(number(name, value));
  }

  private int number(String name, String value) {
    return numbers.computeIfAbsent(new NamedValue(name, value), _ -> numbers.size() + 1);
  }

  /**
   * Notes how a document spells a hidden value and its placeholder. A search for the value itself
   * would miss one that is indented, folded, escaped or binary.
   */
  void noteSpelling(String ofValue, String ofPlaceholder) {
    if (recording.isEmpty() && !ofValue.isBlank()) {
      spellings.put(ofValue.strip(), ofPlaceholder.strip());
    }
  }

  /**
   * Returns the placeholders of all passwords and their spellings, and of the clients' values that
   * a text hides.
   */
  Map<String, String> byValue(String text) {
    Set<Integer> used =
        OF_CLIENT
            .matcher(text)
            .results()
            .map(found -> Integer.valueOf(found.group(1)))
            .collect(Collectors.toSet());
    var placeholders = new LinkedHashMap<>(spellings);
    numbers.forEach((named, number) -> {
      String value = named.value();
      boolean isPrivate =
          passwords.contains(value)
              || (used.contains(number) && !SecretRules.COMMON_VALUE.matcher(value).matches());
      if (isPrivate && !value.isBlank() && !value.matches("hidden-\\d+")) {
        placeholders.put(value.strip(), "hidden-" + number);
      }
    });
    return placeholders;
  }

  /** Returns the placeholder for one key of a secret. Kubernetes requires JSON for two keys. */
  String ofKey(String key, String value) {
    return key.matches("\\.docker(configjson|cfg)")
        ? "{\"auths\":{\"" + of(value) + "\":{}}}"
        : of(value);
  }

  /** Like {@link #ofKey}, in base64. Invalid base64 stays invalid. */
  String ofBase64(String key, String base64) {
    try {
      ByteString bytes =
          ByteString.copyFrom(Base64.getDecoder().decode(base64.replaceAll("\\R", "")));
      String hidden = ofKey(key, bytes.isValidUtf8() ? bytes.toStringUtf8() : "\0" + base64);
      String encoded = Base64.getEncoder().encodeToString(hidden.getBytes(StandardCharsets.UTF_8));
      if (!bytes.isValidUtf8()) {
        noteSpelling(base64, encoded);
      }
      return encoded;
    } catch (IllegalArgumentException malformed) {
      return of(base64);
    }
  }
}
