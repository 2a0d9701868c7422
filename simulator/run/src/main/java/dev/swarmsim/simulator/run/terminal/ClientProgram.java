package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.machine.ConsoleClient;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** Runs docker, kubectl or a tool of etcd as a program of the shell, and serves as its console. */
final class ClientProgram implements CommandConsole {
  /** How much of its output the observers of a command get. */
  private static final int MAX_OBSERVED_CHARACTERS = 1 << 16;

  private static final long RETRY_NANOS = 1_000_000_000L;
  private static final int MAX_RETRIES = 100;

  /** Docker's unsimulated variables, each with a pattern of the values that change nothing. */
  private static final Map<String, String> DOCKER_VARIABLES =
      new TreeMap<>(
          Map.of(
              "DOCKER_CONTEXT",
              "|default",
              "DOCKER_API_VERSION",
              "",
              "DOCKER_CONTENT_TRUST",
              "|0|false"));

  private final ProgramCall call;
  private final TerminalMachine machine;
  private final List<String> arguments;
  private final StringBuilder stdout = new StringBuilder();
  private final StringBuilder stderr = new StringBuilder();
  private Optional<String> input = Optional.empty();
  private Optional<Gap> gap = Optional.empty();
  private Optional<ContainerLogin> login = Optional.empty();

  private ClientProgram(ProgramCall call, TerminalMachine machine, List<String> arguments) {
    this.call = call;
    this.machine = machine;
    this.arguments =
        call.name().equals(EngineClient.NAME) ? withAbsoluteMounts(arguments) : arguments;
  }

  static CompletableFuture<Integer> start(ProgramCall call) {
    return call.turn()
        .thenCompose(_ -> DockerHosts.connect(call, (on, words) -> act(call, on, words)));
  }

  /**
   * Makes relative mount sources such as {@code ./data} absolute. The simulated docker resolves
   * them against the home directory, and does not know the shell's working directory.
   */
  private List<String> withAbsoluteMounts(List<String> words) {
    String directory = call.files().resolve(".");
    var changed = new ArrayList<>(words);
    for (int i = 1; i < words.size() && !directory.equals(ShellLogins.HOME); i++) {
      if ((words.get(i - 1) + " " + words.get(i))
          .matches("(?s)(-v|--volume|--mount) .*|.* --(volume|mount)=.*")) {
        changed.set(
            i,
            words
                .get(i)
                .replaceFirst(
                    "(^|^--volume=|\\b(?:source|src)=)\\.(?=[/:,]|$)",
                    "$1" + Matcher.quoteReplacement(directory)));
      }
    }
    if (!changed.equals(words)) {
      machine.line().usedShell();
    }
    return changed;
  }

  private static CompletableFuture<Integer> act(
      ProgramCall call, TerminalMachine machine, List<String> arguments) {
    return machine.terminal().act(machine.line(), new ClientProgram(call, machine, arguments)::run);
  }

  private CompletableFuture<Integer> run() {
    DOCKER_VARIABLES.forEach(this::requireUsualValue);
    machine
        .system()
        .flatMap(own -> own.noteOnCommand(call.name(), arguments))
        .ifPresent(call::note);
    RequiredVariables.note(call, arguments).ifPresent(machine.line()::remark);
    if (call.isRedirected() || !call.variables().equals(machine.logins().environment())) {
      machine.line().usedShell();
    }
    String line = arguments.stream().map(DockerCommandLine::quote).collect(Collectors.joining(" "));
    long beganNanos = machine.nowNanos();
    Consumer<CommandClient.Result> observers =
        machine.cluster().setup().events().commandBegan(call.name(), machine.name(), line);
    Consumer<CommandClient.Result> listener =
        machine.line().listener().commandBegan(machine.name(), call.name() + " " + line);
    return attempt(line, MAX_RETRIES)
        .thenCompose(result -> {
          if (arguments.contains("compose") && arguments.contains("up")) {
            RequiredVariables.notes(machine, beganNanos).forEach(machine.line()::remark);
          }
          observers.accept(result);
          listener.accept(result);
          return end(result);
        });
  }

  /** Ends the line if the client has hit a gap, as the shell does for its own programs. */
  private CompletableFuture<Integer> end(CommandClient.Result result) {
    if (gap.isEmpty() || result.exitCode() == ShellLine.INTERRUPTED) {
      login
          .filter(_ -> result.exitCode() == 0)
          .ifPresent(asked -> ContainerShell.enter(call, machine.name(), asked));
      return CompletableFuture.completedFuture(result.exitCode());
    }
    String lacking = gap.get().sentence().replaceFirst("^swarmsim: ", "");
    boolean isShown =
        machine.line().output().stream().anyMatch(part -> part.text().contains(lacking));
    return call.endLine(
        "the line ends, because it needs what is not simulated" + (isShown ? "" : ": " + lacking));
  }

  private CompletableFuture<CommandClient.Result> attempt(String line, int retries) {
    TerminalLine.Listener listener = machine.line().listener();
    CommandClient client = machine.terminal().context().clients().apply(call.name());
    CommandClient.Running running =
        client instanceof ConsoleClient own
            ? own.start(machine.name(), listener.arguments(call.name(), arguments), this)
            : client.start(machine.name(), line);
    call.onInterrupt(running.interrupt());
    return running
        .result()
        .thenCompose(rest -> {
          print(rest.stdout());
          printError(rest.stderr());
          var result =
              new CommandClient.Result(rest.exitCode(), stdout.toString(), stderr.toString());
          if (rest.exitCode() != 1 || retries == 0 || !listener.retries(result.output())) {
            return CompletableFuture.completedFuture(result);
          }
          stdout.setLength(0);
          stderr.setLength(0);
          gap = Optional.empty();
          return call.sleep(RETRY_NANOS).thenCompose(_ -> attempt(line, retries - 1));
        });
  }

  private void requireUsualValue(String name, String usual) {
    String value = call.variables().getOrDefault(name, "");
    if (call.name().equals(EngineClient.NAME) && !value.matches(usual)) {
      throw new IllegalArgumentException(
          "%s=%s is not supported; unset it. For another machine, use -H".formatted(name, value));
    }
  }

  @Override
  public Optional<String> input() {
    if (input.isEmpty() && call.hasInput()) {
      input = Optional.of(call.input());
      machine.line().read("-", input.get());
    }
    return input;
  }

  @Override
  public Map<String, String> variables() {
    return call.variables();
  }

  @Override
  public void print(String text) {
    observe(stdout, text);
    call.print(text);
  }

  @Override
  public void printError(String text) {
    observe(stderr, text);
    call.printError(text);
  }

  private static void observe(StringBuilder stream, String text) {
    stream.append(text, 0, Math.min(text.length(), MAX_OBSERVED_CHARACTERS - stream.length()));
  }

  @Override
  public Optional<String> read(String path) {
    Optional<String> own = needFiles(() -> call.files().text(path));
    own.ifPresent(text -> machine.line().read(path, text));
    return own.or(() -> besideScenario(path).flatMap(machine.terminal().besideScenario()::content));
  }

  @Override
  public Optional<String> peek(String path) {
    return withFiles(() -> call.files().text(path));
  }

  @Override
  public String resolve(String path) {
    return call.files().resolve(path);
  }

  @Override
  public List<String> list(String directory) {
    String prefix = UnixPaths.asDirectory(call.files().resolve(directory));
    if (arguments.contains("build")) {
      call.files().readsAllOf(directory);
    }
    List<String> own =
        needFiles(() -> call.files().snapshot(directory)).keySet().stream()
            .filter(path -> path.startsWith(prefix) && !path.endsWith("/"))
            .map(path -> path.substring(prefix.length()))
            .toList();
    return own.isEmpty()
        ? besideScenario(directory).map(machine.terminal().besideScenario()::list).orElse(own)
        : own;
  }

  /**
   * Returns a path relative to the home directory, which stands for the scenario's directory; empty
   * for a path outside of it.
   */
  private Optional<String> besideScenario(String path) {
    return Optional.of(call.files().resolve(path))
        .filter(whole -> UnixPaths.isIn(whole, ShellLogins.HOME) && !whole.contains("\\"))
        .map(whole ->
            whole.equals(ShellLogins.HOME) ? "." : whole.substring(ShellLogins.HOME.length() + 1));
  }

  @Override
  public void write(String path, String content) {
    machine.line().usedShell();
    needFiles(() -> {
      call.files().write(FileChange.Kind.WRITE, path, content);
      return path;
    });
  }

  @Override
  public boolean isRedirected() {
    return call.isRedirected();
  }

  @Override
  public void lacks(Gap found) {
    if (found.stops()) {
      gap = found.after(gap);
    } else {
      call.omits(found);
    }
  }

  @Override
  public Optional<Gap> gap() {
    return gap;
  }

  @Override
  public boolean canEnter() {
    return call.endsTypedLine() && !call.hasInput() && !call.isRedirected();
  }

  @Override
  public void enter(ContainerLogin asked) {
    machine.line().usedShell();
    login = Optional.of(asked);
  }

  @Override
  public void missed(String name) {
    machine.system().flatMap(own -> own.absent(call.name(), name)).ifPresent(this::lacks);
  }

  @Override
  public void usesShell() {
    machine.line().usedShell();
  }

  @Override
  public void reserve(String path, String why) {
    machine.files().keepElsewhere(call.files().resolve(path), why);
  }

  /** Like {@link #withFiles}, and reports a path that is not simulated as a gap. */
  private <T> T needFiles(Supplier<T> access) {
    return withFiles(() -> {
      try {
        return access.get();
      } catch (IllegalArgumentException unsimulated) {
        lacks(new Gap(unsimulated.getMessage()));
        throw unsimulated;
      }
    });
  }

  /** Turns the errors of the shell's files into those that a client expects. */
  private <T> T withFiles(Supplier<T> access) {
    try {
      return call.files().withoutGaps(access);
    } catch (FileAccessException | IllegalArgumentException denied) {
      throw new UncheckedIOException(
          denied.getMessage(), new IOException(denied.getMessage(), denied));
    }
  }

  @Override
  public CompletableFuture<Optional<String>> edit(String name, String text) {
    return machine.line().edit(name, text);
  }
}
