package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The clients of a scenario and the log of their operations. */
public final class Clients {
  private final List<Client> clients = new ArrayList<>();
  private final List<ClientOperation> log = new ArrayList<>();
  private final Consumer<ClientOperation> listener;

  /**
   * Creates the clients. They are idle until {@link #schedule}.
   *
   * @param listener receives each finished operation
   */
  public Clients(SimWorld world, List<ClientsPlan> plans, Consumer<ClientOperation> listener) {
    this.listener = listener;
    for (ClientsPlan plan : plans) {
      for (int i = 0; i < plan.clients(); i++) {
        clients.add(new Client(clients.size() + 1, world, plan, this::ended));
      }
    }
  }

  /** Schedules the first operation of each client. */
  public void schedule() {
    clients.forEach(Client::schedule);
  }

  private void ended(ClientOperation operation) {
    log.add(operation);
    listener.accept(operation);
  }

  /**
   * Closes the operations in progress at the end of the run.
   *
   * @return all operations, the unfinished ones last
   */
  public List<ClientOperation> end() {
    clients.forEach(client -> client.unfinished().ifPresent(this::ended));
    return List.copyOf(log);
  }
}
