package dev.swarmsim.simulator.run.stage;

import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.run.client.ScenarioWorkspace;
import dev.swarmsim.simulator.run.cluster.ClusterEvents;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.steps.StepContext;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The command-line clients of a stage: the orchestrator's own, and docker if it has containers. */
public final class StageCommands {
  /** Exit code of a command that has timed out. */
  public static final int TIMED_OUT = 124;

  /** Startup time of a client. Keeps consecutive commands from having the same timestamp. */
  public static final long STARTS_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Time after which a served cluster interrupts a typed command, as if by Ctrl-C. */
  public static final long TYPED_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final WorldStage stage;
  private final ScenarioFiles files;

  /** By program; looked up only. A client keeps its user's logins and written files. */
  private final Map<String, CommandClient> clients = new HashMap<>();

  public StageCommands(WorldStage stage, ScenarioFiles files) {
    this.stage = stage;
    this.files = files;
  }

  /**
   * Returns the client of a program.
   *
   * @throws IllegalArgumentException if this cluster has none of that name
   */
  public CommandClient client(String program) {
    return clients.computeIfAbsent(program, this::create);
  }

  private CommandClient create(String program) {
    SimCluster cluster = stage.cluster();
    ClusterEvents events = cluster.setup().events();
    if (program.equals(ScenarioCatalogue.SHELL)) {
      return new ClusterTerminal(stepContext(), files);
    } else if (program.equals(cluster.orchestrator().client())) {
      return cluster.client(files, events::fileRead);
    } else if (ScenarioCatalogue.isTool(program)) {
      cluster.orchestrator().require(Capability.ETCD_TOOLS, program);
      return cluster.tool(program);
    } else if (!program.equals(EngineClient.NAME)) {
      throw new IllegalArgumentException(
          "%s has no command %s; use %s"
              .formatted(cluster.orchestrator().title(), program, cluster.orchestrator().client()));
    }
    cluster.orchestrator().require(Capability.CONTAINERS, program);
    var workspace = new ScenarioWorkspace(files, events::fileRead);
    return new EngineClient(
        stage::engine, engine -> new DockerCli(engine, cluster.infrastructure(), workspace));
  }

  /**
   * Runs a command on a node, and advances time until it exits.
   *
   * @param line the command without the name of the program
   * @param timeoutNanos timeout in virtual nanoseconds
   * @return its output; on timeout, exit code 124 and an error message
   */
  public WorldStage.Printed run(String program, String node, String line, long timeoutNanos) {
    stage.runFor(STARTS_NANOS);
    CommandClient.Running command = client(program).start(stage.nodeName(node), line);
    if (stage.await(command.result(), timeoutNanos)) {
      return printed(command.result().join());
    }
    command.interrupt().run();
    return new WorldStage.Printed(
        TIMED_OUT,
        "",
        "%s %s: timed out after %s s of virtual time\n"
            .formatted(program, line, TimeUnit.NANOSECONDS.toSeconds(timeoutNanos)));
  }

  /**
   * Starts a command without advancing time.
   *
   * @param timeoutNanos virtual time after which it is interrupted with Ctrl-C
   */
  public CompletableFuture<WorldStage.Printed> type(
      String program, String node, String line, long timeoutNanos) {
    Consumer<CommandClient.Result> observers =
        stage.cluster().setup().events().commandBegan(program, stage.nodeName(node), line);
    CommandClient.Running command = client(program).start(stage.nodeName(node), line);
    stage
        .cluster()
        .infrastructure()
        .queue()
        .after(
            timeoutNanos,
            () -> {
              if (!command.result().isDone()) {
                command.interrupt().run();
              }
            });
    return command
        .result()
        .thenApply(result -> {
          observers.accept(result);
          return printed(result);
        });
  }

  public ClusterTerminal terminal() {
    return (ClusterTerminal) client(ScenarioCatalogue.SHELL);
  }

  /**
   * Starts a line in the terminal, which Ctrl-C ends after {@link ClusterTerminal#TIMEOUT_NANOS}.
   */
  public TerminalLine type(String node, String text, TerminalLine.Listener listener) {
    Consumer<CommandClient.Result> observers =
        stage
            .cluster()
            .setup()
            .events()
            .commandBegan(ScenarioCatalogue.SHELL, stage.nodeName(node), text);
    TerminalLine line = terminal().start(stage.nodeName(node), text, listener);
    line.limitTime(stage.cluster().infrastructure().queue());
    var _ = line.result().thenAccept(observers);
    return line;
  }

  /** Returns the result of a command as a stage reports it. */
  public static WorldStage.Printed printed(CommandClient.Result result) {
    return new WorldStage.Printed(result.exitCode(), result.stdout(), result.stderr());
  }

  /** Returns what steps act on if their commands use these clients. */
  public StepContext stepContext() {
    return new StepContext(stage.cluster(), stage.explainer(), this::client);
  }
}
