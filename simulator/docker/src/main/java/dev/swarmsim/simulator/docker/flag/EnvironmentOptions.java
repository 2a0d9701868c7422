package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.opts.EnvFile;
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
  public List<String> read(CommandContext context) {
    List<String> all = new ArrayList<>();
    for (String file : files) {
      String text =
          context
              .files()
              .text(file)
              .orElseThrow(
                  () -> DockerException.refusal("open " + file + ": no such file or directory"));
      try {
        all.addAll(EnvFile.parse(file, text, context.environment()::lookup));
      } catch (IllegalArgumentException invalid) {
        throw DockerException.refusal(invalid.getMessage());
      }
    }
    all.addAll(variables);
    return context.environment().complete(all);
  }
}
