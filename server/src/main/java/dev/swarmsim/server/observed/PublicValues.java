package dev.swarmsim.server.observed;

import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.imported.HiddenValues;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.regex.Pattern;

/** Decides which values need no placeholder: they are no secret, or the simulation needs them. */
final class PublicValues {
  private static final Pattern SWARM_TOKEN = Pattern.compile("SWM(TKN|KEY)-1-[\\w+/=-]+\\s*");

  private static final Pattern NO_PASSWORD =
      Pattern.compile(
          "(?i)true|false|yes|no|null|~|[|>][-+]?|\\$+\\{\\w+}|\\$\\(\\w+\\) *"
              + "|\\$+(?-i:[A-Z]+_[A-Z_]*)"
              + Passwords.NAME_ENDING);

  private static final Pattern PLAIN_WORD =
      Pattern.compile(
          "(?:\\P{Alnum}|(?:[a-z]{0,15}+(?:[A-Z][a-z]{2,15}+)*+|[A-Z]{1,15}|[a-z]{1,6}\\d{1,2}"
              + "|\\d{1,9}[a-zA-Z]{0,2}|h?\\d+x+|\\p{Alnum}{1,4})(?<=\\p{Alnum})(?!\\p{Alnum}))*+");

  private static final Pattern COMMON =
      Pattern.compile("(?s).{0,7}|[A-Za-z][a-z]{0,10}|(/[a-z.]{1,11})++/?");

  private static final Pattern PUBLIC_VARIABLE =
      Pattern.compile(
          "(?i)(.*[_.])?(HOSTS?|(HOST|USER)?NAME|SERVERS?|ADDR(ESS)?|PORT|SERVICE|NAMESPACE|USER|DB"
              + "|DATABASE|FILE|DIR|PATH|IMAGE|TAG|VERSION)");

  private static final Pattern PUBLIC_LABEL =
      Pattern.compile(
          "com\\.docker\\.|(dev\\.)?swarmsim\\.|([a-z]+\\.)?(beta\\.)?(kubernetes\\.io|helm\\.sh)/");

  /** An address without a token, or a value that has a placeholder already. */
  private static final Pattern PUBLIC_VALUE =
      Pattern.compile(
          "(?s)(\\w+://[\\w.-]+(:\\d{1,5})?|[\\w.-]+:\\d{1,5})(/[a-z]{0,15})*+|.*hidden[-:]\\d.*");

  private PublicValues() {}

  /** Returns whether the simulation has made a value itself: a swarm's token or key, or a hash. */
  static boolean isSimulated(String value) {
    return SWARM_TOKEN.matcher(value).matches() || HiddenValues.isHidden(value);
  }

  /** Returns whether a password is only a switch, a variable or the start of a block of YAML. */
  static boolean isNoPassword(String value) {
    return NO_PASSWORD.matcher(value).matches();
  }

  /** Returns whether a word has only names, numbers and placeholders between punctuation. */
  static boolean isPlain(String word) {
    return PLAIN_WORD.matcher(word).matches() || Utilities.isProgram(word);
  }

  /** Returns whether a value is too common to be searched for, such as {@code true} or a path. */
  static boolean isCommon(String value) {
    return COMMON.matcher(value).matches();
  }

  /** Returns whether a variable's name says that it holds a place, such as a host or a file. */
  static boolean namesPlace(String name) {
    return PUBLIC_VARIABLE.matcher(name).matches();
  }

  /** Returns whether a recording keeps the value of a variable whose name suggests no password. */
  static boolean isPublicVariable(String name, String value) {
    return isCommon(value)
        || namesPlace(name)
        || PUBLIC_VALUE.matcher(value).matches()
        || isSimulated(value);
  }

  /** Returns whether clients or controllers act on a label or an annotation. */
  static boolean isPublicLabel(String name) {
    return PUBLIC_LABEL.matcher(name).lookingAt();
  }
}
