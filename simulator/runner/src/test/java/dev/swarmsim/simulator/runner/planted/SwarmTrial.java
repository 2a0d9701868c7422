package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.Violation;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.DockerResult;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.swarm.ScenarioWorkload;
import dev.swarmsim.simulator.swarm.world.InitialSwarm;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One manager m1 and two workers w1, w2 under all checks, with a bug in the leader's loops. */
final class SwarmTrial {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final List<Violation> breaches = new ArrayList<>();
  private final SimWorld world;

  private SwarmTrial(SwarmBug bug) {
    var cluster = ClusterLayout.of(NodeGroup.of(1), NodeGroup.of(2), NodeGroup.of(0));
    this.world =
        new SimWorld(
            new WorldPlan(
                1,
                cluster.nodes(),
                Settings.docker(),
                new Distribution.Fixed(1_000_000),
                NetworkModel.Wire.DIRECT,
                DiskModel.standard().sync(),
                ScenarioWorkload.STANDARD,
                RaftNode::new,
                bug.loops()),
            new Checks(Checks.names(), breaches::add));
    world.boot();
    await(new InitialSwarm(world, Settings.docker(), cluster.nodes()).formed());
    run(1);
  }

  /** Runs steps on a swarm with a bug, and returns the names of the violated checks. */
  static List<String> broken(SwarmBug bug, Consumer<SwarmTrial> steps) {
    var trial = new SwarmTrial(bug);
    steps.accept(trial);
    return trial.breaches.stream().map(Violation::check).distinct().sorted().toList();
  }

  /** Types a command on the manager; it must succeed. */
  void docker(String line) {
    DockerResult result =
        await(
            new DockerCli(world.engine("m1").orElseThrow(), world)
                .run(DockerCommandLine.parse(line)));
    if (result.exitCode() != 0) {
      throw new AssertionError(line + ": " + result);
    }
  }

  void crash(String node) {
    world.injectors().power().crash(List.of(node), NodeFault.Losing.UNSYNCED);
  }

  void restart(String node) {
    world.injectors().restart(List.of(node));
  }

  /** Makes a machine's clock run fast by that many parts per million. */
  void drift(String node, long ppm) {
    var _ = world.injectors().clocks().drift(List.of(node), ppm);
  }

  /** Lets virtual time pass. */
  void run(double seconds) {
    long end = world.nowNanos() + Math.round(seconds * TimeUnit.SECONDS.toNanos(1));
    while (world.queue().nextNanos() <= end) {
      world.queue().step();
      world.throwFailure();
    }
    world.queue().advanceTo(end);
  }

  private <T> T await(CompletableFuture<T> result) {
    long end = world.nowNanos() + TIMEOUT_NANOS;
    while (!result.isDone() && world.queue().nextNanos() <= end) {
      world.queue().step();
      world.throwFailure();
    }
    return result.join();
  }
}
