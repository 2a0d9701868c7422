package dev.swarmsim.cli;

import dev.swarmsim.simulator.scenario.text.Suggestions;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints a usage error with a spelling suggestion and a pointer to the help. */
final class UsageMistakes implements IParameterExceptionHandler {
  private final String command;

  /**
   * @param command the command that starts swarmsim
   */
  UsageMistakes(String command) {
    this.command = command;
  }

  @Override
  public int handleParseException(ParameterException mistake, String[] arguments) {
    CommandLine line = mistake.getCommandLine();
    PrintWriter err = line.getErr();
    Optional<String> unmatched = unmatched(mistake);
    Optional<Choice> choice = Choice.of(mistake);
    err.println(
        "error: "
            + unmatched
                .map(word -> message(line, word))
                .or(() -> choice.map(Choice::message))
                .orElseGet(() -> message(mistake)));
    unmatched
        .flatMap(word -> Suggestions.nearest(word, candidates(line, word)))
        .or(() -> choice.flatMap(Choice::suggestion))
        .ifPresent(meant -> err.println("  did you mean: " + meant));
    err.println("  see: " + ShellWords.quote(command) + subcommand(line) + " --help");
    return ExitCode.USAGE;
  }

  private static String subcommand(CommandLine line) {
    return line.getParent() == null ? "" : " " + line.getCommandName();
  }

  private static Optional<String> unmatched(ParameterException mistake) {
    return mistake instanceof UnmatchedArgumentException unmatched
        ? unmatched.getUnmatched().stream().findFirst()
        : Optional.empty();
  }

  private static String message(CommandLine line, String word) {
    if (word.startsWith("-")) {
      return "unknown option \"" + word + "\"";
    }
    return line.getSubcommands().isEmpty()
        ? "unexpected argument \"" + word + "\""
        : "unknown command \"" + word + "\"";
  }

  private static String message(ParameterException mistake) {
    String first = mistake.getMessage().lines().findFirst().orElse("");
    return first.isEmpty()
        ? "invalid command line"
        : Character.toLowerCase(first.charAt(0)) + first.substring(1);
  }

  private static List<String> candidates(CommandLine line, String word) {
    if (!word.startsWith("-")) {
      return List.copyOf(line.getSubcommands().keySet());
    }
    return line.getCommandSpec().options().stream()
        .flatMap(option -> Arrays.stream(option.names()))
        .filter(name -> name.startsWith("--"))
        .sorted()
        .toList();
  }
}
