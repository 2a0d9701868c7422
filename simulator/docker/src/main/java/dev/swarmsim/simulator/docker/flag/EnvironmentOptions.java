package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.UserFiles;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Flags for a container's environment. Variables from files come first. */
public final class EnvironmentOptions {
  @Option(
      names = {"-e", "--env"},
      paramLabel = "NAME=VALUE",
      converter = Converters.Variable.class,
      description = "Variable for containers.")
  private List<String> variables = new ArrayList<>();

  @Option(
      names = "--env-file",
      paramLabel = "FILE",
      description = "File with a variable on each line.")
  private List<String> files = new ArrayList<>();

  /**
   * Returns all variables; a bare name takes its value from the user's environment.
   *
   * @throws DockerException if a file is missing or malformed
   */
  public List<String> read(UserFiles workspace) {
    List<String> all = new ArrayList<>();
    for (String file : files) {
      String text =
          workspace
              .read(file)
              .orElseThrow(
                  () -> DockerException.refusal("open " + file + ": no such file or directory"));
      text.lines()
          .map(String::stripLeading)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .forEach(line -> all.add(variable(line)));
    }
    all.addAll(variables);
    return UserEnvironment.filled(all);
  }

  /** Parses a line. Trailing spaces are dropped after a bare name and kept in a value. */
  private static String variable(String line) {
    int equals = line.indexOf('=');
    if (equals == 0) {
      throw DockerException.refusal(
          "poorly formatted environment: no variable name on line '" + line + "'");
    }
    String name = equals < 0 ? line : line.substring(0, equals);
    if (name.matches(".*[ \t].*")) {
      throw DockerException.refusal(
          "poorly formatted environment: variable '" + name + "' contains whitespaces");
    }
    return line;
  }
}
