package dev.swarmsim.server.observed;

import com.google.protobuf.ByteString;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.imported.HiddenValues;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Numbers secret values, and replaces the passwords in text that has no known structure. */
final class SecretPlaceholders {
  private static final String NAME = Passwords.NAME_ENDING;

  /**
   * Charts put the hash of a secret into an annotation, against which a password could be guessed.
   */
  private static final Pattern PASSWORD_NAME =
      Pattern.compile(NAME + "$|(?i:_pw|^authorization)$|^checksum/.*(sec|cred)");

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

  /** Logins in a command or a label, whatever they look like. The group is the password. */
  private static final List<Pattern> LOGINS =
      Stream.of(
              "\\bBearer +",
              "(?i:Authorization): *Basic +",
              "\\b(?:mysql|mariadb)[\\w-]* (?:[^;|&\n]*? )?-p['\"]?(?!\\d+:\\d)",
              "\\bcurl (?:[^;|&\n]*? )?(?:-u ?|--user[ =])['\"]?[^\\s:]*:",
              "\\bredis-cli (?:[^;|&\n]*? )?-a ['\"]?",
              ":\\$+(?:apr1|2[aby]|[156])\\$+")
          // The password itself, or the default of a variable in its place.
          .flatMap(start ->
              Stream.of(
                  start + "(?!hidden[-:]|[$%{<`])([^\\s'\"\\\\;|&,)]+)",
                  start + "\\$\\{\\w+:?-(?!hidden[-:])([^\\s${}]+)"))
          .map(Pattern::compile)
          .toList();

  private static final Pattern DEFAULT_VALUE = Pattern.compile("(\\$\\{(\\w+):?-)([^${}]+)(?=})");

  /**
   * A word of a command or a label, after the flag, origin of a URL or variable that it follows.
   */
  private static final Pattern WORD =
      Pattern.compile(
          "(-[a-zA-Z]|\\w++://[\\w.:-]++/|\\$\\{?\\w++(?::?[-+?])?)?+([^\\s'\"`;|&<>(){}\\[\\]$,=\\\\]*+)");

  /** Names, numbers and placeholders between punctuation, which a simulated program may need. */
  private static final Pattern PLAIN_WORD =
      Pattern.compile(
          "(?:\\P{Alnum}|(?:[a-z]{0,15}+(?:[A-Z][a-z]{2,15}+)*+|[A-Z]{1,15}|[a-z]{1,6}\\d{1,2}"
              + "|\\d{1,9}[a-zA-Z]{0,2}|h?\\d+x+|\\p{Alnum}{1,4})(?<=\\p{Alnum})(?!\\p{Alnum}))*+");

  /** In a document that does not parse: a key or an escape, or else, as the group, other text. */
  private static final Pattern BROKEN_PART =
      Pattern.compile(
          // Ranges, because the browser's regular expressions know no Unicode categories.
          "(?m)^[ \\t-]*+[\\w./-]++:(?!\\S)|\\\\.|([A-Za-z0-9\u00c0-\ud7ff][\\w\u00c0-\ud7ff+/=.-]*+)");

  /** A client's value that is too common to be searched for, such as {@code true} or a path. */
  private static final Pattern COMMON =
      Pattern.compile("(?s).{0,7}|[A-Za-z][a-z]{0,10}|(/[a-z.]{1,11})++/?");

  /** The placeholder of a client's value, whose group is its number. */
  private static final Pattern OF_CLIENT = Pattern.compile("hidden:(\\d{8})");

  /** A placeholder of a recording, or a reference to a saved output or a variable of the shell. */
  private static final Pattern NO_VALUE =
      Pattern.compile("(?s)hidden-\\d+[x\n]*|\\$([A-Z][A-Z0-9_]*|\\{\\w+}|\\(.*)");

  private static final Pattern VARIABLE_IN_TEXT =
      Pattern.compile("(?m)(?<!\\S)([A-Z][A-Z0-9_]*)=(\"[^\"\n]*\"|'[^'\n]*'|[^\\s;'\"]+)");

  /** The variables that say where something is, which a simulated program may need. */
  private static final Pattern PUBLIC_VARIABLE =
      Pattern.compile(
          "(?i)(.*[_.])?(HOSTS?|(HOST|USER)?NAME|SERVERS?|ADDR(ESS)?|PORT|SERVICE|NAMESPACE|USER|DB"
              + "|DATABASE|FILE|DIR|PATH|IMAGE|TAG|VERSION)");

  /** The labels and annotations that clients and controllers act on. */
  private static final Pattern PUBLIC_LABEL =
      Pattern.compile(
          "com\\.docker\\.|(dev\\.)?swarmsim\\.|([a-z]+\\.)?(beta\\.)?(kubernetes\\.io|helm\\.sh)/");

  /** An address without a token, or a value that has a placeholder already. */
  private static final Pattern PUBLIC_VALUE =
      Pattern.compile(
          "(?s)(\\w+://[\\w.-]+(:\\d{1,5})?|[\\w.-]+:\\d{1,5})(/[a-z]{0,15})*+|.*hidden[-:]\\d.*");

  /** The sign of a value that is put together from others. */
  private static final Pattern REFERENCE = Pattern.compile("\\$[{(]|\\$[A-Z_]{2}|\\{\\{");

  private record NamedValue(String name, String value) {}

  /** For a recording, selects the values of variables to hide. Empty for a saved session. */
  private final Optional<Predicate<String>> recording;

  private final Map<NamedValue, Integer> numbers = new LinkedHashMap<>();
  private final Set<String> passwords = new HashSet<>();
  private final Map<String, String> sameLengths = new LinkedHashMap<>();

  /** The variables from which a password takes its value. */
  private final Set<String> variables = new HashSet<>();

  SecretPlaceholders(Optional<Predicate<String>> recording) {
    this.recording = recording;
  }

  boolean isForRecording() {
    return recording.isPresent();
  }

  boolean isPasswordName(String name) {
    return PASSWORD_NAME.matcher(name).find() || variables.contains(name);
  }

  /** Returns the placeholder of a value. It is valid as a label, in a URL and in a shell. */
  String of(String value) {
    if (value.isEmpty() || SWARM_TOKEN.matcher(value).matches() || HiddenValues.isHidden(value)) {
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

  /** Returns what a recording has of a variable's value, which may be a secret under any name. */
  String ofVariable(String name, String value) {
    if (REFERENCE.matcher(value).find() && !PUBLIC_VARIABLE.matcher(name).matches()) {
      return inWords(value);
    }

    boolean isPublic =
        COMMON.matcher(value).matches()
            || PUBLIC_VARIABLE.matcher(name).matches()
            || PUBLIC_VALUE.matcher(value).matches()
            || SWARM_TOKEN.matcher(value).matches()
            || HiddenValues.isHidden(value);
    return isPublic || recording.filter(hides -> hides.test(value)).isEmpty()
        ? value
        : ofSameLength(value);
  }

  /**
   * Returns what a recording has of a command, a label or a value with references: its syntax and
   * its plain words. Each other word, and each default of a variable, is treated as a variable.
   */
  String inWords(String text) {
    if (recording.isEmpty()) {
      return text;
    }

    String withDefaults =
        DEFAULT_VALUE
            .matcher(text)
            .replaceAll(found -> {
              String name = found.group(2);
              String value = found.group(3);
              return Matcher.quoteReplacement(
                  found.group(1) + (isPasswordName(name) ? of(value) : ofVariable(name, value)));
            });
    return WORD.matcher(withDefaults)
        .replaceAll(found -> {
          String word = found.group(2);
          String shown = isPlain(word) ? word : ofVariable("", word);
          return Matcher.quoteReplacement(Objects.toString(found.group(1), "") + shown);
        });
  }

  /** Returns what a recording has of a Docker label or an annotation. */
  String ofLabel(String name, String value) {
    return PUBLIC_LABEL.matcher(name).lookingAt() ? value : inWords(value);
  }

  private static boolean isPlain(String word) {
    return PLAIN_WORD.matcher(word).matches() || Utilities.isProgram(word);
  }

  /**
   * Returns what a recording has of a document that does not parse. Any word in it may be a secret,
   * so only its keys and punctuation stay, which decide the parser's error.
   */
  String inBrokenDocument(String text) {
    String hidden =
        BROKEN_PART
            .matcher(text)
            .replaceAll(found -> {
              String word = found.group(1);
              if (word == null) {
                return Matcher.quoteReplacement(found.group());
              }
              // A name or a number has another meaning in the rest of the recording.
              return isPlain(word) ? "x".repeat(word.length()) : of(word);
            });
    if (!hidden.equals(text)) {
      // Its passwords, and the whole text, may occur in other places too.
      inText(text);
      of(text);
    }
    return hidden;
  }

  /** Hides the logins in the end of a command, which follows a given beginning. */
  String inLogins(String beginning, String end) {
    String hidden = end;
    for (Pattern login : LOGINS) {
      hidden =
          login
              .matcher(beginning + hidden)
              .replaceAll(found -> {
                String start = found.group().substring(0, found.start(1) - found.start());
                boolean isNew =
                    found.start(1) >= beginning.length()
                        && !sameLengths.containsValue(found.group(1));
                return Matcher.quoteReplacement(isNew ? start + of(found.group(1)) : found.group());
              })
              .substring(beginning.length());
    }
    return hidden;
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

  /** Hides the passwords in a text that is in base64. Anything else stays as it is. */
  String inBase64(String base64) {
    try {
      ByteString bytes = ByteString.copyFrom(Base64.getDecoder().decode(base64));
      return bytes.isValidUtf8()
          ? Base64.getEncoder()
              .encodeToString(
                  SecretDocument.hideAny(this, bytes.toStringUtf8())
                      .getBytes(StandardCharsets.UTF_8))
          : base64;
    } catch (IllegalArgumentException malformed) {
      return base64;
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
      String script = inText("; " + word).substring(2);
      // After -c, a single word may be a file or a container.
      return script.contains(" ") ? inWords(script) : script;
    }
    Matcher pair = ASSIGNMENT.matcher(word);
    if (!pair.matches()) {
      return other.apply(word);
    }
    String start = word.substring(0, pair.start(2));
    if (isPasswordName(pair.group(1))) {
      return start + ofPassword(pair.group(2));
    }
    if (word.startsWith("-") && !pair.group(2).startsWith("-")) {
      return start + inWord(pair.group(1), pair.group(2), other);
    }

    String value = other.apply(pair.group(2));
    if (previous.matches("--(container-)?label(-add)?")) {
      return start + ofLabel(pair.group(1), value);
    }
    boolean isVariable =
        previous.matches("-e|--env(-add)?|--build-arg") || pair.group(1).matches("[A-Z][A-Z0-9_]*");
    return start + (isVariable ? ofVariable(pair.group(1), value) : value);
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
    return VARIABLE_IN_TEXT
        .matcher(inLogins("", hidden + text.substring(end)))
        .replaceAll(variable -> {
          String value = variable.group(2).replaceAll("^[\"']|[\"']$", "");
          String shown = variable.group(2).replace(value, ofVariable(variable.group(1), value));
          return Matcher.quoteReplacement(variable.group(1) + "=" + shown);
        });
  }
}
