package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.time.VirtualClock;
import dev.swarmsim.simulator.world.SwarmClient;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The docker command against Engines that are in no swarm. */
record EngineClient(Function<String, Optional<Engine>> engines, VirtualClock clock, Workspace files)
    implements CommandClient {

  @Override
  public String name() {
    return "docker";
  }

  @Override
  public CompletableFuture<Result> run(String node, String line) {
    return start(node, line).result();
  }

  SwarmClient.Started start(String node, String line) {
    return engines
        .apply(node)
        .map(engine -> new DockerCli(engine, clock, files).start(DockerCommandLine.parse(line)))
        .map(
            running ->
                new SwarmClient.Started(
                    running
                        .result()
                        .thenApply(end -> new Result(end.exitCode(), end.stdout(), end.stderr())),
                    running::interrupt))
        .orElseGet(
            () ->
                new SwarmClient.Started(
                    CompletableFuture.completedFuture(SwarmClient.noDaemon(node)), () -> {}));
  }
}
