package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftConfig.Reads;
import dev.swarmsim.raft.history.Linearizability;
import dev.swarmsim.raft.history.Recorder;
import dev.swarmsim.raft.history.Register;
import dev.swarmsim.raft.history.Verdict;
import dev.swarmsim.raft.host.StoreClient.Bug;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.machine.ClusterSoftware;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRun;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The library's key-value store in place of Swarm, under a scenario's faults and Raft's checks.
 * {@code -Dkv.seeds=1000} tries more seeds.
 */
class KeyValueUnderFaultsTest {
  private static final int SEEDS = Integer.getInteger("kv.seeds", 2);
  private static final int SEEDS_FOR_A_BUG = 40;
  private static final int CLIENTS = 5;
  private static final long RECOVERED_NANOS = TimeUnit.SECONDS.toNanos(17);
  private static final long CLIENTS_END_NANOS = TimeUnit.SECONDS.toNanos(20);

  // Clocks drift by less than the members' leases allow for.
  private static final String RANDOM_FAULTS =
      """
      cluster: {managers: 5, workers: 0}
      swarm:
        pick: 12..20
        from: [crash, crash, kill, shutdown, pause, partition, partition, isolate, reset, disk-error, stall,
               {delay: a-live-manager, by: 30ms}, {clock: a-live-manager, drift: {any: [-40000ppm, 40000ppm]}}]
        during: 1s..12s
        for: log:50ms..2500ms
        vary: {managers: {any: [3, 5]}}
      expect:
        always: [{from: 17s, to: 30s, that: writable}]
      """;

  /**
   * @param operations how many operations the clients finished
   * @param afterFaults how many of them after the store had time to recover
   */
  private record Outcome(RunResult result, Verdict history, int operations, int afterFaults) {}

  static LongStream seeds() {
    return LongStream.rangeClosed(1, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void historyIsLinearizableUnderRandomFaults(long seed) {
    for (Reads reads : Reads.values()) {
      Outcome outcome = runWithClients(seed, reads, Bug.NONE);

      assertTrue(outcome.result().held(), reads + ": " + outcome.result());
      assertTrue(outcome.history().holds(), reads + ": " + outcome.history());
      assertTrue(outcome.operations() > 300, reads + ": " + outcome);
      assertTrue(outcome.afterFaults() > 100, reads + ": " + outcome);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 7)
  @Tag("slow")
  void sameSeedGivesTheSameRun(long seed) {
    assertEquals(
        runWithClients(seed, Reads.QUORUM, Bug.NONE), runWithClients(seed, Reads.QUORUM, Bug.NONE));
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(names = {"READS_WITHOUT_QUORUM", "NO_SESSIONS"})
  void plantedBugBreaksLinearizability(Bug bug) {
    assertTrue(
        LongStream.rangeClosed(1, SEEDS_FOR_A_BUG)
            .anyMatch(
                seed ->
                    runWithClients(seed, Reads.QUORUM, bug).history() instanceof Verdict.Broken));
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
    Scenario scenario = scenario("cluster: {managers: 1, workers: 0}\n" + section);

    assertThrows(
        IllegalArgumentException.class,
        () ->
            ScenarioRun.run(
                scenario,
                1,
                machines -> new SimulatedStore(machines, RaftConfig.local()),
                line -> {}));
  }

  static Scenario scenario(String body) {
    try {
      return new ScenarioReader(Checks.names(), command -> Optional.empty())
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

  private static Outcome runWithClients(long seed, Reads reads, Bug bug) {
    var workload = new Workload(RaftConfig.local().but().reads(reads).build(), bug);
    RunResult result = ScenarioRun.run(scenario(RANDOM_FAULTS), seed, workload::start, line -> {});
    Verdict history =
        Linearizability.check(new Register<>(Optional.empty()), workload.recorder.history());
    return new Outcome(
        result, history, workload.finished(), workload.finished() - workload.finishedAtRecovery);
  }

  /** A store and its clients. */
  private static final class Workload {
    private final RaftConfig config;
    private final Bug bug;
    private final List<StoreClient> clients = new ArrayList<>();
    private Recorder<Register.Call<Optional<String>>, Register.Answer<Optional<String>>> recorder;
    private int finishedAtRecovery;

    Workload(RaftConfig config, Bug bug) {
      this.config = config;
      this.bug = bug;
    }

    ClusterSoftware start(Infrastructure machines) {
      var store = new SimulatedStore(machines, config);
      recorder = new Recorder<>(machines::nowNanos);
      for (int number = 0; number < CLIENTS; number++) {
        clients.add(new StoreClient(machines, store, bug, recorder, number, CLIENTS_END_NANOS));
      }
      clients.forEach(StoreClient::start);
      machines.queue().at(RECOVERED_NANOS, () -> finishedAtRecovery = finished());
      return store;
    }

    int finished() {
      return clients.stream().mapToInt(StoreClient::finished).sum();
    }
  }
}
