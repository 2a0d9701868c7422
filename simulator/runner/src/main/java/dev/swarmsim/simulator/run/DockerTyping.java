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

/** Somebody who types docker commands on nodes of a world. */
final class DockerTyping {
  private final SimWorld world;
  private final Workspace files;

  /**
   * @param files what commands read
   */
  DockerTyping(SimWorld world, Workspace files) {
    this.world = world;
    this.files = files;
  }

  /**
   * A command that was typed.
   *
   * @param printed what it printed, once it has ended
   * @param interrupt presses Ctrl-C
   */
  record Typed(CompletableFuture<Printed> printed, Runnable interrupt) {}

  /**
   * Types a command.
   *
   * @param args the words after {@code docker}
   */
  Typed start(String node, List<String> args) {
    Optional<Engine> engine = world.engine(node);
    if (engine.isEmpty()) {
      return new Typed(
          CompletableFuture.completedFuture(printed(DockerSteps.noDaemon(node))), () -> {});
    }
    DockerCli.Running running = new DockerCli(engine.get(), world, files).start(args);
    return new Typed(running.result().thenApply(DockerTyping::printed), running::interrupt);
  }

  /**
   * Types a command, and presses Ctrl-C if it takes too long.
   *
   * @param line the command without the word {@code docker}
   */
  CompletableFuture<Printed> patiently(String node, String line, long patienceNanos) {
    Typed typed = start(node, DockerCommandLine.parse(line));
    CompletableFuture<?> unused =
        world
            .sleep(patienceNanos)
            .thenRun(
                () -> {
                  if (!typed.printed().isDone()) {
                    typed.interrupt().run();
                  }
                });
    return typed.printed();
  }

  private static Printed printed(DockerResult end) {
    return new Printed(end.exitCode(), end.stdout(), end.stderr());
  }
}
