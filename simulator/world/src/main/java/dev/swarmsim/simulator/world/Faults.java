package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.text.ByteSizes;
import dev.swarmsim.simulator.world.daemon.Daemon;
import dev.swarmsim.simulator.world.node.DaemonProcess;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Entry point for injecting faults into a world. Each fault logs its effect, or that it had none.
 */
public final class Faults {
  private final SimWorld world;
  private final LinkStates links;
  private final PowerFaults power;
  private final OrderlyStops stops;
  private final AddressFaults addresses;
  private final NetworkFaults network;
  private final DatagramFaults datagrams;
  private final DiskFaults disks;
  private final ClockFaults clocks;
  private final ContainerFaults containers;
  private final OngoingFaults ongoing;
  private final Overlaps overlaps = new Overlaps();
  private final List<String> misses = new ArrayList<>();
  private boolean hit;

  Faults(SimWorld world) {
    this.world = world;
    this.links = new LinkStates(world);
    this.power = new PowerFaults(world);
    this.stops = new OrderlyStops(world);
    this.addresses = new AddressFaults(world);
    this.network = new NetworkFaults(world, links);
    this.datagrams = new DatagramFaults(world);
    this.disks = new DiskFaults(world);
    this.clocks = new ClockFaults(world);
    this.containers = new ContainerFaults(world);
    this.ongoing = new OngoingFaults(world);
  }

  /** Returns the faults of power and daemons. */
  public PowerFaults power() {
    return power;
  }

  /** Returns the orderly stops of daemons and machines. */
  public OrderlyStops stops() {
    return stops;
  }

  /** Returns the changes of IP addresses. */
  public AddressFaults addresses() {
    return addresses;
  }

  /** Returns the link faults. */
  public NetworkFaults links() {
    return network;
  }

  /** Returns the datagram faults, which need the datagram model. */
  public DatagramFaults datagrams() {
    return datagrams;
  }

  /** Returns the disk faults. */
  public DiskFaults disks() {
    return disks;
  }

  /** Returns the clock faults. */
  public ClockFaults clocks() {
    return clocks;
  }

  /** Returns the active faults that steps have started. */
  public OngoingFaults ongoing() {
    return ongoing;
  }

  /** Returns the tracker for overlapping faults. */
  public Overlaps overlaps() {
    return overlaps;
  }

  /** Returns the container faults. */
  public ContainerFaults containers() {
    return containers;
  }

  /** Returns the links that are currently delayed. */
  public List<DirectedLink> slowLinks() {
    return links.slow();
  }

  /** Returns the links that are currently cut. */
  public List<DirectedLink> cutLinks() {
    return links.cut();
  }

  /** Cuts the power of machines; unsynced writes are lost. */
  public String crash(List<String> names) {
    return power.crash(names, NodeFault.Losing.UNSYNCED);
  }

  /** Kills daemons; see {@link PowerFaults#kill}. */
  public String kill(List<String> names) {
    return power.kill(names);
  }

  /** Starts stopped machines and daemons; see {@link PowerFaults#restart}. */
  public void restart(List<String> names) {
    overlaps.release(NodeFault.Crash.class, names);
    power.restart(names);
  }

  /** Suspends daemons. */
  public Supplier<String> pause(List<String> names) {
    var frozen = new ArrayList<Supplier<String>>();
    for (String name : names) {
      Optional<Daemon> daemon = world.daemon(name);
      if (daemon.isEmpty()) {
        miss(name + " cannot be paused: its Engine does not run");
        continue;
      }
      if (daemon.get().process().paused()) {
        miss(name + " is paused already");
        continue;
      }
      world.wires().pause(name);
      log(name + " is paused");
      DaemonProcess process = daemon.get().process();
      long before = process.heldUp();
      frozen.add(
          () -> {
            long now = process.heldUp() - before;
            return now == 0
                ? ""
                : "%s waited for %s".formatted(EffectText.count(now, "operation"), name);
          });
    }
    world.changed();
    return () -> DiskFaults.together(frozen);
  }

  /** Resumes paused daemons. */
  public void resume(List<String> names) {
    overlaps.release(NodeFault.Pause.class, names);
    for (String name : names) {
      Optional<Daemon> daemon = world.daemon(name);
      if (daemon.isEmpty() || !daemon.get().process().paused()) {
        miss(name + " is not paused");
        continue;
      }
      log(name + " resumes");
      world.wires().resume(name);
    }
    world.changed();
  }

  /** Cuts the links between groups, both ways; a node in no group keeps all its links. */
  public void partition(String fault, List<List<String>> groups) {
    var unused = network.partition(fault, groups, true, true);
  }

  /** Isolates nodes; see {@link NetworkFaults#isolate}. */
  public void isolate(String fault, List<String> names, boolean in, boolean out) {
    var unused = network.isolate(fault, names, in, out);
  }

  /** Ends one link fault or slowdown, or all of them. */
  public void heal(Optional<String> fault) {
    boolean any =
        ongoing.heal(
            fault,
            () -> {
              int before = links.hit();
              boolean healed = links.heal(fault) > 0;
              if (healed) {
                network.logHealed(before - links.hit());
              }
              return healed;
            });
    if (!any) {
      miss("nothing to heal");
    }
    world.changed();
  }

  /**
   * Slows down the machines' disks and containers.
   *
   * @return a description of the effect so far
   */
  public Supplier<String> slow(List<String> names, double factor) {
    var effects = new ArrayList<Supplier<String>>();
    for (String name : names) {
      Machine machine = world.machine(name);
      long before = machine.disk().faults().slowed() + machine.containers().platform().slowed();
      machine.disk().slow(factor);
      machine.containers().platform().slow(factor);
      effects.add(
          () -> {
            long now =
                machine.disk().faults().slowed()
                    + machine.containers().platform().slowed()
                    - before;
            return now == 0 ? "" : EffectText.count(now, "operation") + " took longer on " + name;
          });
      log(
          factor == 1
              ? name + " is back to normal speed"
              : "%s works %s times slower".formatted(name, factor));
    }
    return () -> DiskFaults.together(effects);
  }

  /** Restores the machines' original memory. */
  public void regrowMemory(List<String> names) {
    for (String name : names) {
      NodePlan first = world.machine(name).firstPlan();
      var unused = resize(List.of(name), Optional.of(first.memoryBytes()), Optional.empty());
    }
  }

  /** Restores the machines' original CPUs. */
  public void regrowProcessors(List<String> names) {
    for (String name : names) {
      NodePlan first = world.machine(name).firstPlan();
      var unused = resize(List.of(name), Optional.empty(), Optional.of(first.nanoCpus()));
    }
  }

  /** Heals these machines and the links among them; other machines keep their faults. */
  public void revive(List<String> names) {
    log("%s are healed; other nodes keep their faults".formatted(String.join(", ", names)));
    overlaps.release(names);
    links.healAmong(names);
    network.clearAmong(names);
    clocks.removeDrift(names);
    // Stalled disk operations resume immediately and must not hit an old crash point.
    names.forEach(name -> world.machine(name).crashPoint().clear());
    for (String name : names) {
      Machine machine = world.machine(name);
      machine.disk().slow(1);
      machine.disk().faults().clear();
      machine.containers().platform().slow(1);
      machine.containers().platform().registryDown(false);
      Optional<Daemon> daemon = world.daemon(name);
      if (daemon.isEmpty()) {
        // A grace period can be longer than the time allowed for recovery.
        stops().interrupt(name);
        restart(List.of(name));
      } else if (daemon.get().process().paused()) {
        resume(List.of(name));
      }
    }
    power.restartFailed(names);
    world.changed();
  }

  /**
   * Sets the machines' memory and CPUs, and notifies the swarm.
   *
   * @return a description of the effect; empty for none
   */
  public String resize(List<String> names, Optional<Long> memoryBytes, Optional<Long> nanoCpus) {
    var effects = new ArrayList<String>();
    for (String name : names) {
      Machine machine = world.machine(name);
      NodePlan old = machine.plan();
      var now = old.with(nanoCpus.orElse(old.nanoCpus()), memoryBytes.orElse(old.memoryBytes()));
      if (!now.equals(old)) {
        machine.resize(now);
        world.daemon(name).ifPresent(Daemon::resized);
        String has =
            "%s has %s processors and %s of memory"
                .formatted(
                    name,
                    NodeFault.Shrink.decimal(now.nanoCpus()),
                    ByteSizes.format(now.memoryBytes()));
        effects.add(has);
        log(has);
      }
    }
    return String.join(", ", effects);
  }

  RandomGenerator random(String purpose, String name) {
    return world.streams().stream(purpose, name, Long.toString(world.nowNanos()));
  }

  /** Starts tracking whether the next faults have an effect; see {@link #missed}. */
  public void aim() {
    hit = false;
    misses.clear();
  }

  /** Returns why no fault has had an effect since {@link #aim}; empty if one has. */
  public Optional<String> missed() {
    return hit || misses.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", misses));
  }

  /** Logs that a fault had no effect. */
  void miss(String text) {
    misses.add(text);
    world.log().fault(world.nowNanos(), text);
  }

  /** Writes a fault's effect to the run log. */
  public void log(String text) {
    hit = true;
    world.log().fault(world.nowNanos(), text);
  }
}
