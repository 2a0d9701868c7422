package dev.swarmsim.simulator.scenario.commandline;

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

  /** Regular expression for the end of a name that suggests a password. */
  public static final String NAME_ENDING =
      "(?i:pass(?:word|wd|phrase)?|_pwd|(?<!-)secret|token|_key)";

  /** One word of a command line, with its quotes. */
  public static final Pattern WORD =
      Pattern.compile("(?s)(?:'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|\\\\.|\\S)++");

  /** The path of a key, as in {@code ETCDCTL_KEY}, is no secret. */
  private static final String KEY_FILE = "(?:\\$\\w++)?/[\\w/-]++\\.key;?$";

  /** The rest of a word after the name of a variable, label or option that suggests a password. */
  private static final Pattern NAMED =
      Pattern.compile("(?s)" + NAME_ENDING + "=(?!['\"]?$|" + KEY_FILE + ")(.+)");

  private static final Pattern IN_URL = Pattern.compile("(://[^\\s/:@]*+:)[^\\s/@'\"]++@");

  private static final Pattern HTPASSWD_FLAGS = Pattern.compile("-[Bn]*+b[Bn]*+");

  private static final Pattern LITERAL = Pattern.compile("--from-literal=([^=]*+=)");
  private static final Pattern SECRET_KIND = Pattern.compile("(?i)secrets?(/.*)?");
  private static final Pattern SECRET_MANIFEST = Pattern.compile("kind\\W{1,8}Secret\\b");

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
              HTPASSWD_FLAGS.matcher(word(before, 2)).matches() && before.contains("htpasswd");
          return secret || hashed
              ? HIDDEN
              : hideSecretData(before, word).orElseGet(() -> hideValue(word));
        });
  }

  /** Hides a word of kubectl that holds the data of a secret; empty for any other word. */
  private static Optional<String> hideSecretData(List<String> before, String word) {
    String previous = word(before, 1);
    if (previous.equals("<<<")) {
      return Optional.of(HIDDEN).filter(hidden -> SECRET_MANIFEST.matcher(word).find());
    }
    List<String> start = before.subList(0, Math.min(before.size(), MAX_LEADING_WORDS));
    String plain = unquoted(word);
    Matcher literal =
        LITERAL.matcher(previous.equals("--from-literal") ? previous + "=" + plain : plain);
    if (literal.lookingAt() && start.contains("secret")) {
      return Optional.of(
          (previous.equals("--from-literal") ? literal.group(1) : literal.group()) + HIDDEN);
    } else if (!start.contains("patch")
        || start.stream().noneMatch(SECRET_KIND.asMatchPredicate())) {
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
          if (List.of("-p", "--password", "<<<").contains(word(before, 1))) {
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
    Matcher named = NAMED.matcher(word);
    // The quotes go too, since one of them may be in the hidden part.
    return named.find()
        ? unquoted(word.substring(0, named.start(1))) + HIDDEN
        : IN_URL.matcher(word).replaceAll("$1" + HIDDEN + "@");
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
