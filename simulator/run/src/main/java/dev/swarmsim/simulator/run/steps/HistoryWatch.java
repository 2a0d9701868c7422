package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.raft.history.Verdict;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.SimulatedClients;
import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.run.history.HistoryChecker;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;

/** Runs a scenario's clients and checks their history for linearizability at the end. */
public final class HistoryWatch {
  private final Infrastructure infrastructure;
  private final Ledger ledger;
  private final SimulatedClients clients;
  private final Expectations.History expected;
  private final Optional<SimulatedClients.ApiHistory> api;

  private HistoryWatch(SimCluster cluster, Ledger ledger, Expectations.History expected) {
    this.infrastructure = cluster.infrastructure();
    this.ledger = ledger;
    this.clients = cluster.simulatedClients();
    this.expected = expected;
    this.api =
        expected.linearizable() == Expectations.History.Linearizable.CONTROL
            ? Optional.of(clients.recordApi())
            : Optional.empty();
    clients.schedule();
  }

  /**
   * Schedules the clients; empty if the scenario has neither clients nor {@code history:}. Without
   * that key, clients are checked against what the orchestrator guarantees.
   */
  public static Optional<HistoryWatch> start(SimCluster cluster, Ledger ledger) {
    Optional<Expectations.History> expected = expected(cluster.setup().scenario());
    if (expected.isPresent()) {
      cluster.orchestrator().require(Capability.SIMULATED_CLIENTS, "a workload or history");
    }
    return expected.map(history -> new HistoryWatch(cluster, ledger, history));
  }

  /**
   * Checks the history at the end of the run.
   *
   * @param whole whether the run completed; if not, the check remains undecided
   */
  public void check(boolean whole) {
    int number = ledger.enterNamed(ExpectedVerdict.HISTORY, title(expected), expected.line());
    if (!whole) {
      return;
    }
    List<ClientOperation> seen = clients.end();
    if (seen.isEmpty() && api.isEmpty()) {
      ledger.untested(
          number,
          infrastructure.nowNanos(),
          UntestedCheck.Gap.OCCASION,
          "no client ran an operation; it needs a workload",
          false);
      return;
    }
    Verdict verdict =
        switch (expected.linearizable()) {
          case WRITES -> HistoryChecker.writes(seen, expected.budget());
          case ALL -> HistoryChecker.all(seen, expected.budget());
          case CONTROL -> api.orElseThrow().check(expected.budget());
        };
    String summary =
        api.map(SimulatedClients.ApiHistory::summary).orElseGet(() -> HistoryChecker.summary(seen));
    switch (verdict) {
      case Verdict.Linearizable fine ->
          ledger.decide(number, CheckResult.Outcome.HELD, infrastructure.nowNanos(), summary);
      case Verdict.Broken broken ->
          ledger.decide(
              number,
              CheckResult.Outcome.BROKEN,
              infrastructure.nowNanos(),
              broken.report() + "\n" + summary);
      case Verdict.GaveUp gaveUp -> ledger.leaveOpen(number, gaveUp + "\n" + summary);
    }
  }

  /** Returns what a scenario requires of its clients' history. A workload implies a requirement. */
  public static Optional<Expectations.History> expected(ScenarioSpec scenario) {
    Optional<Expectations.History> written = scenario.expect().history();
    return written.isPresent() || scenario.workload().isEmpty()
        ? written
        : Optional.of(Expectations.History.STANDARD);
  }

  public static String title(Expectations.History expected) {
    return "history linearizable: " + expected.linearizable();
  }
}
