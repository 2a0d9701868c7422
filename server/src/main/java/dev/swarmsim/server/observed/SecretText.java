package dev.swarmsim.server.observed;

import com.google.protobuf.ByteString;
import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.container.utility.Utilities;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the secrets in text that has no known structure: scripts, arguments and variables. */
final class SecretText {

  private static final Pattern VARIABLE = Pattern.compile("\\$[{(]?(\\w+)");
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([\\w./-]+)(?:==|!=|=)(.*)");

  private static final Pattern DEFAULT_VALUE = Pattern.compile("(\\$\\{(\\w+):?-)([^${}]+)(?=})");

  /**
   * A word of a command or a label, after the flag, origin of a URL or variable that it follows.
   */
  private static final Pattern WORD =
      Pattern.compile(
          "(-[a-zA-Z]|\\w++://[\\w.:-]++/|\\$\\{?\\w++(?::?[-+?])?)?+([^\\s'\"`;|&<>(){}\\[\\]$,=\\\\]*+)");

  /** In a document that does not parse: a key or an escape, or else, as the group, other text. */
  private static final Pattern BROKEN_PART =
      Pattern.compile(
          "(?m)^[ \\t-]*+[\\w./-]++:(?!\\S)|\\\\."
              // The wide range has the letters, marks and digits of other scripts.
              + "|([A-Za-z0-9\u00c0-\ud7ff][\\w\u00c0-\ud7ff+/=.-]*+)");

  private static final Pattern VARIABLE_IN_TEXT =
      Pattern.compile("(?m)(?<!\\S)([A-Z][A-Z0-9_]*)=(\"[^\"\n]*\"|'[^'\n]*'|[^\\s;'\"]+)");

  /** The sign of a value that is put together from others. */
  private static final Pattern REFERENCE = Pattern.compile("\\$[{(]|\\$[A-Z_]{2}|\\{\\{");

  private final SecretPlaceholders placeholders;

  /** The variables from which a password takes its value. */
  private final Set<String> variables = new HashSet<>();

  SecretText(SecretPlaceholders placeholders) {
    this.placeholders = placeholders;
  }

  SecretPlaceholders placeholders() {
    return placeholders;
  }

  boolean isPasswordName(String name) {
    return SecretRules.PASSWORD_NAME.matcher(name).find() || variables.contains(name);
  }

  /** Returns what a recording has of a variable's value, which may be a secret under any name. */
  String ofVariable(String name, String value) {
    if (SecretRules.PLACE_VARIABLE.matcher(name).matches()) {
      return value;
    } else if (REFERENCE.matcher(value).find()) {
      return inWords(value);
    }
    boolean isPublic =
        SecretRules.COMMON_VALUE.matcher(value).matches()
            || SecretRules.PUBLIC_VALUE.matcher(value).matches()
            || SecretPlaceholders.isSimulated(value);
    return isPublic ? value : placeholders.ofUnmarked(value);
  }

  private static boolean isPlain(String word) {
    return SecretRules.PLAIN_WORD.matcher(word).matches() || Utilities.isProgram(word);
  }

  /**
   * Returns what a recording has of a command, a label or a value with references: its syntax and
   * its plain words. Each other word, and each default of a variable, is treated as a variable.
   */
  String inWords(String text) {
    if (!placeholders.isForRecording()) {
      return text;
    }

    String withDefaults =
        DEFAULT_VALUE
            .matcher(text)
            .replaceAll(found -> {
              String name = found.group(2);
              String value = found.group(3);
              return Matcher.quoteReplacement(
                  found.group(1)
                      + (isPasswordName(name) ? placeholders.of(value) : ofVariable(name, value)));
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
    return SecretRules.PUBLIC_LABEL.matcher(name).lookingAt() ? value : inWords(value);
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
              return isPlain(word) ? "x".repeat(word.length()) : placeholders.of(word);
            });
    if (!hidden.equals(text)) {
      // Its passwords, and the whole text, may occur in other places too.
      inText(text);
      placeholders.of(text);
    }
    return hidden;
  }

  /** Hides the logins in the end of a command, which follows a given beginning. */
  String inLogins(String beginning, String end) {
    String hidden = end;
    for (Pattern login : SecretRules.LOGINS) {
      hidden =
          login
              .matcher(beginning + hidden)
              .replaceAll(found -> {
                String start = found.group().substring(0, found.start(1) - found.start());
                boolean isNew =
                    found.start(1) >= beginning.length()
                        && !placeholders.isPlaceholder(found.group(1));
                return Matcher.quoteReplacement(
                    isNew ? start + placeholders.of(found.group(1)) : found.group());
              })
              .substring(beginning.length());
    }
    return hidden;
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
    return SecretRules.NO_PASSWORD.matcher(value).matches() ? value : placeholders.of(value);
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
    Matcher found = SecretRules.PASSWORD_IN_TEXT.matcher(text);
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
