package dev.swarmsim.simulator.container.shell;

import java.util.List;

/** The command {@code read}, which splits a line of the input into variables. */
final class ReadCommand {
  private ReadCommand() {}

  /** The status is 1 at the end of the input. */
  static ControlFlow run(Shell shell, List<String> words) {
    List<String> given = words.stream().filter(word -> !word.equals("-r")).toList();
    if (!given.stream().allMatch(name -> name.matches("[A-Za-z_]\\w*"))) {
      return ControlFlow.UNKNOWN;
    }
    List<String> names = given.isEmpty() ? List.of("REPLY") : given;
    String separators = given.isEmpty() ? "" : shell.scope().separators();
    return shell
        .stdin()
        .line(line -> {
          String rest = words.contains("-r") ? line : line.replaceAll("\\\\(.)", "$1");
          rest = withoutBlanks(rest, separators);
          for (String name : names.subList(0, names.size() - 1)) {
            int end = 0;
            while (end < rest.length() && separators.indexOf(rest.charAt(end)) < 0) {
              end++;
            }
            shell.scope().set(name, rest.substring(0, end));
            rest = withoutBlanks(rest.substring(end), separators);
            if (!rest.isEmpty() && separators.indexOf(rest.charAt(0)) >= 0) {
              rest = withoutBlanks(rest.substring(1), separators);
            }
          }
          shell.scope().set(names.getLast(), rest);
        });
  }

  private static String withoutBlanks(String text, String separators) {
    return separators.contains(" ") ? text.strip() : text;
  }
}
