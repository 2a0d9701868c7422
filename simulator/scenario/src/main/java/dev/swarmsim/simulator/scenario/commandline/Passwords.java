package dev.swarmsim.simulator.scenario.commandline;

import dev.swarmsim.simulator.base.text.SecretRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes passwords from the text of a docker or kubectl command, for logs and reports. It accepts
 * any text, also a line that does not parse or a message that quotes one.
 */
public final class Passwords {
  /** Stands for a password. */
  public static final String HIDDEN = "***";

  /** One word of a command line, with its quotes. */
  public static final Pattern WORD =
      Pattern.compile("(?s)(?:'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|\\\\.|\\S)++");

  private static final Pattern LITERAL = Pattern.compile("--from-literal=([^=]*+=)");

  /** Bounds the search for a command's name, which is repeated for each word. */
  private static final int MAX_LEADING_WORDS = 64;

  private Passwords() {}

  /**
   * Hides the password of {@code login} and {@code htpasswd}, the input of {@code secret create},
   * the data of Kubernetes' secrets, passwords in URLs, and values whose name ends like {@code
   * DB_PASSWORD} or {@code API_TOKEN}.
   */
  public static String hide(String line) {
    return replace(
        hideLogin(line),
        (before, word) -> {
          boolean secret =
              word(before, 1).equals("<<<")
                  && before.contains("secret")
                  && before.contains("create");
          boolean hashed =
              SecretRules.HTPASSWD_FLAGS.matcher(word(before, 2)).matches()
                  && before.contains("htpasswd");
          return secret || hashed
              ? HIDDEN
              : hideSecretData(before, word).orElseGet(() -> hideValue(word));
        });
  }

  /** Hides a word of kubectl that holds the data of a secret; empty for any other word. */
  private static Optional<String> hideSecretData(List<String> before, String word) {
    String previous = word(before, 1);
    if (previous.equals("<<<")) {
      return Optional.of(HIDDEN).filter(_ -> SecretRules.SECRET_MANIFEST.matcher(word).find());
    }
    List<String> start = before.subList(0, Math.min(before.size(), MAX_LEADING_WORDS));
    String plain = unquoted(word);
    Matcher literal =
        LITERAL.matcher(previous.equals("--from-literal") ? previous + "=" + plain : plain);
    if (literal.lookingAt() && start.contains("secret")) {
      return Optional.of(
          (previous.equals("--from-literal") ? literal.group(1) : literal.group()) + HIDDEN);
    } else if (!start.contains("patch")
        || start.stream().noneMatch(SecretRules.SECRET_RESOURCE.asMatchPredicate())) {
      return Optional.empty();
    } else if (previous.equals("-p") || previous.equals("--patch")) {
      return Optional.of(HIDDEN);
    }
    return Stream.of("--patch=", "-p")
        .filter(flag -> plain.startsWith(flag) && !plain.equals(flag))
        .findFirst()
        .map(flag -> flag + HIDDEN);
  }

  /** Hides only the password of {@code login}: its option, or its standard input. */
  public static String hideLogin(String line) {
    if (!line.contains("login")) {
      return line;
    }
    return replace(
        line,
        (before, word) -> {
          if (!isLogin(before) || word.matches("''|\"\"|'\r?\n'")) {
            return word;
          }
          if (SecretRules.LOGIN_FLAG.matcher(word(before, 1)).matches()) {
            return HIDDEN;
          }
          String plain = unquoted(word);
          return plain.matches("(?s)(-p|--password=).+")
              ? (plain.startsWith("-p") ? "-p" : "--password=") + HIDDEN
              : word;
        });
  }

  /** Returns whether the command is {@code login}, and not one that has it as an argument. */
  private static boolean isLogin(List<String> before) {
    List<String> start = before.subList(0, Math.min(before.size(), MAX_LEADING_WORDS));
    return start.subList(start.indexOf("docker") + 1, start.size()).stream()
        .dropWhile(DockerCommandLine::isAssignment)
        .findFirst()
        .filter("login"::equals)
        .isPresent();
  }

  private static String hideValue(String word) {
    Matcher named = SecretRules.NAMED_PASSWORD.matcher(word);
    // The quotes go too, since one of them may be in the hidden part.
    return named.find()
        ? unquoted(word.substring(0, named.start(1))) + HIDDEN
        : SecretRules.URL_PASSWORD.matcher(word).replaceAll("$1" + HIDDEN + "@");
  }

  private static String word(List<String> before, int back) {
    return before.size() < back ? "" : before.get(before.size() - back);
  }

  private static String unquoted(String word) {
    return word.replace("'", "").replace("\"", "");
  }

  /** Replaces each word, given the unquoted words before it. */
  private static String replace(String line, BiFunction<List<String>, String, String> change) {
    var before = new ArrayList<String>();
    return WORD.matcher(line)
        .replaceAll(found -> {
          String changed = change.apply(before, found.group());
          before.add(unquoted(found.group()));
          return Matcher.quoteReplacement(changed);
        });
  }
}
