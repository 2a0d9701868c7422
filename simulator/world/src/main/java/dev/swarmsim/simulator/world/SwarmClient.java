package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The docker command of one user, against the nodes of a world. */
public final class SwarmClient implements CommandClient {
  private static final int NO_DAEMON = 1;

  private final SimWorld world;
  private final Workspace files;

  /** Creates a client whose commands read these files. */
  public SwarmClient(SimWorld world, Workspace files) {
    this.world = world;
    this.files = files;
  }

  /** Creates a client with a scenario's files; see {@link ScenarioWorkspace}. */
  public SwarmClient(SimWorld world, ScenarioFiles files, BiConsumer<String, String> onRead) {
    this(world, new ScenarioWorkspace(files, onRead));
  }

  /**
   * A started command.
   *
   * @param interrupt sends Ctrl-C
   */
  public record Started(CompletableFuture<Result> result, Runnable interrupt) {}

  @Override
  public String name() {
    return "docker";
  }

  @Override
  public CompletableFuture<Result> run(String node, String line) {
    return start(node, DockerCommandLine.parse(line)).result();
  }

  /**
   * Starts a command.
   *
   * @param args the arguments after {@code docker}
   */
  public Started start(String node, List<String> args) {
    Optional<Engine> engine = world.engine(node);
    if (engine.isEmpty()) {
      return new Started(CompletableFuture.completedFuture(noDaemon(node)), () -> {});
    }
    DockerCli.Running running =
        new DockerCli(engine.get(), world, files, world.tieBreak()).start(args);
    return new Started(
        running.result().thenApply(end -> new Result(end.exitCode(), end.stdout(), end.stderr())),
        running::interrupt);
  }

  /** Returns the result of a command against a node whose daemon does not respond. */
  public static Result noDaemon(String node) {
    return new Result(
        NO_DAEMON,
        "",
        "Cannot connect to the Docker daemon at tcp://%s:2375. Is the docker daemon running?\n"
            .formatted(node));
  }
}
