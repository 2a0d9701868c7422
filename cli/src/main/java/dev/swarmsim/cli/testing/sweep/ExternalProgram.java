package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.server.sweep.Program;
import dev.swarmsim.server.sweep.SweepException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** A program from the command line, which runs as a tree of processes. */
record ExternalProgram(
    List<String> command, ProgramEnvironment environment, WorkingDirectory directory)
    implements Program {
  @Override
  public Running start(Address cluster, Consumer<String> output) {
    Path copy = directory.prepare(cluster.directory());
    try {
      Map<String, String> variables = environment.prepare(cluster, copy);
      var arguments = new ArrayList<>(directory.redirect(command, copy));
      arguments.replaceAll(argument -> ProgramEnvironment.expand(argument, variables));
      var builder =
          new ProcessBuilder(arguments).directory(copy.toFile()).redirectErrorStream(true);
      builder.environment().clear();
      builder.environment().putAll(variables);
      Process process = spawn(builder);
      process.getOutputStream().close();
      String mark = ProgramEnvironment.MARK + "=" + variables.get(ProgramEnvironment.MARK);
      return new ProcessTree(process, mark, output);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * Starts one process at a time. Until a new process has executed its program, it holds the files
   * that other threads were copying, and executing one of those would fail with ETXTBSY.
   */
  private Process spawn(ProcessBuilder builder) {
    try {
      synchronized (ExternalProgram.class) {
        return builder.start();
      }
    } catch (IOException failed) {
      String why =
          Objects.requireNonNullElse(failed.getCause(), failed)
              .getMessage()
              .replaceFirst("(?s)^(?:error=\\d+, |Exec failed, error: \\d+ \\()([^)]*).*", "$1");
      throw new SweepException(
          "cannot start \"%s\": %s; give an executable file, such as ./deploy.sh, and each of its arguments as a word of its own"
              .formatted(command.getFirst(), why));
    }
  }

  @Override
  public List<String> notes() {
    var notes = new ArrayList<>(environment.notes());
    notes.addAll(directory.notes());
    return notes;
  }

  @Override
  public Optional<String> hint() {
    return directory.linkHint();
  }
}
