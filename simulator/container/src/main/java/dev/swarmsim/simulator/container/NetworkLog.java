package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.shell.NetworkAccess;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.NetworkTool;
import dev.swarmsim.simulator.container.tool.ToolStep;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records the steps of one process's network tools, so that each evaluation gets the same results.
 */
final class NetworkLog {
  private final Processes processes;
  private final ContainerHost host;
  private final Performer performer;
  private final List<NetworkAccess.Result> results = new ArrayList<>();

  /** Performs a step of a tool; empty if its host is outside the simulation. */
  interface Performer {
    Optional<ToolStep> perform(NetworkTool tool, ContainerNetwork network);
  }

  NetworkLog(Processes processes, ContainerHost host) {
    this(
        processes,
        host,
        (tool, network) ->
            network.isExternal(tool.host()) ? Optional.empty() : Optional.of(tool.step(network)));
  }

  NetworkLog(Processes processes, ContainerHost host, Performer performer) {
    this.processes = processes;
    this.host = host;
    this.performer = performer;
  }

  /** Returns access that leaves the network untouched, for logs and predictions. */
  NetworkAccess recorded() {
    return (index, atNanos, tool) ->
        index < results.size() ? results.get(index) : new NetworkAccess.Pending();
  }

  /** Returns access that performs the steps that are due. */
  NetworkAccess live() {
    return (index, atNanos, tool) -> {
      if (index == results.size() && atNanos <= host.nowNanos()) {
        results.add(perform(tool));
      }
      return recorded().step(index, atNanos, tool);
    };
  }

  private NetworkAccess.Result perform(NetworkTool tool) {
    Container container = processes.container();
    ContainerNetwork network = host.network().inside(container, ProcessContexts.hosts(container));
    return performer
        .perform(tool, network)
        .<NetworkAccess.Result>map(NetworkAccess.Performed::new)
        .orElseGet(NetworkAccess.NotSimulated::new);
  }

  void clear() {
    results.clear();
  }
}
