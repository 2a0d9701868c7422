package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.DockerResult;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.run.Stage.Printed;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs docker commands on the nodes of a world. */
final class DockerLauncher {
  private final SimWorld world;
  private final Workspace files;

  /**
   * @param files the files that commands can read
   */
  DockerLauncher(SimWorld world, Workspace files) {
    this.world = world;
    this.files = files;
  }

  /**
   * A started command.
   *
   * @param printed completes with its output when it exits
   * @param interrupt sends Ctrl-C
   */
  record Started(CompletableFuture<Printed> printed, Runnable interrupt) {}

  /**
   * Starts a command.
   *
   * @param args the arguments after {@code docker}
   */
  Started start(String node, List<String> args) {
    Optional<Engine> engine = world.engine(node);
    if (engine.isEmpty()) {
      return new Started(
          CompletableFuture.completedFuture(printed(DockerSteps.noDaemon(node))), () -> {});
    }
    DockerCli.Running running =
        new DockerCli(engine.get(), world, files, world.tieBreak()).start(args);
    return new Started(running.result().thenApply(DockerLauncher::printed), running::interrupt);
  }

  /**
   * Starts a command and interrupts it after a timeout.
   *
   * @param line the command without the word {@code docker}
   */
  CompletableFuture<Printed> startWithTimeout(String node, String line, long timeoutNanos) {
    Started command = start(node, DockerCommandLine.parse(line));
    CompletableFuture<?> unused =
        world
            .sleep(timeoutNanos)
            .thenRun(
                () -> {
                  if (!command.printed().isDone()) {
                    command.interrupt().run();
                  }
                });
    return command.printed();
  }

  private static Printed printed(DockerResult end) {
    return new Printed(end.exitCode(), end.stdout(), end.stderr());
  }
}
