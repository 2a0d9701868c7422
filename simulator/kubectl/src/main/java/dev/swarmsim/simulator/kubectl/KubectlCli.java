package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.machine.ConsoleClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The kubectl command of one user, against the API servers of a cluster. */
public final class KubectlCli implements CommandClient, ConsoleClient {
  private static final int INTERRUPTED = 130;

  private final Infrastructure infrastructure;
  private final Supplier<List<String>> controlPlanes;
  private final Function<String, Optional<ApiEndpoint>> servers;
  private final ManifestFiles files;
  private final Map<String, Tree> configs;

  /**
   * Creates a client.
   *
   * @param servers returns the API server that runs on a control-plane node
   * @param onRead receives the path and the content of each file that is read
   */
  public KubectlCli(
      Infrastructure infrastructure,
      Supplier<List<String>> controlPlanes,
      Function<String, Optional<ApiEndpoint>> servers,
      ScenarioFiles files,
      BiConsumer<String, String> onRead) {
    this(infrastructure, controlPlanes, servers, files, onRead, new TreeMap<>());
  }

  /**
   * Creates a client that shares the users' configurations with other clients.
   *
   * @param configs the map in which {@code kubectl config} stores its changes; empty at first
   */
  public KubectlCli(
      Infrastructure infrastructure,
      Supplier<List<String>> controlPlanes,
      Function<String, Optional<ApiEndpoint>> servers,
      ScenarioFiles files,
      BiConsumer<String, String> onRead,
      Map<String, Tree> configs) {
    this.configs = configs;
    this.infrastructure = infrastructure;
    this.controlPlanes = controlPlanes;
    this.servers = servers;
    this.files = new ManifestFiles(files, onRead);
  }

  /** Returns what is wrong with the command, flags or quotes of a line, without running it. */
  public static Optional<String> validate(String line) {
    try {
      KubectlLine.parse(DockerCommandLine.parse(line));
      return Optional.empty();
    } catch (KubectlException | IllegalArgumentException rejected) {
      List<String> lines = rejected.getMessage().lines().toList();
      return lines.stream()
          .findFirst()
          .map(first ->
              lines.size() > 2 ? first + "; " + lines.getLast().replace("swarmsim: ", "") : first);
    }
  }

  /** Returns the name of the command in a valid line, such as {@code rollout undo}. */
  public static String command(List<String> args) {
    return KubectlLine.parse(args).command().name();
  }

  @Override
  public String name() {
    return "kubectl";
  }

  @Override
  public CompletableFuture<Result> run(String machine, String line) {
    return start(machine, line).result();
  }

  @Override
  public Running start(String machine, String line) {
    return start(machine, DockerCommandLine.parse(line));
  }

  /**
   * Starts a command against the API server of a machine, or against the one that {@code --context}
   * names.
   *
   * @param args the words after {@code kubectl}; the last two may be {@code <<<} and a text for
   *     standard input
   */
  public Running start(String machine, List<String> args) {
    return start(machine, args, Findings.NONE);
  }

  @Override
  public CompletableFuture<Result> runJudging(
      String machine, String line, Consumer<Result> clients, Findings findings) {
    return start(machine, DockerCommandLine.parse(line), findings).result();
  }

  private Running start(String machine, List<String> args, Findings findings) {
    try {
      return start(
          KubectlLine.parse(args),
          new UserConfig(controlPlanes.get(), machine, new TreeMap<>()),
          Optional.empty(),
          findings);
    } catch (KubectlException rejected) {
      findings.rejected();
      rejected.gap().ifPresent(findings::lacked);
      return ended(rejected.exitCode(), rejected.alone());
    }
  }

  @Override
  public Running start(String machine, List<String> arguments, CommandConsole console) {
    try {
      KubectlLine line = KubectlLine.parse(arguments, "");
      // Other commands leave the input to a loop around them.
      if (line.has("stdin") || line.items("filename").contains("-")) {
        line = KubectlLine.parse(arguments, console.input().orElse(""));
      }
      if (configs.containsKey(machine)) {
        console.usesShell();
      }
      return start(
          line,
          new UserConfig(controlPlanes.get(), machine, configs),
          Optional.of(console),
          Findings.NONE);
    } catch (KubectlException rejected) {
      rejected.gap().ifPresent(console::lacks);
      console.printError(MissingCommands.withAdvice(rejected, infrastructure.allowsAdvice()));
      return ended(rejected.exitCode(), "");
    }
  }

  private Running start(
      KubectlLine line, UserConfig config, Optional<CommandConsole> console, Findings findings) {
    // These commands also work on a machine that has no context.
    boolean local = line.command().name().matches("config.*|version");
    Optional<ServerChoice> choice =
        ServerChoice.of(line, console).filter(_ -> line.has("server") || !config.isChosen(line));
    Optional<String> chosen = choice.flatMap(own -> own.machine(infrastructure, config.machine()));
    if (choice.isPresent()
        && (!chosen.equals(Optional.of(config.machine())) || choice.get().isSuperAdmin())) {
      console.ifPresent(CommandConsole::usesShell);
    }
    if (choice.filter(own -> !own.namespace().matches("|default")).isPresent()
        && !line.has("namespace")) {
      console.ifPresent(CommandConsole::usesShell);
      line.normalize("namespace", choice.get().namespace());
    }
    String node =
        choice.isPresent()
            ? chosen.orElse(config.machine())
            : local ? config.context(line).text("cluster", config.machine()) : config.server(line);
    boolean closed = choice.isPresent() && chosen.isEmpty();
    long timeoutNanos = Replayed.waitsWithoutLimit(line) ? 0 : line.nanos("request-timeout");
    var run =
        new KubectlRun(
            line,
            console.map(ManifestFiles::new).orElse(files),
            new ApiConnection(
                infrastructure,
                node,
                () -> servers.apply(node).filter(_ -> !closed),
                timeoutNanos,
                choice),
            config,
            console);
    CompletableFuture<Result> result =
        run.start()
            .thenApply(end -> {
              run.gap().ifPresent(findings::lacked);
              if (end.exitCode() != 0 && !run.connection().mayHaveHadEffect()) {
                findings.rejected();
              }
              return end;
            });
    return new Running(result, () -> run.end(INTERRUPTED));
  }

  private static Running ended(int exitCode, String stderr) {
    return new Running(
        CompletableFuture.completedFuture(new Result(exitCode, "", stderr)), () -> {});
  }

  /**
   * Returns the objects in the manifests of a valid line, whatever their kinds. One that names no
   * namespace gets that of the line.
   */
  public static List<Tree> objectsOf(List<String> args, Map<String, String> texts) {
    KubectlLine line = KubectlLine.parse(args);
    String namespace = line.text("namespace").isEmpty() ? "default" : line.text("namespace");
    var found = new ArrayList<Tree>();
    var files =
        new ManifestFiles(new ScenarioFiles(new TreeMap<>(texts), Optional.empty()), (_, _) -> {});
    try {
      files.forEachItem(
          line,
          (_, item) -> {
            if (item instanceof Tree object) {
              found.add(
                  object.namespace().isEmpty()
                      ? object.with("metadata.namespace", namespace)
                      : object);
            }
          },
          _ -> {});
    } catch (KubectlException unusable) {
      // The command reports it, and writes nothing.
      return List.of();
    }
    return List.copyOf(found);
  }

  /**
   * Returns the files that a line names, from a directory, by their paths.
   *
   * @throws java.io.UncheckedIOException if one exists and cannot be read
   */
  public static SortedMap<String, String> filesOf(List<String> args, Path directory) {
    var found = new TreeMap<String, String>();
    var files =
        new ManifestFiles(
            new ScenarioFiles(new TreeMap<>(), Optional.of(directory)),
            (path, text) -> found.put(path.replaceFirst("^\\./", ""), text));
    try {
      files.readAll(KubectlLine.parse(args));
    } catch (KubectlException unusable) {
      // The command reports it when it runs.
    }
    return found;
  }
}
