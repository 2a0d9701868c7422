package dev.swarmsim.cli;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.cli.text.LineFeedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/** Entry point: connects the commands to the terminal, the environment and the simulator. */
public final class Main {
  private Main() {}

  /** Runs the command line and exits with an {@link ExitCode}. */
  public static void main(String[] arguments) {
    Runtime.getRuntime().exit(run(arguments));
  }

  /** Runs a command line in this process and returns its {@link ExitCode}. */
  static int run(String... arguments) {
    // Output is compared and replayed, so number formats must not depend on the locale.
    Locale.setDefault(Locale.ROOT);
    var interrupt = InterruptHandler.install();
    try {
      return execute(context(interrupt), arguments);
    } finally {
      interrupt.finished();
    }
  }

  private static int execute(CliContext context, String... arguments) {
    var output = new StandardOutput();
    LineFeedWriter err = writer(new FileOutputStream(FileDescriptor.err));
    String checks = context.environment().getOrDefault(CheckClassPath.VARIABLE, "");
    if (!checks.isEmpty()) {
      try {
        Thread.currentThread().setContextClassLoader(CheckClassPath.open(checks));
      } catch (UserErrorException invalid) {
        err.println(InertText.of("error: " + invalid.getMessage()));
        return invalid.exitCode();
      }
    }
    int exitCode = new Swarmsim(simulator(), context).execute(writer(output), err, arguments);
    Optional<String> loss = output.loss();
    loss.ifPresent(why -> err.println("error: cannot write all of the output: " + why));
    return loss.isPresent() && exitCode == ExitCode.SUCCESS ? ExitCode.USAGE : exitCode;
  }

  /** Returns the simulator that commands use. */
  private static Simulator simulator() {
    return new WorldSimulator();
  }

  private static CliContext context(InterruptHandler interrupt) {
    // The launcher detects which streams are terminals; Java cannot check them separately.
    List<String> terminals = List.of(System.getProperty("swarmsim.terminals", "").split(","));
    return new CliContext(
        new TreeMap<>(System.getenv()),
        terminals.contains("out"),
        terminals.contains("err"),
        terminals.contains("in"),
        System.in,
        interrupt::pressed,
        System.getProperty("swarmsim.command", "swarmsim"));
  }

  private static LineFeedWriter writer(OutputStream stream) {
    return new LineFeedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
  }
}
