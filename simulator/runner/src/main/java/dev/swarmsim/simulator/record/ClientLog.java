package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.run.history.HistoryChecker;
import dev.swarmsim.simulator.scenario.Expectations.History;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;

/** Collects the operations of a run's clients for display. */
public final class ClientLog implements Observer {
  private final List<ClientOperation> operations = new ArrayList<>();

  /** Creates an empty log. */
  public ClientLog() {}

  @Override
  public void clientEnded(ClientOperation operation) {
    operations.add(operation);
  }

  /** Returns the finished operations, in order of completion. */
  public List<ClientOperation> operations() {
    return List.copyOf(operations);
  }

  /** Renders the history as an HTML page, checked as the scenario specifies. */
  public String page(ScenarioSpec scenario) {
    History expected = scenario.expect().history().orElse(History.STANDARD);
    boolean reads = expected.linearizable() == History.Linearizable.ALL;
    return HistoryChecker.page(
        scenario.name() + ": what clients saw", operations, reads, expected.budget());
  }
}
