package dev.swarmsim.cli.command;

import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Process context of a command: environment, terminal, standard input and interruption.
 *
 * @param environment environment variables
 * @param outputIsTerminal whether standard output goes to a terminal
 * @param errorsAreTerminal whether standard error goes to a terminal
 * @param inputIsTerminal whether standard input is a terminal
 * @param input standard input
 * @param interrupted whether Ctrl-C was pressed: finish the current work and start nothing new
 * @param command the command that starts swarmsim, for printing follow-up commands
 */
public record CliContext(
    SortedMap<String, String> environment,
    boolean outputIsTerminal,
    boolean errorsAreTerminal,
    boolean inputIsTerminal,
    InputStream input,
    BooleanSupplier interrupted,
    String command) {

  /** Returns a context without terminal, environment, input or interruption. */
  public static CliContext none() {
    return new CliContext(
        new TreeMap<>(),
        false,
        false,
        false,
        InputStream.nullInputStream(),
        () -> false,
        "swarmsim");
  }

  /** Returns standard input for a dialogue, in which each line is available once it is typed. */
  public Reader keyboard() {
    return new InputStreamReader(input, StandardCharsets.UTF_8);
  }

  /**
   * Returns whether to print colours. {@code --color} takes precedence, then a non-empty {@code
   * NO_COLOR} or {@code CLICOLOR_FORCE}, then whether the output is a terminal that supports
   * colour.
   */
  public boolean colours(ColourMode mode) {
    return switch (mode) {
      case ALWAYS -> true;
      case NEVER -> false;
      case AUTO ->
          !has("NO_COLOR")
              && (has("CLICOLOR_FORCE")
                  || (outputIsTerminal && !"dumb".equals(environment.get("TERM"))));
    };
  }

  /** Returns whether standard output goes to a terminal or may go to the log of a build server. */
  boolean outputIsDisplayed() {
    return outputIsTerminal
        || Stream.of("CI", "GITHUB_ACTIONS", "TF_BUILD", "TEAMCITY_VERSION", "JENKINS_URL")
            .anyMatch(this::has);
  }

  private boolean has(String variable) {
    return !environment.getOrDefault(variable, "").isEmpty();
  }
}
