package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.base.text.Prose;

/** Number of arguments that a command accepts, with docker's error messages. */
public record ArgumentCount(int min, int max) {
  public static ArgumentCount atLeast(int count) {
    return new ArgumentCount(count, Integer.MAX_VALUE);
  }

  /**
   * Counts the arguments of a usage line without its command, such as {@code [OPTIONS] IMAGE
   * [ARG...]}.
   */
  static ArgumentCount shownBy(String usage) {
    int min = 0;
    int max = 0;
    for (String word : usage.replace(" | ", "|").split(" ", -1)) {
      if (!word.isEmpty() && !word.equals("[OPTIONS]")) {
        max++;
        min += word.startsWith("[") && word.endsWith("]") ? 0 : 1;
      }
    }
    return new ArgumentCount(min, usage.contains("...") ? Integer.MAX_VALUE : max);
  }

  /**
   * Validates the number of arguments.
   *
   * @throws DockerException if there are too few or too many
   */
  public void check(int count, Subcommand command) {
    if (count >= min && count <= max) {
      return;
    }
    String name = command.name();
    // Commands that take «at least» some say See, the others say Run (docker 28.2).
    String verb = max == Integer.MAX_VALUE ? "See" : "Run";
    throw DockerException.refusal(
        "docker: '%s' %s%n%nUsage:  %s%n%n%s '%s --help' for more information"
            .formatted(name, demand(), command.usage(), verb, name)
            .replace(System.lineSeparator(), "\n"));
  }

  private String demand() {
    if (max == 0) {
      return "accepts no arguments";
    }
    if (min == max) {
      return "requires " + Prose.count(min, "argument");
    }
    if (min > 0 && max < Integer.MAX_VALUE) {
      return "requires at least " + min + " and at most " + Prose.count(max, "argument");
    }
    return max == Integer.MAX_VALUE
        ? "requires at least " + Prose.count(min, "argument")
        : "requires at most " + Prose.count(max, "argument");
  }
}
