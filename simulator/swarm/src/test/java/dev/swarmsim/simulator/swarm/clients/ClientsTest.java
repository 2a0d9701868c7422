package dev.swarmsim.simulator.swarm.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.run.history.ClientOperation.Outcome;
import dev.swarmsim.simulator.run.history.HistoryChecker;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the clients of a swarm under faults, and the check of their history. */
class ClientsTest {
  private static final String CRASHES =
      """
      scenario: 1
      name: test
      cluster: {managers: 3}
      workload: {from: 5s, to: 60s, clients: 3, ops: [put, get, cas, remove], keys: 2, rate: 10/s}
      steps:
        - {at: 15s, crash: leader, for: 10s}
        - {at: 40s, isolate: leader, for: 15s}
      expect:
        history: {linearizable: writes}
      """;

  /** Four managers with a quorum of half, split into two halves. */
  private static final String TWO_SWARMS =
      """
      scenario: 1
      name: test
      cluster: {managers: 4, quorum-rule: half}
      workload: {from: 5s, to: 60s, clients: 4, ops: [put], keys: 1, rate: 4/s}
      steps:
        - {at: 10s, partition: [[m1, m2], [m3, m4]]}
      expect:
        always: [monotonic-state]
        history: {linearizable: writes}
      """;

  private static ScenarioSpec read(String text) {
    try {
      return SwarmRun.READER.read("test", text);
    } catch (ScenarioException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static SwarmRun run(String text, long seed, List<ClientOperation> log) {
    var observer =
        new Observer() {
          @Override
          public void clientEnded(ClientOperation operation) {
            log.add(operation);
          }
        };
    return SwarmRun.of(
        read(text),
        RunOptions.DEFAULT.withSeed(seed).withWire(NetworkModel.Wire.DIRECT).watchedBy(observer));
  }

  private static CheckResult history(SwarmRun result) {
    return result.checks().stream()
        .filter(check -> check.name().startsWith("history"))
        .findFirst()
        .orElseThrow();
  }

  private static Optional<ClientOperation> first(List<ClientOperation> log, Outcome outcome) {
    return log.stream().filter(each -> each.outcome() == outcome).findFirst();
  }

  @Test
  void writesStayLinearizableUnderCrashesAndCuts() {
    for (long seed = 1; seed <= 5; seed++) {
      var log = new ArrayList<ClientOperation>();

      SwarmRun result = run(CRASHES, seed, log);

      assertTrue(result.held(), "seed " + seed + ": " + result.checks());
      assertTrue(log.size() > 150, () -> "only " + log.size());
      assertTrue(first(log, Outcome.OK).isPresent());
      assertTrue(first(log, Outcome.FAIL).isPresent());
    }
  }

  @Test
  @Tag("slow")
  void everythingThatChangesTheSwarmIsLinearizable() {
    for (long seed = 1; seed <= 5; seed++) {
      SwarmRun result =
          run(
              CRASHES.replace("linearizable: writes", "linearizable: control"),
              seed,
              new ArrayList<>());

      assertTrue(result.held(), "seed " + seed + ": " + result.checks());
    }
  }

  @Test
  void requestWithoutAResponseIsUnknown() {
    var log = new ArrayList<ClientOperation>();

    run(CRASHES.replace("crash: leader", "pause: leader"), 1, log);

    ClientOperation unknown = first(log, Outcome.UNKNOWN).orElseThrow();
    assertTrue(unknown.attempts() > 1, unknown::toString);
    assertTrue(unknown.answeredNanos() - unknown.calledNanos() > 5_000_000_000L, unknown::toString);
  }

  @Test
  void splitBrainIsNotLinearizable() {
    SwarmRun result = run(TWO_SWARMS, 1, new ArrayList<>());

    assertEquals(CheckResult.Outcome.BROKEN, history(result).outcome());
    assertTrue(
        history(result).detail().contains("key key-1: no order explains the response to client"),
        history(result)::detail);
  }

  @Test
  void splitBrainIsNotLinearizableForDockerCommands() {
    SwarmRun result =
        run(
            TWO_SWARMS.replace("linearizable: writes", "linearizable: control"),
            1,
            new ArrayList<>());

    assertEquals(CheckResult.Outcome.BROKEN, history(result).outcome());
    assertTrue(
        history(result).detail().contains("key config key-1 of group 1"), history(result)::detail);
  }

  @Test
  void exhaustedSearchIsReportedAsUndecided() {
    SwarmRun result =
        run(
            CRASHES.replace("linearizable: writes", "linearizable: writes, budget: 3"),
            1,
            new ArrayList<>());

    assertEquals(CheckResult.Outcome.UNDECIDED, history(result).outcome());
    assertTrue(history(result).detail().contains("gave up after 3 steps"), history(result)::detail);
  }

  @Test
  void clientRunsAreDeterministic() {
    assertEquals(
        run(CRASHES, 7, new ArrayList<>()).traceHash(),
        run(CRASHES, 7, new ArrayList<>()).traceHash());
  }

  @Test
  void pageShowsTheFirstViolation() {
    var log = new ArrayList<ClientOperation>();
    run(TWO_SWARMS, 1, log);

    String page = HistoryChecker.page("two halves", log, false, 1_000_000);

    assertTrue(page.contains("id=\"first-error\""));
    assertTrue(page.contains("class=\"culprit\""));
    assertTrue(page.length() < 1_000_000, () -> page.length() + " characters");
  }
}
