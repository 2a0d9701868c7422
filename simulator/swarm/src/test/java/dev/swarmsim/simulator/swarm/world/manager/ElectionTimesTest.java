package dev.swarmsim.simulator.swarm.world.manager;

import static dev.swarmsim.simulator.swarm.world.manager.ElectingGroup.Event.CRASH;
import static dev.swarmsim.simulator.swarm.world.manager.ElectingGroup.Event.ISOLATE;
import static dev.swarmsim.simulator.swarm.world.manager.ElectingGroup.Event.PAUSE;
import static dev.swarmsim.simulator.swarm.world.manager.ElectingGroup.Event.RECONNECT;
import static dev.swarmsim.simulator.swarm.world.manager.ElectingGroup.Event.RESTART;
import static dev.swarmsim.simulator.swarm.world.manager.ElectingGroup.Event.STALL_DISK;
import static dev.swarmsim.simulator.swarm.world.manager.ElectingGroup.Event.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the election times of simulated managers with {@link EtcdElectionModel}. */
@Tag("slow")
class ElectionTimesTest {
  private static final int SEEDS = Integer.getInteger("swarmsim.election-seeds", 20);
  private static final int PAGE_SEEDS = 200;
  private static final int MODEL_SEEDS = 20 * SEEDS;
  private static final double POLL_SECONDS = 0.1;
  private static final double LIMIT_SECONDS = 300;
  private static final Path PAGE =
      Path.of("..", "..", "docs", "internals", "generated", "election-times.md");

  /**
   * A failure; {@code slack} is the time in seconds for what the model omits, such as redialing.
   */
  private record Failure(String name, int managers, double slack, Consumer<ElectingGroup> play) {}

  private static final Failure RETURN_AND_CRASH =
      new Failure(
          "an outdated follower returns after 40 s as the leader crashes",
          3,
          2,
          group -> followerReturns(group).apply(CRASH, 1));

  private static final List<Failure> FAILURES =
      List.of(
          new Failure("the leader crashes", 3, 0.2, group -> group.apply(CRASH, 1)),
          new Failure("the leader crashes", 5, 0.2, group -> group.apply(CRASH, 1)),
          new Failure(
              "the leader and a follower crash",
              5,
              0.2,
              group -> group.apply(CRASH, 1).apply(CRASH, 2)),
          new Failure("the leader is isolated", 3, 0.2, group -> group.apply(ISOLATE, 1)),
          new Failure("the leader is paused", 3, 0.2, group -> group.apply(PAUSE, 1)),
          new Failure(
              "the leader's disk hangs in a write",
              3,
              0.2,
              group -> group.apply(STALL_DISK, 1).apply(WRITE, 1)),
          new Failure(
              "the leader restarts", 3, 0.2, group -> group.apply(CRASH, 1).apply(RESTART, 1)),
          new Failure(
              "one of two crashed followers restarts after 60 s",
              3,
              2,
              group ->
                  group.apply(CRASH, 2).apply(CRASH, 3).apply(WRITE, 1).run(60).apply(RESTART, 2)),
          new Failure(
              "an outdated follower returns after 40 s", 3, 2, ElectionTimesTest::followerReturns),
          RETURN_AND_CRASH);

  private static ElectingGroup followerReturns(ElectingGroup group) {
    return group.apply(ISOLATE, 3).apply(WRITE, 1).run(40).apply(RECONNECT, 3);
  }

  @Test
  void managersElectAsFastAsEtcdsRulesPredict() throws IOException {
    boolean rewrite = SEEDS >= PAGE_SEEDS && Boolean.getBoolean("golden.rewrite");
    var page = new StringBuilder(header());
    var different = new ArrayList<String>();
    for (Failure failure : FAILURES) {
      double[] model = model(failure);
      double[] simulated = simulated(failure, "etcd", SEEDS);
      String row =
          "| %s | %d | %s | %s |"
              .formatted(failure.name(), failure.managers(), summary(simulated), summary(model));
      if (!agree(failure, simulated, model)) {
        different.add(row);
      }
      if (rewrite) {
        page.append(row + " " + summary(simulated(failure, "paper", SEEDS / 5)) + " |\n");
      }
    }
    if (rewrite) {
      Files.writeString(PAGE, page);
    }
    assertEquals(List.of(), different);
  }

  @Test
  void comparisonDistinguishesThePapersRulesFromEtcds() {
    double[] model = model(RETURN_AND_CRASH);

    assertFalse(agree(RETURN_AND_CRASH, simulated(RETURN_AND_CRASH, "paper", 60), model));
    assertTrue(agree(RETURN_AND_CRASH, simulated(RETURN_AND_CRASH, "etcd", 60), model));
  }

  /** Returns whether the means are within four standard errors, plus the slack. */
  private static boolean agree(Failure failure, double[] simulated, double[] model) {
    double mean = mean(model);
    double variance = mean(Arrays.stream(model).map(time -> Math.pow(time - mean, 2)).toArray());
    return Math.abs(mean(simulated) - mean)
        <= 4 * Math.sqrt(variance / simulated.length) + failure.slack();
  }

  private static double[] model(Failure failure) {
    return times(failure, MODEL_SEEDS, seed -> new EtcdElectionModel(failure.managers(), seed));
  }

  private static double[] simulated(Failure failure, String rules, int seeds) {
    return times(failure, seeds, seed -> new SimulatedManagers(failure.managers(), rules, seed));
  }

  private static double[] times(Failure failure, int seeds, LongFunction<ElectingGroup> groups) {
    var phase = new SplittableRandom(-1);
    double[] times = new double[seeds];
    for (int seed = 0; seed < seeds; seed++) {
      ElectingGroup group = groups.apply(seed).run(5 + phase.nextDouble(10));
      long term = group.leaderTerm();
      failure.play().accept(group);
      while (group.leaderTerm() <= term && times[seed] < LIMIT_SECONDS) {
        group.run(POLL_SECONDS);
        times[seed] += POLL_SECONDS;
      }
    }
    Arrays.sort(times);
    return times;
  }

  private static double mean(double[] values) {
    return Arrays.stream(values).average().orElseThrow();
  }

  private static String summary(double[] sorted) {
    return sorted[0] >= LIMIT_SECONDS
        ? "no election"
        : String.format(
            Locale.ROOT,
            "%.1f, %.1f, %.1f",
            mean(sorted),
            sorted[sorted.length / 2],
            sorted[(sorted.length - 1) * 99 / 100]);
  }

  private static String header() {
    return """
    # Election times

    Seconds from a failure until a manager leads a later term, with Docker's settings. Each cell
    has the mean, the median and the 99th percentile.

    - *Simulated*: managers with the default `election-rules: etcd`; %d seeds.
    - *Model*: `EtcdElectionModel`, which applies etcd/raft's rules to tick counters and shares no
      code with the simulator; %d seeds. Its messages, writes and reconnections take no time.
    - *Paper*: managers with `election-rules: paper`, the Raft library's default; %d seeds.

    The first two means must agree within four standard errors plus 0.2 s, or plus 2 s where a
    follower must reconnect. For times recorded from Docker, see [timings](timings.md).
    `ElectionTimesTest` compares a few seeds in the full build, and writes this page:

    ```
    scripts/test simulator/swarm ElectionTimesTest \\
        -Dswarmsim.election-seeds=%1$d -Dgolden.rewrite=true
    ```

    | failure | managers | simulated | model | paper |
    |---|---|---|---|---|
    """
        .formatted(SEEDS, MODEL_SEEDS, SEEDS / 5);
  }
}
