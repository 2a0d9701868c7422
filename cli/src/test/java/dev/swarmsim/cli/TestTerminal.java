package dev.swarmsim.cli;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.text.LineFeedWriter;
import dev.swarmsim.simulator.engine.imported.HashKeys;
import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Runs command lines in-process and captures their output. */
public final class TestTerminal {
  /** Directories of scenarios. Tests run in the module's directory. */
  public static final String SCENARIOS = "src/test/resources/dev/swarmsim/cli/stories";

  public static final String ONE = SCENARIOS + "/one.yaml";
  public static final String MISTAKEN =
      "src/test/resources/dev/swarmsim/cli/mistaken/mistaken.yaml";

  static {
    // An import must not store its key in the developer's home directory.
    System.setProperty(
        HashKeys.PROPERTY, Path.of("target", "hash-keys").toAbsolutePath().toString());
  }

  private final Simulator simulator;
  private final SortedMap<String, String> environment = new TreeMap<>();
  private boolean terminal;
  private BooleanSupplier interrupted = () -> false;
  private String command = "swarmsim";
  private byte[] typed = {};
  private Predicate<String> interruptingError = _ -> false;

  /** Returns a terminal that keeps no failing runs, unless a test names a directory. */
  public TestTerminal(Simulator simulator) {
    this.simulator = simulator;
    environment.put("SWARMSIM_FAILURES", "off");
  }

  /** Simulates a terminal that supports colours. */
  public TestTerminal inTerminal() {
    terminal = true;
    return with("TERM", "xterm");
  }

  public TestTerminal with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  public TestTerminal interruptedWhen(BooleanSupplier pressed) {
    interrupted = pressed;
    return this;
  }

  /** Presses Ctrl-C once standard error has a text. */
  public TestTerminal interruptedAfterError(String text) {
    interruptingError = printed -> printed.contains(text);
    return this;
  }

  /** Sets the program's standard input. */
  public TestTerminal typing(String text) {
    return piping(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Sets the bytes of the program's standard input. */
  public TestTerminal piping(byte[] bytes) {
    typed = bytes;
    return this;
  }

  /** Sets the name under which the program was started. */
  public TestTerminal calling(String word) {
    command = word;
    return this;
  }

  public CommandResult type(String... arguments) {
    var out = new StringWriter();
    var err = new StringWriter();
    var context =
        new CliContext(
            environment,
            terminal,
            terminal,
            terminal,
            new ByteArrayInputStream(typed),
            () -> interrupted.getAsBoolean() || interruptingError.test(err.toString()),
            command);
    int exitCode =
        new Swarmsim(simulator, context)
            .execute(new LineFeedWriter(out), new LineFeedWriter(err), arguments);
    return new CommandResult(exitCode, out.toString(), err.toString());
  }

  /** Exit code and output of a command line. */
  public record CommandResult(int exitCode, String out, String err) {
    /** Returns the output line with that prefix; empty if there is none. */
    public String line(String start) {
      return out.lines().filter(line -> line.startsWith(start)).findFirst().orElse("");
    }

    /** Returns the output without padding. Golden files hold the layout. */
    public String unpadded() {
      return out.replaceAll(" {2,}", " ");
    }

    /** Returns the last line of the output. */
    public String lastLine() {
      return out.lines().reduce("", (_, later) -> later);
    }
  }
}
