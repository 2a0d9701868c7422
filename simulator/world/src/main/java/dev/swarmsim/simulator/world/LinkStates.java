package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.net.SimNetwork;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Tracks which faults cut or delay each link. A link recovers only when all its faults have ended.
 *
 * <p>Only links that are in use exist in the {@link SimNetwork}. Any other gets its state from here
 * when it is first used.
 */
final class LinkStates {
  private record Delay(String fault, LinkSet links, Distribution by) {}

  /** Links that have been cut without interruption since the same time. */
  private record Outage(long sinceNanos, LinkSet links) {}

  private final SimWorld world;
  private final List<String> sortedNames;
  private final TreeMap<String, LinkSet> cutByFault = new TreeMap<>();
  private final List<Outage> outages = new ArrayList<>();

  /** In order of their start, which is the order of their draws. */
  private final List<Delay> delays = new ArrayList<>();

  LinkStates(SimWorld world) {
    this.world = world;
    this.sortedNames = world.names().stream().sorted().toList();
    world.network().onNewLink((from, to) -> initialize(new DirectedLink(from, to)));
  }

  /** Returns an empty set of this world's links. */
  LinkSet none() {
    return new LinkSet(sortedNames);
  }

  /** Returns those of the links that exist in the network, in their natural order. */
  List<DirectedLink> inUse(LinkSet links) {
    return links.restrictedTo(world.network()::targetsInUse).toList();
  }

  private void initialize(DirectedLink link) {
    for (Outage outage : outages) {
      if (outage.links().contains(link)) {
        world.network().block(link.from(), link.to(), outage.sinceNanos());
      }
    }
    if (!delays.isEmpty()) {
      setDelay(link);
    }
  }

  /**
   * Cuts links.
   *
   * @param fault the id by which the fault can be ended
   * @return the number of newly cut links
   */
  int cut(String fault, LinkSet links) {
    LinkSet newly = none().addAll(links);
    cutByFault.values().forEach(newly::removeAll);
    cutByFault.computeIfAbsent(fault, unused -> none()).addAll(links);
    outages.add(new Outage(world.nowNanos(), newly));
    inUse(newly).forEach(link -> world.network().block(link.from(), link.to()));
    return newly.size();
  }

  /** Adds a delay to links. */
  void delay(String fault, LinkSet links, Distribution by) {
    delays.add(new Delay(fault, none().addAll(links), by));
    inUse(links).forEach(this::setDelay);
  }

  /**
   * Ends one fault, or all.
   *
   * @return how many links it touched
   */
  int heal(Optional<String> fault) {
    return heal(name -> fault.isEmpty() || name.equals(fault.get()), affected());
  }

  /** Ends all faults on the links among these machines. */
  int healAmong(List<String> names) {
    return heal(name -> true, none().addBetween(names, names));
  }

  /** Ends a fault on one link. */
  void heal(String fault, DirectedLink link) {
    var unused = heal(fault::equals, none().add(link));
  }

  private int heal(Predicate<String> ends, LinkSet within) {
    LinkSet freed = none();
    cutByFault.forEach(
        (fault, links) -> {
          if (ends.test(fault)) {
            freed.addAll(links.intersection(within));
            links.removeAll(within);
          }
        });
    cutByFault.values().removeIf(LinkSet::isEmpty);
    LinkSet touched = none().addAll(freed);
    cutByFault.values().forEach(freed::removeAll);
    outages.removeIf(outage -> outage.links().removeAll(freed).isEmpty());
    for (Delay delay : delays) {
      if (ends.test(delay.fault())) {
        touched.addAll(delay.links().intersection(within));
        delay.links().removeAll(within);
      }
    }
    delays.removeIf(delay -> delay.links().isEmpty());
    inUse(freed).forEach(link -> world.network().unblock(link.from(), link.to()));
    inUse(touched).forEach(this::setDelay);
    return touched.size();
  }

  /** Returns the number of links that are cut or delayed. */
  int hit() {
    return affected().size();
  }

  /** Returns the links that are cut, in their natural order. */
  List<DirectedLink> cut() {
    LinkSet cut = none();
    cutByFault.values().forEach(cut::addAll);
    return cut.toList();
  }

  /** Returns the links that are delayed, in their natural order. */
  List<DirectedLink> slow() {
    return delayed().toList();
  }

  private LinkSet delayed() {
    LinkSet delayed = none();
    delays.forEach(delay -> delayed.addAll(delay.links()));
    return delayed;
  }

  private LinkSet affected() {
    LinkSet affected = delayed();
    cutByFault.values().forEach(affected::addAll);
    return affected;
  }

  private void setDelay(DirectedLink link) {
    List<Distribution> extra =
        delays.stream().filter(delay -> delay.links().contains(link)).map(Delay::by).toList();
    world.network().extraDelay(link.from(), link.to(), random -> sum(extra, random));
  }

  private static long sum(List<Distribution> delays, RandomGenerator random) {
    long sum = 0;
    for (int i = 0; i < delays.size(); i++) {
      sum += delays.get(i).draw(random);
    }
    return sum;
  }
}
