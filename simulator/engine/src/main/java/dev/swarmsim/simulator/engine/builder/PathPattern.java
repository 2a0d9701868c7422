package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.simulator.base.archive.FileTrees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A path with the wildcards of Go's {@code filepath.Match}, and {@code **} for any number of
 * directories. Matching never backtracks more than once per position.
 */
final class PathPattern {
  private final List<String> elements;

  PathPattern(String pattern) {
    this.elements = elements(FileTrees.resolve("/", pattern));
  }

  private static List<String> elements(String path) {
    return Stream.of(path.split("/", -1)).filter(name -> !name.isEmpty()).toList();
  }

  static boolean hasWildcard(String text) {
    return text.contains("*") || text.contains("?") || text.contains("[");
  }

  /** Returns the path or its highest parent directory that matches. */
  Optional<String> match(String path) {
    List<String> names = elements(path);
    // reached[n]: the elements so far match the first n names.
    var reached = new boolean[names.size() + 1];
    reached[0] = true;
    for (String element : elements) {
      var next = new boolean[reached.length];
      for (int n = 0; n < next.length; n++) {
        next[n] =
            element.equals("**")
                ? reached[n] || (n > 0 && next[n - 1])
                : n > 0 && reached[n - 1] && matches(element, names.get(n - 1));
      }
      reached = next;
    }
    for (int n = 1; n < reached.length; n++) {
      if (reached[n]) {
        return Optional.of("/" + String.join("/", names.subList(0, n)));
      }
    }
    return Optional.empty();
  }

  private static boolean matches(String pattern, String name) {
    int at = 0;
    int afterStar = -1;
    int retry = 0;
    int read = 0;
    while (read < name.length()) {
      int next = consume(pattern, at, name.charAt(read));
      if (pattern.startsWith("*", at)) {
        afterStar = ++at;
        retry = read;
      } else if (next >= 0) {
        at = next;
        read++;
      } else if (afterStar >= 0) {
        at = afterStar;
        read = ++retry;
      } else {
        return false;
      }
    }
    return pattern.substring(at).chars().allMatch(rest -> rest == '*');
  }

  /** Returns the position after the token that matches a character; -1 if it does not match. */
  private static int consume(String pattern, int at, char actual) {
    if (at == pattern.length()) {
      return -1;
    }
    char token = pattern.charAt(at);
    int close = token == '[' ? pattern.indexOf(']', at) : -1;
    if (close > 0) {
      return inClass(pattern.substring(at + 1, close), actual) ? close + 1 : -1;
    }
    if (token == '\\') {
      return pattern.startsWith(String.valueOf(actual), at + 1) ? at + 2 : -1;
    }
    return token == '?' || token == actual ? at + 1 : -1;
  }

  private static boolean inClass(String members, char actual) {
    boolean negated = members.startsWith("^");
    int at = negated ? 1 : 0;
    while (at < members.length()) {
      int last = at + 2 < members.length() && members.charAt(at + 1) == '-' ? at + 2 : at;
      if (members.charAt(at) <= actual && actual <= members.charAt(last)) {
        return !negated;
      }
      at = last + 1;
    }
    return negated;
  }
}
