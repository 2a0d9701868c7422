package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Injects faults into a world directly, and returns their effects as texts, empty for none. Each
 * fault also logs what it does. A step of a scenario can do all of this, and end the fault again.
 */
@SuppressWarnings("deprecation") // Hands out the former classes for each family of faults.
public final class Faults {
  private final Injectors faults;
  private final ContainerInjector containers;
  private final OngoingFaults ongoing;
  private final List<String> misses = new ArrayList<>();
  private boolean hit;
  private LinkList cut;
  private LinkList slow;

  Faults(Injectors faults, ContainerInjector containers) {
    this.faults = faults;
    this.containers = containers;
    this.ongoing = new OngoingFaults(faults);
    this.cut = new LinkList(faults.links().cutLinks());
    this.slow = new LinkList(faults.links().slowLinks());
    faults
        .infrastructure()
        .listen(
            new InfrastructureListener() {
              @Override
              public void logged(long timeNanos, String text, boolean missed) {
                hit |= !missed;
                if (missed) {
                  misses.add(text);
                }
              }
            });
  }

  /** Returns the links that are currently delayed. */
  public List<DirectedLink> slowLinks() {
    slow = slow.refreshed(faults.links().slowLinks());
    return slow;
  }

  /** Returns the links that are currently cut. */
  public List<DirectedLink> cutLinks() {
    cut = cut.refreshed(faults.links().cutLinks());
    return cut;
  }

  /** Cuts the power of machines; unsynced writes are lost. */
  public String crash(List<String> names) {
    return text(faults.power().crash(names, NodeFault.Losing.UNSYNCED));
  }

  /** Kills daemons; containers keep running. */
  public String kill(List<String> names) {
    return text(faults.processes().kill(names, Optional.empty()));
  }

  /** Starts stopped machines and daemons, and failed swarm components. */
  public void restart(List<String> names) {
    faults.restart(names);
  }

  /** Suspends daemons. */
  public Supplier<String> pause(List<String> names) {
    return laterText(faults.processes().pause(names, Optional.empty()));
  }

  /** Resumes paused daemons. */
  public void resume(List<String> names) {
    faults.resume(names);
  }

  /** Cuts the links between groups, both ways; a node in no group keeps all its links. */
  public void partition(String fault, List<List<String>> groups) {
    faults.links().partition(fault, groups, true, true);
  }

  /** Cuts nodes off from the rest, for incoming traffic, outgoing traffic or both. */
  public void isolate(String fault, List<String> names, boolean in, boolean out) {
    faults.links().isolate(fault, names, in, out);
  }

  /** Ends one link fault or slowdown, or all of them. */
  public void heal(Optional<String> fault) {
    faults.heal(fault);
  }

  /** Slows down the machines' disks and containers. */
  public Supplier<String> slow(List<String> names, double factor) {
    return laterText(faults.resources().slow(names, factor));
  }

  /** Sets the machines' memory and CPUs, and notifies the swarm. */
  public String resize(List<String> names, Optional<Long> memoryBytes, Optional<Long> nanoCpus) {
    return text(faults.resources().resize(names, memoryBytes, nanoCpus));
  }

  /** Restores the machines' original memory. */
  public void regrowMemory(List<String> names) {
    faults.resources().restoreMemory(names);
  }

  /** Restores the machines' original CPUs. */
  public void regrowProcessors(List<String> names) {
    faults.resources().restoreCpus(names);
  }

  /** Heals these machines and the links among them; other machines keep their faults. */
  public void revive(List<String> names) {
    faults.revive(names);
  }

  /** Writes a fault's effect to the run log. */
  public void log(String text) {
    faults.infrastructure().log(text);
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

  public PowerFaults power() {
    return new PowerFaults(faults);
  }

  public OrderlyStops stops() {
    return new OrderlyStops(faults);
  }

  public AddressFaults addresses() {
    return new AddressFaults(faults);
  }

  public NetworkFaults links() {
    return new NetworkFaults(faults);
  }

  public DatagramFaults datagrams() {
    return new DatagramFaults(faults);
  }

  public DiskFaults disks() {
    return new DiskFaults(faults);
  }

  public ClockFaults clocks() {
    return new ClockFaults(faults);
  }

  public ContainerFaults containers() {
    return new ContainerFaults(faults, containers);
  }

  public OngoingFaults ongoing() {
    return ongoing;
  }

  public Overlaps overlaps() {
    return new Overlaps(faults.holds());
  }

  static String text(Injection injection) {
    return FaultEffect.describe(injection.effects());
  }

  static Supplier<String> laterText(Injection injection) {
    return () -> text(injection);
  }
}
