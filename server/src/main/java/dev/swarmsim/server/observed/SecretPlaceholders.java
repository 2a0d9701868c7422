package dev.swarmsim.server.observed;

import com.google.protobuf.ByteString;
import dev.swarmsim.simulator.imported.HiddenValues;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Numbers secret values, and replaces the passwords in text that has no known structure. */
final class SecretPlaceholders {
  private static final String NAME = Passwords.NAME_ENDING;

  /**
   * Charts put the hash of a secret into an annotation, against which a password could be guessed.
   */
  private static final Pattern PASSWORD_NAME = Pattern.compile(NAME + "$|^checksum/.*(sec|cred)");

  private static final Pattern SWARM_TOKEN = Pattern.compile("SWM(TKN|KEY)-1-[\\w+/=-]+\\s*");
  private static final Pattern VARIABLE = Pattern.compile("\\$[{(]?(\\w+)");

  /** Switches and references to variables, which a program needs unchanged. */
  private static final Pattern NO_PASSWORD =
      Pattern.compile(
          "(?i)true|false|yes|no|null|~|\\$+\\{\\w+}|\\$\\(\\w+\\) *|\\$+(?-i:[A-Z]+_[A-Z_]*)"
              + NAME);

  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([\\w./-]+)(?:==|!=|=)(.*)");
  private static final String QUOTED =
      "\"((?:[^\"\\\\]|\\\\.)*+)\"(?!\\w)|'((?:[^']|'\\\\''|'')*+)'(?!\\w)";

  /** The group that matches is the password. */
  private static final Pattern IN_TEXT =
      Pattern.compile(
          String.join(
              "|",
              "://[^\\s/:@]*+:([^\\s/\"]+)@",
              "(-----BEGIN [A-Z ]*PRIVATE KEY-----(?s:.*?)(?:-----END [A-Z ]*-----|\\z))",
              "(?m:^)[ \\t#]*+[\\w.-]*"
                  + NAME
                  + "[ \\t]*+(?:=|: )[ \\t]*+(?:(?:"
                  + QUOTED
                  + ")(?m:[,; ]*$)|(.+))",
              "'[\\w.-]*" + NAME + "=((?:[^']|'\\\\'')++)'",
              "(?:"
                  + NAME
                  + "(?:=|\": *+(?=\"))|(?<!\\S)--[\\w-]*"
                  + NAME
                  + " ++(?!-)|htpasswd -[Bn]*b[Bn]* \\S+ )(?:"
                  + QUOTED
                  + "|(\\S*[^\\s;'\"]))"));

  /** A client's value that is too common to be searched for, such as {@code true} or a path. */
  private static final Pattern COMMON =
      Pattern.compile("(?s).{0,7}|[A-Za-z][a-z]{0,10}|(/[a-z.]{1,11})++/?");

  /** The placeholder of a client's value, whose group is its number. */
  private static final Pattern OF_CLIENT = Pattern.compile("hidden:(\\d{8})");

  private record NamedValue(String name, String value) {}

  private final Map<NamedValue, Integer> numbers = new LinkedHashMap<>();
  private final Set<String> passwords = new HashSet<>();

  /** The variables from which a password takes its value. */
  private final Set<String> variables = new HashSet<>();

  boolean isPasswordName(String name) {
    return PASSWORD_NAME.matcher(name).find() || variables.contains(name);
  }

  /** Returns the placeholder of a value. It is valid as a label, in a URL and in a shell. */
  String of(String value) {
    if (value.isEmpty() || SWARM_TOKEN.matcher(value).matches() || HiddenValues.isHidden(value)) {
      return value;
    }
    passwords.add(value);
    return "hidden-" + number("", value);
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

  /** Returns the placeholders of all passwords, and of the clients' values that a text hides. */
  Map<String, String> byValue(String text) {
    Set<Integer> used =
        OF_CLIENT
            .matcher(text)
            .results()
            .map(found -> Integer.valueOf(found.group(1)))
            .collect(Collectors.toSet());
    var placeholders = new LinkedHashMap<String, String>();
    numbers.forEach((named, number) -> {
      String value = named.value();
      boolean isPrivate =
          passwords.contains(value) || (used.contains(number) && !COMMON.matcher(value).matches());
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
      return Base64.getEncoder().encodeToString(hidden.getBytes(StandardCharsets.UTF_8));
    } catch (IllegalArgumentException malformed) {
      return of(base64);
    }
  }

  /** Returns the placeholder of a value whose name suggests a password. */
  String ofPassword(String value) {
    VARIABLE.matcher(value).results().forEach(variable -> variables.add(variable.group(1)));
    return NO_PASSWORD.matcher(value).matches() ? value : of(value);
  }

  /**
   * Hides the passwords in a variable, a label or an argument.
   *
   * @param previous the argument before it
   * @param other hides a value whose name suggests no password
   */
  String inWord(String previous, String word, UnaryOperator<String> other) {
    if (previous.matches("-[\\w-]+") && isPasswordName(previous) && !word.startsWith("--")) {
      return ofPassword(word);
    }
    if (previous.matches("-[a-z]*c|CMD-SHELL|--(args|entrypoint|health-cmd)")) {
      // In a script a password ends with its word, and not with the line.
      return inText("; " + word).substring(2);
    }
    Matcher pair = ASSIGNMENT.matcher(word);
    if (!pair.matches()) {
      return other.apply(word);
    }
    String start = word.substring(0, pair.start(2));
    if (isPasswordName(pair.group(1))) {
      return start + ofPassword(pair.group(2));
    }
    boolean isFlag = word.startsWith("-");
    return start
        + (isFlag && !pair.group(2).startsWith("-")
            ? inWord(pair.group(1), pair.group(2), other)
            : other.apply(pair.group(2)));
  }

  /** Hides the passwords in a script, a configuration file or a URL. */
  String inText(String text) {
    var hidden = new StringBuilder();
    int end = 0;
    Matcher found = IN_TEXT.matcher(text);
    while (found.find()) {
      int group = 1;
      while (found.group(group) == null) {
        group++;
      }
      hidden.append(text, end, found.start(group)).append(ofPassword(found.group(group)));
      end = found.end(group);
    }
    return hidden + text.substring(end);
  }
}
