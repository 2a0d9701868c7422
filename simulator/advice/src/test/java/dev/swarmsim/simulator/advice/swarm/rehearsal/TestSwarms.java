package dev.swarmsim.simulator.advice.swarm.rehearsal;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.world.WorldCapture;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** Swarms and stacks for the tests of the operators' questions. */
public final class TestSwarms {
  public static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private TestSwarms() {}

  /** The seeds of the properties; {@code -Dswarmsim.seeds} sets their number. */
  public static LongStream seeds() {
    return LongStream.range(0, Long.getLong("swarmsim.seeds", 12));
  }

  public static ScenarioSpec read(String text) {
    try {
      return ScenarioRunner.reader().read("test.yaml", text);
    } catch (ScenarioException invalid) {
      throw new AssertionError(invalid);
    }
  }

  /** Returns a rehearsal of a cluster after some docker commands, five seconds apart. */
  public static Rehearsal after(String cluster, String... commands) {
    var text =
        new StringBuilder(
            "scenario: 1\nname: test\ncluster: {"
                + cluster
                + "}\nimages: {ghost: {missing: true}}\nsteps:\n");
    for (int i = 0; i < commands.length; i++) {
      text.append("- {at: %ss, on: m1, docker: '%s'}\n".formatted(5 + 5 * i, commands[i]));
    }
    return Rehearsal.open(read(text.toString()));
  }

  /** Returns a random swarm with "first.yml" deployed, a minute before it runs a docker command. */
  public static ScenarioRun live(
      RandomGenerator random, Map<String, String> files, String command, SwarmObserver observer) {
    ScenarioSpec scenario =
        read(
            """
            scenario: 1
            name: live
            ends: 1h
            steps:
              - {at: 5s, on: m1, docker: stack deploy -c first.yml s}
              - {at: 2m, on: m1, docker: %s}
            network: {wire: direct}
            cluster: {managers: {count: %s, zones: [a, b, c]}, workers: {count: %s, zones: [a, b, c]}}
            """
                .formatted(command, pick(random, "1", "2", "3", "3", "5"), random.nextInt(2, 7)));
    ScenarioRun run =
        ScenarioRun.open(
            scenario.but().files(new ScenarioFiles(new TreeMap<>(files), Optional.empty())).build(),
            RunOptions.DEFAULT.withSeed(random.nextLong()));
    SwarmCluster.of(run.stage().cluster()).watchedBy(observer);
    assertFalse(runTo(run, MINUTE_NANOS).all(ObjectKind.SERVICE).isEmpty());
    return run;
  }

  /** Advances a run and returns a copy of its objects. */
  public static StoreView runTo(ScenarioRun run, long nanos) {
    while (run.nextNanos().orElseThrow() < nanos) {
      run.step();
    }
    return Store.restore(WorldCapture.of(SwarmCluster.of(run.stage().cluster()).world()).objects());
  }

  /** Imports a swarm through its file, without private values. */
  public static Rehearsal imported(ScenarioRun live) {
    String text =
        SwarmFile.of(
                new HiddenValues("0123456789abcdef0123456789abcdef")
                    .hide(
                        WorldCapture.of(SwarmCluster.of(live.stage().cluster()).world()).capture()))
            .text();
    return Rehearsal.open(SwarmFile.parse(text).spec("imported"));
  }

  /** Returns what an import of a rehearsal's swarm would read, with its private values. */
  public static SwarmCapture capture(Rehearsal swarm) {
    ScenarioRun run = ScenarioRun.open(swarm.scenario(), RunOptions.DEFAULT);
    while (run.step()) {
      // Events schedule their successors.
    }
    return WorldCapture.of(SwarmCluster.of(run.stage().cluster()).world()).capture();
  }

  public static String pick(RandomGenerator random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
