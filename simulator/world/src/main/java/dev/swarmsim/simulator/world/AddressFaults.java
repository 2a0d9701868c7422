package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.world.node.Machine;
import java.util.Optional;

/**
 * Changes the IP addresses of machines. A worker reconnects from its new address. A manager becomes
 * unreachable, because SwarmKit never updates the address of a Raft member ({@code
 * reportNewAddress} in {@code raft.go} is unused).
 */
public final class AddressFaults {
  private final SimWorld world;

  AddressFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * Gives a machine an unused address and resets its connections.
   *
   * @return a description of the effect; empty for none
   */
  public String change(String name, String ip) {
    Optional<Machine> owner = world.machines().resolve(ip);
    if (owner.isPresent()) {
      world.faults().miss("%s already has the address %s".formatted(owner.get().hostname(), ip));
      return "";
    }
    world.machine(name).ip().change(ip);
    String effect = "%s has the address %s".formatted(name, ip);
    world.faults().log(effect);
    world.changed();
    world.names().forEach(other -> world.network().reset(name, other));
    return effect;
  }
}
