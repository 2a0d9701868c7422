package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The library's key-value store in place of Swarm, under a scenario's faults and Raft's checks.
 * {@code -Dkv.seeds=1000} tries more seeds.
 */
class KeyValueUnderFaultsTest {
  private static final int SEEDS = Integer.getInteger("kv.seeds", 2);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, SEEDS);
  }

  // "docker" is the language's key for a client command, whichever the client is.
  @ParameterizedTest
  @MethodSource("seeds")
  void writeSurvivesTheLossOfTheQuorum(long seed) {
    var log = new ArrayList<String>();
    RunResult result =
        run(
            seed,
            RaftConfig.local(),
            log,
            """
            cluster: {managers: 3, workers: 0}
            steps:
              - {at: 2s, on: leader, docker: put colour blue, shows: ok}
              - {at: 3s, crash: majority, for: 5s}
              - {at: 12s, on: m1, docker: get colour, shows: blue}
            expect:
              never: [{from: 4s, to: 7s, that: writable}]
              eventually: [{after: 8s, within: 3s, that: leader exists and up(managers) == 3}]
            """);

    assertTrue(result.held(), result.toString());
    assertTrue(log.contains("kv get colour"), log.toString());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void raftChecksFindAnUnsafeQuorumRule(long seed) {
    RunResult result =
        run(
            seed,
            RaftConfig.local().withQuorumRule(QuorumRule.HALF),
            new ArrayList<>(),
            """
            cluster: {managers: 4, workers: 0}
            steps: [{at: 2s, partition: [[m1, m2], [m3, m4]], for: 10s}]
            """);

    assertFalse(result.held());
    assertTrue(result.toString().contains("a majority is 3"), result.toString());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void faultOfContainersIsReportedAsWithoutEffect(long seed) {
    RunResult result =
        run(
            seed,
            RaftConfig.local(),
            new ArrayList<>(),
            "cluster: {managers: 1, workers: 0}\n"
                + "steps: [{at: 1s, id: oops, registry: down, on: m1}]");

    assertEquals(1, result.findings().size(), result.toString());
    assertTrue(result.findings().getFirst().matches("oops .* had no effect"), result.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "liveness: {heal: 2s, converge-within: 10s}",
        "expect: {always: [one-task-per-slot]}"
      })
  void expectationThatNeedsASwarmIsRejected(String section) {
    ScenarioSpec scenario = scenario("cluster: {managers: 1, workers: 0}\n" + section);

    assertThrows(
        IllegalArgumentException.class,
        () ->
            ScenarioRun.run(
                scenario,
                1,
                machines -> new SimulatedStore(machines, RaftConfig.local()),
                line -> {}));
  }

  static ScenarioSpec scenario(String body) {
    try {
      return new ScenarioReader(Checks.names(), command -> Optional.empty())
          .parser()
          .read("kv.yaml", "scenario: 1\nname: kv\nends: 30s\n" + body);
    } catch (ScenarioException invalid) {
      throw new AssertionError(invalid.getMessage(), invalid);
    }
  }

  private static RunResult run(long seed, RaftConfig config, List<String> log, String body) {
    return ScenarioRun.run(
        scenario(body),
        seed,
        machines -> new SimulatedStore(machines, config),
        line -> log.add(line.text()));
  }
}
