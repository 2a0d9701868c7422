package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.DockerResult;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.run.steps.StepRunner;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.world.InitialSwarm;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs a {@link ChaosPlan}: first the faults, under which safety must hold, then a period without
 * faults, in which the swarm must recover.
 */
final class ChaosRun {
  /** The result: the number of events, and their hash. */
  record Outcome(long events, long virtualNanos, String traceHash) {}

  /** The swarm does not form or does not recover, or its managers disagree. */
  static final class Stuck extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Stuck(String message) {
      super(message);
    }
  }

  private static final long EVENT_LIMIT = 5_000_000;
  private static final long FORMATION_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Eight of the longest election timeouts, as the quorum oracle grants. */
  private static final long RECOVERY_TICKS = 160;

  /** How long all managers may need to have the same objects; the longest reconnect is in it. */
  private static final long AGREEMENT_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final ChaosPlan plan;
  private final SimWorld world;
  private final WorldStage stage;
  private final List<CheckFailure> breaches = new ArrayList<>();

  private ChaosRun(ChaosPlan plan, RaftMembers members, List<String> checks) {
    this.plan = plan;
    var named = checks.stream().map(name -> new Expectations.NamedCheck(name, 0)).toList();
    ScenarioSpec scenario =
        ScenarioSpec.on(plan.cluster(), "chaos")
            .seed(plan.seed())
            .settings(plan.settings())
            .network(new NetworkModel(plan.delay(), plan.wire()))
            .expect(Expectations.ofChecks(named))
            .build();
    this.stage = WorldStage.forRun(scenario, RunOptions.DEFAULT.withMembers(members));
    this.world = SwarmCluster.of(stage.cluster()).world();
    world
        .infrastructure()
        .listen(
            new InfrastructureListener() {
              @Override
              public void checkFailed(CheckFailure failure) {
                breaches.add(failure);
              }
            });
  }

  /**
   * Runs the plan.
   *
   * @throws BrokenInvariantException if a check is broken
   * @throws Stuck if the swarm does not recover
   * @throws IllegalStateException if the simulation itself fails
   */
  static Outcome play(ChaosPlan plan, RaftMembers members) {
    return play(plan, members, Checks.names());
  }

  /** Runs the plan under those checks only. */
  static Outcome play(ChaosPlan plan, RaftMembers members, List<String> checks) {
    return new ChaosRun(plan, members, checks).play();
  }

  private Outcome play() {
    form();
    new StepRunner(stage.commands().stepContext(), new Ledger()).schedule(plan.steps());
    runTo(plan.faultsEndNanos());
    endFaults();
    writeSomething();
    agree();
    return new Outcome(
        world.queue().executed(), world.nowNanos(), world.infrastructure().trace().hash());
  }

  private void form() {
    world.boot();
    CompletableFuture<Void> formed =
        new InitialSwarm(world, plan.settings(), plan.cluster().nodes()).formed();
    while (!formed.isDone() && world.queue().nextNanos() <= FORMATION_NANOS) {
      step();
    }
    if (!formed.isDone()) {
      throw new Stuck("the swarm was not formed within 3 s");
    }
    formed.join();
  }

  private void endFaults() {
    world.injectors().heal(Optional.empty());
    world.injectors().resources().slow(world.names(), 1);
    world.injectors().resume(world.names());
    world.injectors().restart(world.names());
  }

  /** A command that writes must succeed on some manager before long. */
  private void writeSomething() {
    long tick = plan.profile().tickNanos();
    long deadline = world.nowNanos() + RECOVERY_TICKS * tick;
    for (int attempt = 1; world.nowNanos() < deadline; attempt++) {
      Optional<Engine> leader = world.leader().flatMap(world::engine);
      if (leader.isPresent()) {
        CompletableFuture<DockerResult> result =
            new DockerCli(leader.get(), world)
                .run(
                    DockerCommandLine.parse(
                        "service create --detach --name last%d --replicas 0 nginx"
                            .formatted(attempt)));
        long timeoutNanos = world.nowNanos() + 20 * tick;
        while (!result.isDone() && world.nowNanos() < timeoutNanos) {
          runTo(world.nowNanos() + tick);
        }
        if (result.isDone() && result.join().exitCode() == 0) {
          return;
        }
        result.cancel(false);
      }
      runTo(world.nowNanos() + tick);
    }
    throw new Stuck("no write succeeded within %d ticks of peace".formatted(RECOVERY_TICKS));
  }

  private void agree() {
    long deadline = world.nowNanos() + AGREEMENT_NANOS;
    while (world.nowNanos() < deadline) {
      runTo(world.nowNanos() + plan.profile().tickNanos());
      if (agreed()) {
        world.changed();
        throwBreach();
        return;
      }
    }
    throw new Stuck("the managers' objects still differ after 60 s of peace");
  }

  private boolean agreed() {
    List<String> managers = world.liveManagers();
    List<Object> first = objects(managers.getFirst());
    return managers.size() == plan.cluster().managers().count()
        && managers.stream().allMatch(manager -> objects(manager).equals(first));
  }

  private List<Object> objects(String manager) {
    StoreView store = world.objects(manager).orElseThrow();
    return List.of(
        store.all(ObjectKind.NODE),
        store.all(ObjectKind.SERVICE),
        store.all(ObjectKind.TASK),
        store.all(ObjectKind.CLUSTER));
  }

  private void runTo(long timeNanos) {
    while (world.queue().nextNanos() <= timeNanos) {
      step();
    }
    world.queue().advanceTo(timeNanos);
  }

  private void step() {
    world.queue().step();
    world.throwFailure();
    throwBreach();
    if (world.queue().executed() > EVENT_LIMIT) {
      throw new Stuck(
          "more than %d events by %.3f s".formatted(EVENT_LIMIT, world.nowNanos() / 1e9));
    }
  }

  private void throwBreach() {
    if (!breaches.isEmpty()) {
      throw new BrokenInvariantException(breaches.getFirst());
    }
  }
}
