package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.ScriptCommands;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.container.shell.ShellReader;
import dev.swarmsim.simulator.container.shell.ShellState;
import dev.swarmsim.simulator.run.client.ScenarioWorkspace;
import dev.swarmsim.simulator.run.client.ShellClient;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.steps.StageSteps;
import dev.swarmsim.simulator.run.steps.StepContext;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The terminal of one user, with a shell on each machine.
 *
 * <p>All its input is text, so that a journal, a scenario and a link hold it in the same way. Three
 * texts act as keys, and go to the newest line that still runs on the machine: {@code ^C}
 * interrupts it, {@code :q} closes its editor, and {@code :wq} saves the lines that follow it as
 * the editor's text.
 */
public final class ClusterTerminal implements ShellClient {
  /** The virtual time after which a typed line is interrupted: more than kubeadm may take. */
  public static final long TIMEOUT_NANOS = 1_200_000_000_000L;

  public static final int MAX_LINE_CHARACTERS = 1 << 19;
  public static final int MAX_RUNNING = 16;

  private static final Pattern KEY = Pattern.compile("(?s)\\^C\\s*|:q\\s*|:wq(\n.*)?");
  private static final Pattern STEP = Pattern.compile("\\{[\\w-]+:.*}");

  private final StepContext context;
  private final ScenarioWorkspace beside;
  private final ScenarioFiles files;
  private final MachineFiles.Quota quota = new MachineFiles.Quota();
  private final Map<String, ShellLogins> logins = new TreeMap<>();
  private final Map<String, MachineFiles> disks = new TreeMap<>();
  private final Map<String, Map<String, String>> defined = new TreeMap<>();
  private final List<TerminalLine> running = new ArrayList<>();
  private Consumer<TerminalLine> onLine = _ -> {};
  private Optional<TerminalLine> acting = Optional.empty();
  private TerminalRules rules = TerminalRules.NONE;
  private int faults;
  private int usesOfTcp;

  /** Creates a terminal whose machines have the inline files of a scenario in their home. */
  public ClusterTerminal(StepContext context, ScenarioFiles files) {
    this.context = context;
    this.files = files;
    this.beside =
        new ScenarioWorkspace(
            new ScenarioFiles(new TreeMap<>(), files.directory()),
            context.cluster().setup().events()::fileRead);
  }

  /** Returns whether a text is a key for a running line, such as {@code ^C}, and not a new line. */
  public static boolean isKey(String text) {
    return KEY.matcher(text).matches();
  }

  /** Returns whether a text ends inside a quote or a command, so that more lines must follow. */
  public static boolean isIncomplete(String text) {
    return !isKey(text)
        && text.length() <= MAX_LINE_CHARACTERS
        && ShellReader.isIncomplete(script(text));
  }

  /** Returns why the shell cannot read a text; empty if it can. */
  public static Optional<String> problem(String text) {
    if (text.length() > MAX_LINE_CHARACTERS) {
      return Optional.of("a line may have 512 Ki characters");
    }
    return isKey(text) ? Optional.empty() : ShellLine.problem(script(text));
  }

  /** Returns the commands of clients in a text, with {@code $} for each part that is expanded. */
  public static List<String> clientCommands(String text) {
    if (isKey(text) || problem(text).isPresent()) {
      return List.of();
    }
    return ScriptCommands.of(ShellLine.read(script(text)))
        .map(words ->
            words.stream()
                .dropWhile(word -> word.equals("sudo") || DockerCommandLine.isAssignment(word))
                .toList())
        .filter(words ->
            !words.isEmpty()
                && (words.getFirst().matches("docker|kubectl")
                    || ScenarioCatalogue.isTool(words.getFirst())))
        .map(words -> words.stream().map(DockerCommandLine::quote).collect(Collectors.joining(" ")))
        .toList();
  }

  /**
   * Turns typed text into a script. It removes the prompts, CRLFs and no-break spaces that come
   * with pasting from a web page, and passes a step such as {@code {crash: m1}} to {@code fault}.
   */
  private static String script(String typed) {
    String text = typed.replace("\r\n", "\n").replace('\u00a0', ' ');
    if (STEP.matcher(text.strip()).matches()) {
      return "fault " + DockerCommandLine.quote(text.strip());
    }
    return text.stripLeading().startsWith("$ ") ? text.replaceAll("(?m)^[ \t]*\\$ ", "") : text;
  }

  @Override
  public String name() {
    return ScenarioCatalogue.SHELL;
  }

  @Override
  public void define(String machine, Map<String, String> saved) {
    Map<String, String> known = defined.computeIfAbsent(machine, _ -> new TreeMap<>());
    saved.forEach((name, value) -> {
      if (!value.equals(known.put(name, value)) && value.length() < ShellState.MAX_BYTES / 16) {
        logins(machine).current().set(name, value);
      }
    });
  }

  @Override
  public CompletableFuture<Result> run(String machine, String text) {
    return start(machine, text).result();
  }

  @Override
  public CompletableFuture<Result> runWatching(
      String machine, String text, Consumer<Result> clients) {
    return runJudging(machine, text, clients, Findings.NONE);
  }

  @Override
  public CompletableFuture<Result> runJudging(
      String machine, String text, Consumer<Result> clients, Findings findings) {
    var listener =
        new TerminalLine.Listener() {
          @Override
          public Consumer<Result> commandBegan(String node, String line) {
            return clients;
          }
        };
    TerminalLine line = start(machine, text, listener);
    return line.result()
        .thenApply(result -> {
          line.gap().ifPresent(findings::lacked);
          return result;
        });
  }

  @Override
  public Running start(String machine, String text) {
    TerminalLine line = start(machine, text, TerminalLine.Listener.NONE);
    return new Running(line.result(), line::interrupt);
  }

  /** Starts a text on a machine, without a time limit. */
  public TerminalLine start(String machine, String text, TerminalLine.Listener listener) {
    running.removeIf(line -> line.result().isDone());
    var line = new TerminalLine(machine, isKey(text) ? text : script(text), listener);
    onLine.accept(line);
    Optional<String> problem = Optional.empty();
    if (text.length() > MAX_LINE_CHARACTERS) {
      problem = problem(text);
    } else if (isKey(text)) {
      problem = press(machine, text);
    } else if (running.size() == MAX_RUNNING) {
      problem = Optional.of(MAX_RUNNING + " lines are still running; end one with Ctrl-C");
    } else if (logins(machine).container().filter(opened -> !opened.isAlive()).isPresent()) {
      problem =
          Optional.of(
              "the container %s has ended, so this line did not run; the terminal is back on %s"
                  .formatted(container(machine).orElseThrow(), machine));
      var _ = logins(machine).logOut();
    } else {
      running.add(line);
      line.start(
          new TerminalMachine(this, line, machine).current(),
          () -> disks.values().stream().flatMap(own -> own.takeNotes().stream()).toList());
      return line;
    }
    problem.ifPresent(why -> line.write("swarmsim: " + why + "\n", true));
    line.end(problem.isPresent() ? 1 : 0);
    return line;
  }

  /** Sends a key to a running line, and returns an error if no line can take it. */
  private Optional<String> press(String machine, String key) {
    boolean interrupts = key.startsWith("^");
    for (TerminalLine line : List.copyOf(running).reversed()) {
      if (line.node().equals(machine) && interrupts) {
        line.interrupt();
        return Optional.empty();
      } else if (line.node().equals(machine) && line.edit().isPresent()) {
        line.edit()
            .get()
            .saved()
            .complete(
                key.startsWith(":wq")
                    ? Optional.of(key.replaceFirst(":wq\n?", ""))
                    : Optional.empty());
        return Optional.empty();
      }
    }
    return Optional.of((interrupts ? "no line runs on " : "no editor is open on ") + machine);
  }

  /** Returns the running line that has got an id from {@link TerminalLine#identify}. */
  public Optional<TerminalLine> running(String id) {
    return running.stream().filter(line -> line.has(id) && !line.result().isDone()).findFirst();
  }

  /** The names that the page offers for completion in the shell of a machine. */
  public record Names(String directory, List<String> paths, Map<String, String> aliases) {}

  /** Returns the names on a machine, with at most 500 paths. */
  public Names names(String machine) {
    ShellState state = logins(machine).current();
    return new Names(
        state.directory(),
        logins(machine)
            .container()
            .map(opened -> opened.files().paths("/").stream())
            .orElseGet(files(machine)::ownPaths)
            .limit(500)
            .toList(),
        state.aliases());
  }

  /** Returns the name of the container that the terminal of a machine has entered. */
  public Optional<String> container(String machine) {
    return logins(machine).container().map(opened -> opened.login().name());
  }

  /** Returns whether a line waits for its editor. */
  public boolean isEditing() {
    return running.stream().anyMatch(line -> line.edit().isPresent());
  }

  /** Sets the listener that receives each line before it runs. */
  public void onLine(Consumer<TerminalLine> listener) {
    onLine = listener;
  }

  /** Returns the line that is starting a command or a fault at this moment. */
  public Optional<TerminalLine> acting() {
    return acting;
  }

  /** Starts a command or a fault of a line. */
  <T> T act(TerminalLine line, Supplier<T> action) {
    line.acted();
    acting = Optional.of(line);
    try {
      return action.get();
    } finally {
      acting = Optional.empty();
    }
  }

  /** Gives every machine the scenario's files now, and not at its first use. */
  public void furnishHomes() {
    if (!files.inline().isEmpty()) {
      context.cluster().view().names().forEach(name -> files(name).furnishHome());
    }
  }

  /** Sets the rules for all further lines. */
  public void restrict(TerminalRules given) {
    rules = given;
  }

  public TerminalRules rules() {
    return rules;
  }

  /**
   * Applies a fault in scenario syntax, and returns why it had no effect.
   *
   * @param byName true if the user has typed the fault itself, false for a real command with the
   *     same effect, such as {@code reboot}
   */
  Optional<String> inject(TerminalLine line, String yaml, boolean byName) {
    SimCluster cluster = context.cluster();
    Step step;
    try {
      step =
          ScenarioReader.ofSyntax(cluster.orchestrator())
              .step(
                  cluster.setup().scenario().cluster(),
                  yaml,
                  "shell-" + ++faults,
                  cluster.infrastructure().nowNanos());
    } catch (ScenarioException invalid) {
      return Optional.of(invalid.getMessage().strip().replaceFirst("(?s) +this step:.*", ""));
    }
    if (!(step.action() instanceof Fault)) {
      return Optional.of("\"" + step.action() + "\" is no fault");
    }
    Step named = step.doing(ActionTargets.named(step.action(), this::nodeName));
    Optional<String> refusal = rules.refusal((Fault) named.action(), byName);
    if (refusal.isPresent()) {
      return refusal;
    }
    Optional<String> error = act(line, () -> new StageSteps(context).immediately(named));
    line.listener().faultEnded(error.isEmpty());
    return error;
  }

  /** Returns the machine that a name means: m1 and cp1 are the same. */
  String nodeName(String name) {
    return context.cluster().infrastructure().names().contains(name)
        ? name
        : context.cluster().orchestrator().nodeName(name);
  }

  /** Counts a connection to a daemon's TCP port, and returns whether it is the first. */
  boolean isFirstUseOfTcp() {
    return usesOfTcp++ == 0;
  }

  StepContext context() {
    return context;
  }

  /** Returns the files in the directory of the scenario, which only docker and kubectl can read. */
  ScenarioWorkspace besideScenario() {
    return beside;
  }

  ShellLogins logins(String machine) {
    return logins.computeIfAbsent(machine, ShellLogins::new);
  }

  MachineFiles files(String machine) {
    return disks.computeIfAbsent(
        machine, name -> new MachineFiles(context.cluster(), name, files.inline(), quota));
  }
}
