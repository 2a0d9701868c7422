package dev.swarmsim.simulator.cluster;

import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The docker command of one user, against the Engines of a cluster.
 *
 * @param engines returns a machine's Engine; empty while it does not respond
 * @param commands creates the command for an Engine, with the user's files
 */
public record EngineClient(
    Function<String, Optional<Engine>> engines, Function<Engine, DockerCli> commands)
    implements CommandClient {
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
  public Running start(String node, String line) {
    return start(node, DockerCommandLine.parse(line));
  }

  /**
   * Starts a command.
   *
   * @param args the arguments after {@code docker}
   */
  public Running start(String node, List<String> args) {
    Optional<Engine> engine = engines.apply(node);
    if (engine.isEmpty()) {
      String error =
          "Cannot connect to the Docker daemon at tcp://%s:2375. Is the docker daemon running?\n"
              .formatted(node);
      return new Running(
          CompletableFuture.completedFuture(new Result(NO_DAEMON, "", error)), () -> {});
    }
    DockerCli.Running running = commands.apply(engine.get()).start(args);
    return new Running(
        running.result().thenApply(end -> new Result(end.exitCode(), end.stdout(), end.stderr())),
        running::interrupt);
  }
}
