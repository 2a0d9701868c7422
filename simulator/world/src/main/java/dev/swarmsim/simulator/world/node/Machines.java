package dev.swarmsim.simulator.world.node;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The machines of a world, with lookup by name and by advertised address. */
public final class Machines {
  private final Map<String, Machine> machines = new TreeMap<>();

  private final List<Machine> inPlanOrder = new ArrayList<>();

  public void add(Machine machine) {
    inPlanOrder.add(machine);
    machines.put(machine.hostname(), machine);
  }

  /** Returns all machines in the order of the plan. */
  public List<Machine> all() {
    return Collections.unmodifiableList(inPlanOrder);
  }

  /**
   * Returns the machine with this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Machine named(String name) {
    Machine machine = machines.get(name);
    if (machine == null) {
      throw new IllegalArgumentException(
          "no machine is called " + name + "; there are " + machines.keySet());
    }
    return machine;
  }

  /** Replaces an advertised host in a {@code host:port} with the name of its machine. */
  public String address(String advertised) {
    int port = advertised.lastIndexOf(':');
    return machines.values().stream()
        .filter(machine -> machine.advertised().equals(advertised.substring(0, port)))
        .findFirst()
        .map(machine -> machine.hostname() + advertised.substring(port))
        .orElse(advertised);
  }

  /** Returns whether a host can be resolved; an IP address always can. */
  public boolean resolves(String host) {
    return host.matches("[0-9.]+|\\[.*")
        || machines.containsKey(host)
        || machines.values().stream().anyMatch(machine -> machine.advertised().equals(host));
  }

  /** Returns a {@code host:port} with the host that its machine advertises. */
  public String asAdvertised(String address) {
    int port = address.lastIndexOf(':');
    return named(address.substring(0, port)).advertised() + address.substring(port);
  }
}
