package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import java.util.Optional;

/**
 * The address that a joining node calls.
 *
 * @param host a host name or an IP address
 * @param isStored whether it comes from the Raft log, and so misses a manager that has moved
 */
public record JoinTarget(String host, int port, boolean isStored) {
  /** Parses {@code HOST} or {@code HOST:PORT}. A malformed port becomes 0, which is closed. */
  static JoinTarget of(String address, boolean isStored) {
    int colon = address.lastIndexOf(':');
    if (colon < 0) {
      return new JoinTarget(address, Machine.SWARM_PORT, isStored);
    }
    String digits = address.substring(colon + 1);
    int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
    return new JoinTarget(address.substring(0, colon), port, isStored);
  }

  /** Returns the machine that has this address now. */
  public Optional<Machine> machine(Machines machines) {
    return machines.resolve(host).filter(found -> !isStored || !found.hasMoved());
  }

  /** Returns the address as Docker shows it. */
  public String shown(Machines machines) {
    return machines.find(host).map(named -> named.ip().current()).orElse(host) + ":" + port;
  }
}
