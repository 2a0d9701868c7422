package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.shell.NetworkAccess;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.NetworkTool;
import dev.swarmsim.simulator.container.tool.ToolStep;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the steps of one process's network tools, so that each evaluation gets the same results.
 */
final class NetworkLog {
  private final Processes processes;
  private final ContainerHost host;

  /** Whether servers that are not modelled respond with success, as they do to a health check. */
  private final boolean assumesServers;

  private final List<NetworkAccess.Result> results = new ArrayList<>();

  NetworkLog(Processes processes, ContainerHost host, boolean assumesServers) {
    this.processes = processes;
    this.host = host;
    this.assumesServers = assumesServers;
  }

  /** Returns access that leaves the network untouched, for logs and predictions. */
  NetworkAccess recorded() {
    return (index, _, _) ->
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
    ContainerNetwork network = host.network().inside(processes.container(), processes.hostsFile());
    if (network.isExternal(tool.host())) {
      return new NetworkAccess.NotSimulated();
    }
    var assumed = new ArrayList<String>();
    ToolStep step = tool.step(assumesServers ? network.assuming(assumed::add) : network);
    return new NetworkAccess.Performed(step, assumed.stream().findFirst());
  }

  void clear() {
    results.clear();
  }
}
