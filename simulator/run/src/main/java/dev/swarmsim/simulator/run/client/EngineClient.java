package dev.swarmsim.simulator.run.client;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.command.CommandStreams;
import dev.swarmsim.simulator.docker.command.UserFiles;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.machine.ConsoleClient;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The docker command of one user, against the Engines of a cluster.
 *
 * @param engines returns a machine's Engine; empty while it does not respond
 * @param commands creates the command for an Engine, with the user's files
 */
public record EngineClient(
    Function<String, Optional<Engine>> engines, Function<Engine, DockerCli> commands)
    implements CommandClient, ConsoleClient {
  /** The name of the program. */
  public static final String NAME = "docker";

  private static final int NO_DAEMON = 1;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CompletableFuture<Result> run(String node, String line) {
    return start(node, line).result();
  }

  @Override
  public CompletableFuture<Result> runJudging(
      String node, String line, Consumer<Result> clients, Findings findings) {
    List<String> args = DockerCommandLine.parse(line);
    return launch(node, docker -> docker.start(args), findings).result();
  }

  @Override
  public Running start(String node, String line) {
    return start(node, DockerCommandLine.parse(line));
  }

  /**
   * Starts a command.
   *
   * @param args the arguments after {@code docker}
   */
  public Running start(String node, List<String> args) {
    return launch(node, docker -> docker.start(args), Findings.NONE);
  }

  @Override
  public Running start(String node, List<String> arguments, CommandConsole console) {
    return launch(
        node,
        docker -> {
          var user = new ConsoleUser(console, docker.logins());
          return docker.start(arguments, console.variables(), user, user);
        },
        Findings.NONE);
  }

  /** The files and streams of a shell, with the logins of this user. */
  private record ConsoleUser(CommandConsole console, Map<String, RegistryLogin> logins)
      implements UserFiles, CommandStreams {
    @Override
    public Optional<String> read(String path) {
      return console.read(path);
    }

    @Override
    public String workingDirectory() {
      console.usesShell();
      return console.resolve(".");
    }

    @Override
    public List<String> list(String directory) {
      return console.list(directory);
    }

    @Override
    public void write(String path, String content) {
      console.write(path, content);
    }

    @Override
    public void write(String text, boolean error) {
      if (error) {
        console.printError(text);
      } else {
        console.print(text);
      }
    }

    @Override
    public boolean readsTerminal() {
      // A step of docker has no terminal.
      console.usesShell();
      return console.input().isEmpty();
    }

    @Override
    public void lacks(Gap gap) {
      console.lacks(gap);
    }

    @Override
    public boolean canEnter() {
      return console.canEnter();
    }

    @Override
    public void enter(ContainerLogin login) {
      console.enter(login);
    }

    @Override
    public void missed(String reference) {
      console.missed(reference);
    }

    @Override
    public boolean forwardsCtrlC() {
      return true;
    }

    @Override
    public boolean isRedirected() {
      return console.isRedirected();
    }

    @Override
    public Optional<String> input() {
      return console.input();
    }
  }

  private Running launch(
      String node, Function<DockerCli, DockerCli.Running> command, Findings findings) {
    Optional<Engine> engine = engines.apply(node);
    if (engine.isEmpty()) {
      findings.rejected();
      String error =
          "Cannot connect to the Docker daemon at tcp://%s:2375. Is the docker daemon running?\n"
              .formatted(node);
      return new Running(
          CompletableFuture.completedFuture(new Result(NO_DAEMON, "", error)), () -> {});
    }
    DockerCli.Running running = command.apply(commands.apply(engine.get()));
    return new Running(
        running
            .result()
            .thenApply(end -> {
              running.gap().ifPresent(findings::lacked);
              if (running.wasRejected()) {
                findings.rejected();
              }
              return new Result(end.exitCode(), end.stdout(), end.stderr());
            }),
        running::interrupt);
  }
}
