package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.net.LinkId;
import dev.swarmsim.simulator.machine.net.LinkSet;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Tracks which faults cut, delay or reject connections on each link. A link recovers only when all
 * its faults have ended.
 *
 * <p>Only links that are in use exist in the {@link SimNetwork}. Any other gets its state from here
 * when it is first used.
 */
final class LinkStates {
  private record Delay(String fault, LinkSet links, Distribution by) {}

  /** Links that have been cut without interruption since the same time. */
  private record Outage(long sinceNanos, LinkSet links) {}

  private final Infrastructure infrastructure;
  private final List<String> sortedNames;
  private final TreeMap<String, LinkSet> cutByFault = new TreeMap<>();
  private final List<Outage> outages = new ArrayList<>();

  /** In order of their start, which is the order of their draws. */
  private final List<Delay> delays = new ArrayList<>();

  /** A link that several faults hit is in as many of these sets. */
  private final List<LinkSet> rejecting = new ArrayList<>();

  // Null until read after a change: observers read them at every change of a machine.
  private LinkSet cutLinks;
  private LinkSet slowLinks;

  LinkStates(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
    this.sortedNames = infrastructure.names().stream().sorted().toList();
    infrastructure.network().onNewLink((from, to) -> initialize(new LinkId(from, to)));
    infrastructure.network().mayBeCutIf(() -> !cut().isEmpty());
  }

  /** Returns an empty set of this infrastructure's links. */
  LinkSet none() {
    return new LinkSet(sortedNames);
  }

  /** Returns those of the links that exist in the network, in their natural order. */
  List<LinkId> inUse(LinkSet links) {
    return links.restrictedTo(infrastructure.network()::targetsInUse).toList();
  }

  private void initialize(LinkId link) {
    for (Outage outage : outages) {
      if (outage.links().contains(link)) {
        infrastructure.network().block(link.from(), link.to(), outage.sinceNanos());
      }
    }
    if (!delays.isEmpty()) {
      setDelay(link);
    }
    if (!rejecting.isEmpty()) {
      setRejecting(link);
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
    cutByFault.computeIfAbsent(fault, _ -> none()).addAll(links);
    cutLinks = null;
    outages.add(new Outage(infrastructure.nowNanos(), newly));
    inUse(newly).forEach(link -> infrastructure.network().block(link.from(), link.to()));
    return newly.size();
  }

  /** Adds a delay to links. */
  void delay(String fault, LinkSet links, Distribution by) {
    delays.add(new Delay(fault, none().addAll(links), by));
    slowLinks = null;
    inUse(links).forEach(this::setDelay);
  }

  /** Rejects new connections on links. */
  void reject(LinkSet links) {
    rejecting.add(none().addAll(links));
    inUse(links).forEach(this::setRejecting);
  }

  /**
   * Ends one rejection on each of the links.
   *
   * @return whether one of them now accepts connections
   */
  boolean endRejection(LinkSet links) {
    LinkSet left = none().addAll(links);
    LinkSet accepting = none().addAll(links);
    for (LinkSet rejected : rejecting) {
      LinkSet ended = rejected.intersection(left);
      left.removeAll(ended);
      accepting.removeAll(rejected.removeAll(ended));
    }
    rejecting.removeIf(LinkSet::isEmpty);
    inUse(links).forEach(this::setRejecting);
    return !accepting.isEmpty();
  }

  /** Ends all rejections on the links. */
  void accept(LinkSet links) {
    rejecting.removeIf(rejected -> rejected.removeAll(links).isEmpty());
    inUse(links).forEach(this::setRejecting);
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
    return heal(_ -> true, none().addBetween(names, names));
  }

  /** Ends a fault on one link. */
  void heal(String fault, LinkId link) {
    var _ = heal(fault::equals, none().add(link));
  }

  private int heal(Predicate<String> ends, LinkSet within) {
    LinkSet freed = none();
    cutByFault.forEach((fault, links) -> {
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
    cutLinks = null;
    slowLinks = null;
    inUse(freed).forEach(link -> infrastructure.network().unblock(link.from(), link.to()));
    inUse(touched).forEach(this::setDelay);
    return touched.size();
  }

  /** Returns the number of links that are cut or delayed. */
  int hit() {
    return affected().size();
  }

  /** Returns the links that are cut: the same set until they change. */
  LinkSet cut() {
    if (cutLinks == null) {
      cutLinks = none();
      cutByFault.values().forEach(cutLinks::addAll);
    }
    return cutLinks;
  }

  /** Returns the links that are delayed: the same set until they change. */
  LinkSet slow() {
    if (slowLinks == null) {
      slowLinks = delayed();
    }
    return slowLinks;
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

  private void setRejecting(LinkId link) {
    boolean rejects = rejecting.stream().anyMatch(links -> links.contains(link));
    infrastructure.network().rejectConnections(link.from(), link.to(), rejects);
  }

  private void setDelay(LinkId link) {
    List<Distribution> extra =
        delays.stream().filter(delay -> delay.links().contains(link)).map(Delay::by).toList();
    if (extra.isEmpty()) {
      infrastructure.network().endExtraDelay(link.from(), link.to());
    } else {
      infrastructure.network().extraDelay(link.from(), link.to(), random -> sum(extra, random));
    }
  }

  private static long sum(List<Distribution> delays, RandomGenerator random) {
    long sum = 0;
    for (int i = 0; i < delays.size(); i++) {
      sum += delays.get(i).draw(random);
    }
    return sum;
  }
}
