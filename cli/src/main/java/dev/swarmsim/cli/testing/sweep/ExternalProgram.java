package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.sweep.Program;
import dev.swarmsim.sweep.SweepException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A program from the command line, which runs as a tree of processes. */
final class ExternalProgram implements Program {
  private final List<String> command;
  private final ProgramEnvironment environment;
  private final WorkingDirectory directory;
  private volatile boolean pushed;

  ExternalProgram(
      List<String> command, ProgramEnvironment environment, WorkingDirectory directory) {
    this.command = command;
    this.environment = environment;
    this.directory = directory;
  }

  @Override
  public void beforeRun(Path run, BooleanSupplier interrupted) throws InterruptedException {
    try {
      directory.acquire(run.toRealPath(), interrupted);
    } catch (IOException failed) {
      throw new SweepException(
          "cannot copy the project to \"%s\": %s; give another --out, or --share"
              .formatted(run, IoErrorText.of(failed)));
    }
  }

  @Override
  public void afterRun(Path run) throws IOException {
    if (GitRemotes.remove(run)) {
      pushed = true;
    }
    directory.release(run.toRealPath());
  }

  @Override
  public Running start(Address cluster, Consumer<String> output) {
    try {
      Path run = cluster.directory().getParent().toRealPath();
      Path copy = directory.of(run);
      TrialHome home = environment.home(cluster);
      UnaryOperator<String> redirect = text -> directory.redirect(home.redirect(text, copy), run);
      Map<String, String> variables = environment.prepare(cluster, copy, redirect);
      directory.leadTo(home.path(), run);
      WrapperScripts.install(run, variables);
      GitRemotes.install(run, variables);
      var arguments = new ArrayList<>(command);
      arguments.replaceAll(redirect);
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
  public Map<String, String> variables() {
    return environment.ofUser();
  }

  @Override
  public List<String> notes() {
    var notes = new ArrayList<>(environment.notes());
    notes.addAll(directory.notes());
    if (pushed) {
      notes.add(
          "Git pushed to a stand-in in each trial, so no hook or pipeline of your remote ran");
    }
    return notes;
  }
}
