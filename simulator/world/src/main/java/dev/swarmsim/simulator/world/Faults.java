package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.text.Sizes;
import dev.swarmsim.simulator.world.daemon.Daemon;
import dev.swarmsim.simulator.world.node.DaemonProcess;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Does to a world what a scenario's faults say. Each tells what it did; one that found nothing to
 * do says that too.
 */
public final class Faults {
  private final SimWorld world;
  private final LinkFaults links;
  private final PowerFaults power;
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
    this.links = new LinkFaults(world);
    this.power = new PowerFaults(world);
    this.network = new NetworkFaults(world, links);
    this.datagrams = new DatagramFaults(world);
    this.disks = new DiskFaults(world);
    this.clocks = new ClockFaults(world);
    this.containers = new ContainerFaults(world);
    this.ongoing = new OngoingFaults(world);
  }

  /** What can be done to power and Engines. */
  public PowerFaults power() {
    return power;
  }

  /** What can be done to links. */
  public NetworkFaults links() {
    return network;
  }

  /** What can be done to datagrams, where there are any. */
  public DatagramFaults datagrams() {
    return datagrams;
  }

  /** What can be done to disks. */
  public DiskFaults disks() {
    return disks;
  }

  /** What can be done to clocks. */
  public ClockFaults clocks() {
    return clocks;
  }

  /** The faults that a scenario's steps began. */
  public OngoingFaults ongoing() {
    return ongoing;
  }

  /** Which machines are held by which of them. */
  public Overlaps overlaps() {
    return overlaps;
  }

  /** What can be done to containers. */
  public ContainerFaults containers() {
    return containers;
  }

  /** The links on which everything takes longer now. */
  List<DirectedLink> slowLinks() {
    return links.slow();
  }

  /** The links on which nothing passes now. */
  public List<DirectedLink> cutLinks() {
    return links.cut();
  }

  /** Machines lose power, and writes that were not synced are lost. */
  public String crash(List<String> names) {
    return power.crash(names, NodeFault.Losing.UNSYNCED);
  }

  /** Engines are killed, as {@link PowerFaults#kill} does. */
  public String kill(List<String> names) {
    return power.kill(names);
  }

  /** Starts what does not run, as {@link PowerFaults#restart} does. */
  public void restart(List<String> names) {
    overlaps.release(NodeFault.Crash.class, names);
    power.restart(names);
  }

  /** The Engine's process stands still. */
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
      log(name + " freezes");
      DaemonProcess process = daemon.get().process();
      long before = process.heldUp();
      frozen.add(
          () -> {
            long now = process.heldUp() - before;
            return now == 0
                ? ""
                : "%s waited for %s".formatted(EffectText.count(now, "thing"), name);
          });
    }
    world.changed();
    return () -> DiskFaults.together(frozen);
  }

  /** A paused process goes on. */
  public void resume(List<String> names) {
    overlaps.release(NodeFault.Pause.class, names);
    for (String name : names) {
      Optional<Daemon> daemon = world.daemon(name);
      if (daemon.isEmpty() || !daemon.get().process().paused()) {
        miss(name + " is not paused");
        continue;
      }
      log(name + " thaws");
      world.wires().resume(name);
    }
    world.changed();
  }

  /** Cuts the links between groups, both ways; a node in no group keeps all its links. */
  public void partition(String fault, List<List<String>> groups) {
    var unused = network.partition(fault, groups, true, true);
  }

  /** Cuts nodes off from all others, as {@link NetworkFaults#isolate} does. */
  public void isolate(String fault, List<String> names, boolean in, boolean out) {
    var unused = network.isolate(fault, names, in, out);
  }

  /** Ends what one fault, or all, did to links and speed. */
  public void heal(Optional<String> fault) {
    boolean any =
        ongoing.heal(
            fault,
            () -> {
              int before = links.hit();
              boolean healed = links.heal(fault) > 0;
              if (healed) {
                network.tellWhole(before - links.hit());
              }
              return healed;
            });
    if (!any) {
      miss("nothing to heal");
    }
    world.changed();
  }

  /**
   * A machine's disk and containers take longer.
   *
   * @return who says what it has done so far
   */
  public Supplier<String> slow(List<String> names, double factor) {
    var effects = new ArrayList<Supplier<String>>();
    for (String name : names) {
      Machine machine = world.machine(name);
      long before = machine.disk().ills().slowed() + machine.containers().ground().slowed();
      machine.disk().slow(factor);
      machine.containers().ground().slow(factor);
      effects.add(
          () -> {
            long now =
                machine.disk().ills().slowed() + machine.containers().ground().slowed() - before;
            return now == 0 ? "" : EffectText.count(now, "thing") + " took longer on " + name;
          });
      log(
          factor == 1
              ? name + " is as quick as before"
              : "%s works %s times slower".formatted(name, factor));
    }
    return () -> DiskFaults.together(effects);
  }

  /** Machines have the memory again that they had at first. */
  public void regrowMemory(List<String> names) {
    for (String name : names) {
      NodePlan first = world.machine(name).firstPlan();
      var unused = resize(List.of(name), Optional.of(first.memoryBytes()), Optional.empty());
    }
  }

  /** Machines have the processors again that they had at first. */
  public void regrowProcessors(List<String> names) {
    for (String name : names) {
      NodePlan first = world.machine(name).firstPlan();
      var unused = resize(List.of(name), Optional.empty(), Optional.of(first.nanoCpus()));
    }
  }

  /** These machines run, at their usual speed, and reach one another; all else stays as it is. */
  public void revive(List<String> names) {
    log("%s are made whole; all others stay as they are".formatted(String.join(", ", names)));
    overlaps.release(names);
    links.healAmong(names);
    network.makeWhole(names);
    clocks.makeRight(names);
    // What waited for a disk goes on at once, and must not run into a fault that is over.
    names.forEach(name -> world.machine(name).crashPoint().clear());
    for (String name : names) {
      Machine machine = world.machine(name);
      machine.disk().slow(1);
      machine.disk().ills().cured();
      machine.containers().ground().slow(1);
      machine.containers().ground().registryDown(false);
      Optional<Daemon> daemon = world.daemon(name);
      if (daemon.isEmpty()) {
        restart(List.of(name));
      } else if (daemon.get().process().paused()) {
        resume(List.of(name));
      }
    }
    world.changed();
  }

  /**
   * Machines have so much memory and so many processors from now on; the swarm hears of it.
   *
   * @return what it did, in words; empty for nothing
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
                    Sizes.format(now.memoryBytes()));
        effects.add(has);
        log(has);
      }
    }
    return String.join(", ", effects);
  }

  RandomGenerator dice(String purpose, String name) {
    return world.streams().stream(purpose, name, Long.toString(world.nowNanos()));
  }

  /** From now on is watched whether anything is hit. */
  public void aim() {
    hit = false;
    misses.clear();
  }

  /** Why nothing was hit since {@link #aim}, in words; empty if something was. */
  public Optional<String> missed() {
    return hit || misses.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", misses));
  }

  /** Tells that a fault found nothing to do. */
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
