package dev.swarmsim.simulator.base.text;

/** Matches names against patterns in which {@code *} stands for any text. */
public final class Wildcards {
  private Wildcards() {}

  public static boolean match(String pattern, String name) {
    String[] parts = pattern.split("\\*", -1);
    if (parts.length == 1 || !name.startsWith(parts[0])) {
      return pattern.equals(name);
    }
    int next = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = name.indexOf(parts[i], next);
      if (found < 0) {
        return false;
      }
      next = found + parts[i].length();
    }
    return name.substring(next).endsWith(parts[parts.length - 1]);
  }
}
