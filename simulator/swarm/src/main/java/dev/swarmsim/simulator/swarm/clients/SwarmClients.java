package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.run.cluster.SimulatedClients;
import dev.swarmsim.simulator.run.history.ClientOperation;
import java.util.List;
import java.util.function.Consumer;

/**
 * The simulated clients of a swarm, and the history of its control API.
 *
 * @param observers adds an observer to the swarm
 */
public record SwarmClients(Clients clients, Consumer<SwarmObserver> observers)
    implements SimulatedClients {
  @Override
  public void schedule() {
    clients.schedule();
  }

  @Override
  public List<ClientOperation> end() {
    return clients.end();
  }

  @Override
  public ApiHistory recordApi() {
    var history = new ControlHistory();
    observers.accept(history);
    return history;
  }
}
