package dev.swarmsim.cli.help;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints a usage error with a spelling suggestion and a pointer to the help. */
public final class UsageErrorHandler implements IParameterExceptionHandler {
  private final String command;

  /**
   * @param command the command that starts swarmsim
   */
  public UsageErrorHandler(String command) {
    this.command = command;
  }

  @Override
  public int handleParseException(ParameterException error, String[] arguments) {
    CommandLine line = error.getCommandLine();
    PrintWriter err = line.getErr();
    Optional<String> unmatched = unmatched(error);
    Optional<InvalidChoice> choice = InvalidChoice.of(error);
    err.println(
        InertText.of(
            "error: "
                + unmatched
                    .map(word -> message(line, word))
                    .or(() -> choice.map(InvalidChoice::message))
                    .orElseGet(() -> message(error))));
    intended(error)
        .or(() -> unmatched.flatMap(word -> Suggestions.nearest(word, candidates(line, word))))
        .or(() -> choice.flatMap(InvalidChoice::suggestion))
        .ifPresent(meant -> err.println("  did you mean: " + meant));
    err.println("  see: " + DockerCommandLine.quote(command) + help(line));
    return ExitCode.USAGE;
  }

  private Optional<String> intended(ParameterException error) {
    return error instanceof UnmatchedArgumentException words
            && error.getCommandLine().getParent() == null
            && !words.getUnmatched().isEmpty()
        ? IntendedCommand.of(words.getUnmatched())
            .map(meant -> DockerCommandLine.quote(command) + " " + meant)
        : Optional.empty();
  }

  private static String help(CommandLine line) {
    return line.getParent() == null ? " help all" : " " + line.getCommandName() + " --help";
  }

  private static Optional<String> unmatched(ParameterException error) {
    return error instanceof UnmatchedArgumentException unmatched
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

  private static String message(ParameterException error) {
    // picocli's messages name Java types and argument indexes, which mean nothing to users.
    String first =
        error
            .getMessage()
            .lines()
            .findFirst()
            .orElse("")
            .replaceFirst("positional parameter at index \\S+ \\((\\S+)\\)", "$1")
            .replaceFirst("is not (an int|a long)$", "is not a valid integer")
            .replaceFirst("is not a double$", "is not a number")
            .replace("required parameter for option", "value for option");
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
