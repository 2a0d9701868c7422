package dev.swarmsim.simulator.container.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Matches the patterns of a shell, with {@code * ? [a-z]}. A backslash quotes a character. */
public final class Wildcard {
  private static final String SPECIAL = "*?[\\";

  private Wildcard() {}

  /** Returns the pattern that matches only this text. */
  static String quote(String text) {
    var pattern = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      pattern.append(SPECIAL.indexOf(text.charAt(i)) < 0 ? "" : "\\").append(text.charAt(i));
    }
    return pattern.toString();
  }

  /** Returns the only text that a pattern matches; empty if it has a wildcard. */
  static Optional<String> literal(String pattern) {
    var text = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      char next = pattern.charAt(i);
      if (next == '*' || next == '?' || (next == '[' && endOfClass(pattern, i) > 0)) {
        return Optional.empty();
      }
      text.append(next == '\\' && i + 1 < pattern.length() ? pattern.charAt(++i) : next);
    }
    return Optional.of(text.toString());
  }

  public static boolean matches(String pattern, String text) {
    int at = 0;
    int afterStar = -1;
    int retry = 0;
    for (int read = 0; read < text.length(); ) {
      if (pattern.startsWith("*", at)) {
        afterStar = ++at;
        retry = read;
        continue;
      }
      at = at < pattern.length() ? afterMatch(pattern, at, text.charAt(read)) : -1;
      if (at >= 0) {
        read++;
      } else if (afterStar < 0) {
        return false;
      } else {
        at = afterStar;
        read = ++retry;
      }
    }
    return pattern.substring(at).replace("*", "").isEmpty();
  }

  /** Returns the position after one element of a pattern if that matches a character, or -1. */
  private static int afterMatch(String pattern, int at, char character) {
    char next = pattern.charAt(at);
    int end = next == '[' ? endOfClass(pattern, at) : -1;
    if (end > 0) {
      return inClass(pattern.substring(at + 1, end), character) ? end + 1 : -1;
    } else if (next == '\\' && at + 1 < pattern.length()) {
      return pattern.charAt(at + 1) == character ? at + 2 : -1;
    }
    return next == '?' || next == character ? at + 1 : -1;
  }

  private static int endOfClass(String pattern, int start) {
    return pattern.indexOf(']', start + 2);
  }

  private static boolean inClass(String members, char character) {
    if (members.contains("[:")) {
      throw new IllegalArgumentException("the pattern [" + members + "]] is not supported");
    }
    boolean negated = members.startsWith("!") || members.startsWith("^");
    for (int i = negated ? 1 : 0; i < members.length(); i++) {
      char low = members.charAt(i);
      if (members.startsWith("-", i + 1) && i + 2 < members.length()) {
        i += 2;
      }
      if (low <= character && character <= members.charAt(i)) {
        return !negated;
      }
    }
    return negated;
  }

  /** Returns the sorted paths that match a pattern. */
  static List<String> paths(String pattern, FileTree tree) {
    List<String> found = List.of("");
    String[] names = pattern.split("/", -1);
    for (int i = 0; i < names.length; i++) {
      String separator = i + 1 < names.length ? "/" : "";
      String part = names[i];
      Optional<String> fixed = literal(part);
      var longer = new ArrayList<String>();
      for (String directory : found) {
        for (String name :
            fixed.map(List::of).orElseGet(() -> tree.namesForPattern(directory, part))) {
          boolean hidden = name.startsWith(".") && !names[i].startsWith(".");
          if (fixed.isPresent() || (!hidden && matches(names[i], name))) {
            longer.add(directory + name + separator);
          }
        }
      }
      found = longer;
    }
    return found.stream().filter(tree::exists).toList();
  }
}
