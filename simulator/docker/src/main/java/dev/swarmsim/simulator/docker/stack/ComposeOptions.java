package dev.swarmsim.simulator.docker.stack;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.UserEnvironment;
import dev.swarmsim.simulator.docker.command.UserFiles;
import dev.swarmsim.simulator.docker.stackfile.Compose;
import dev.swarmsim.simulator.docker.stackfile.ComposeException;
import dev.swarmsim.simulator.docker.stackfile.ComposeLoader;
import dev.swarmsim.simulator.docker.stackfile.UnsetVariable;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import dev.swarmsim.simulator.scenario.FileText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The compose files of a command. */
public final class ComposeOptions {
  @Option(
      names = {"-c", "--compose-file"},
      paramLabel = "FILE",
      split = ",",
      description = "Compose file; later ones override earlier ones.")
  private List<String> files = new ArrayList<>();

  /** Rejects a command without a file. */
  void check() {
    if (files.isEmpty()) {
      throw DockerException.refusal("Specify a Compose file (with --compose-file)");
    }
  }

  /**
   * Returns the files, read and merged.
   *
   * @throws DockerException with docker's message
   */
  Compose load(CommandContext context, boolean interpolate) {
    return load(
        context.files(),
        context.environment(),
        context.stdin(),
        warning -> log(context, warning),
        UnsetVariable.Handler.NONE,
        interpolate);
  }

  /** Like {@link #load(CommandContext, boolean)}, outside a running command. */
  Compose load(
      UserFiles user,
      UserEnvironment environment,
      Optional<String> stdin,
      Consumer<String> log,
      UnsetVariable.Handler unset,
      boolean interpolate) {
    try {
      return new ComposeLoader(
              path ->
                  path.equals("-") ? stdin.map(piped -> FileText.of(path, piped)) : user.text(path),
              environment::lookup,
              log,
              unset)
          .load(files, interpolate);
    } catch (ComposeException rejected) {
      throw DockerException.refusal(rejected.getMessage());
    }
  }

  /** Prints a warning in the format of docker's logger without a terminal. */
  public static void log(CommandContext context, String warning) {
    String time = Rfc3339.text(context.clock().nowNanos()).replaceFirst("\\.\\d+", "");
    context.printError("time=\"" + time + "\" level=warning msg=" + Json.compact(warning));
  }
}
