package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.history.Verdict;
import dev.swarmsim.simulator.history.ClientOperation;
import dev.swarmsim.simulator.history.Clients;
import dev.swarmsim.simulator.history.ControlHistory;
import dev.swarmsim.simulator.history.HistoryChecker;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.scenario.Expectations.History;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.List;
import java.util.Optional;

/** Runs a scenario's clients and checks their history for linearizability at the end. */
final class HistoryWatch {
  private final SimWorld world;
  private final Observers observers;
  private final Ledger ledger;
  private final Clients clients;
  private final Optional<History> expected;
  private final ControlHistory control = new ControlHistory();

  /** Without an explicit {@code history:}, clients are checked against what Swarm guarantees. */
  HistoryWatch(SimWorld world, Observers observers, Ledger ledger, ScenarioSpec scenario) {
    this.world = world;
    this.observers = observers;
    this.ledger = ledger;
    this.clients = new Clients(world, scenario.workload(), observers::clientEnded);
    this.expected =
        scenario.workload().isEmpty()
            ? scenario.expect().history()
            : Optional.of(scenario.expect().history().orElse(History.STANDARD));
  }

  void schedule() {
    if (expected.isPresent()) {
      if (expected.get().linearizable() == History.Linearizable.CONTROL) {
        observers.add(control);
      }
    }
    clients.schedule();
  }

  /**
   * Checks the history at the end of the run.
   *
   * @param whole whether the run completed; if not, the check remains undecided
   */
  void check(boolean whole) {
    if (expected.isPresent()) {
      History history = expected.get();
      int number =
          ledger.enterNamed(
              ExpectedVerdict.HISTORY,
              "history linearizable: " + history.linearizable(),
              history.line());
      if (!whole) {
        return;
      }
      List<ClientOperation> seen = clients.end();
      if (seen.isEmpty() && history.linearizable() != History.Linearizable.CONTROL) {
        world
            .infrastructure()
            .addFinding(
                RunResult.NOT_CHECKED + "history: no client ran an operation; it needs a workload");
      }
      Verdict verdict =
          switch (history.linearizable()) {
            case WRITES -> HistoryChecker.writes(seen, history.budget());
            case ALL -> HistoryChecker.all(seen, history.budget());
            case CONTROL -> control.check(history.budget());
          };
      String summary =
          history.linearizable() == History.Linearizable.CONTROL
              ? control.summary()
              : HistoryChecker.summary(seen);
      decide(number, verdict, summary);
    }
  }

  private void decide(int number, Verdict verdict, String summary) {
    switch (verdict) {
      case Verdict.Linearizable fine ->
          ledger.decide(number, Outcome.HELD, world.nowNanos(), summary);
      case Verdict.Broken broken ->
          ledger.decide(number, Outcome.BROKEN, world.nowNanos(), broken.report() + "\n" + summary);
      case Verdict.GaveUp gaveUp -> ledger.leaveOpen(number, gaveUp + "\n" + summary);
    }
  }
}
