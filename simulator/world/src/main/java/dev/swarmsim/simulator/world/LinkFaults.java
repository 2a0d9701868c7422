package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.scenario.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Which links are cut or slow, and by which faults: two faults may hit the same link, and it is
 * whole again only when both have ended.
 */
final class LinkFaults {
  private record Hit(String fault, Optional<Distribution> extraDelay) {}

  private final SimWorld world;
  private final TreeMap<DirectedLink, List<Hit>> hits = new TreeMap<>();

  LinkFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * Cuts links.
   *
   * @param fault names the fault, so that it can be ended
   * @return how many links it cut that were whole
   */
  int cut(String fault, List<DirectedLink> links) {
    int cut = 0;
    for (DirectedLink link : links) {
      if (!isCut(link)) {
        world.network().block(link.from(), link.to());
        cut++;
      }
      add(link, new Hit(fault, Optional.empty()));
    }
    return cut;
  }

  /** Lets everything on the links take longer. */
  void delay(String fault, List<DirectedLink> links, Distribution by) {
    for (DirectedLink link : links) {
      add(link, new Hit(fault, Optional.of(by)));
      setDelay(link);
    }
  }

  /**
   * Ends one fault, or all.
   *
   * @return how many links it touched
   */
  int heal(Optional<String> fault) {
    return heal((link, hit) -> fault.isEmpty() || hit.fault().equals(fault.get()));
  }

  /** Ends whatever hits links between two of these machines. */
  int healAmong(List<String> names) {
    return heal((link, hit) -> names.contains(link.from()) && names.contains(link.to()));
  }

  private int heal(BiPredicate<DirectedLink, Hit> healed) {
    int count = 0;
    for (DirectedLink link : List.copyOf(hits.keySet())) {
      boolean wasCut = isCut(link);
      List<Hit> left = hits.get(link).stream().filter(hit -> !healed.test(link, hit)).toList();
      if (left.size() == hits.get(link).size()) {
        continue;
      }
      count++;
      if (left.isEmpty()) {
        hits.remove(link);
      } else {
        hits.put(link, new ArrayList<>(left));
      }
      if (wasCut && !isCut(link)) {
        world.network().unblock(link.from(), link.to());
      }
      setDelay(link);
    }
    return count;
  }

  /** How many links are cut or slow now. */
  int hit() {
    return hits.size();
  }

  /** The links on which nothing passes now, in the order of their names. */
  List<DirectedLink> cut() {
    return hits.keySet().stream().filter(this::isCut).toList();
  }

  /** Ends what one fault did to one link. */
  void heal(String fault, DirectedLink link) {
    var unused = heal((at, hit) -> at.equals(link) && hit.fault().equals(fault));
  }

  /** The links on which everything takes longer now, in the order of their names. */
  List<DirectedLink> slow() {
    return hits.keySet().stream()
        .filter(link -> hits.get(link).stream().anyMatch(hit -> hit.extraDelay().isPresent()))
        .toList();
  }

  private void add(DirectedLink link, Hit hit) {
    hits.computeIfAbsent(link, unused -> new ArrayList<>()).add(hit);
  }

  private boolean isCut(DirectedLink link) {
    return hits.getOrDefault(link, List.of()).stream().anyMatch(hit -> hit.extraDelay().isEmpty());
  }

  private void setDelay(DirectedLink link) {
    List<Distribution> extra =
        hits.getOrDefault(link, List.of()).stream()
            .flatMap(hit -> hit.extraDelay().stream())
            .toList();
    if (extra.isEmpty()) {
      world.network().extraDelay(link.from(), link.to(), dice -> 0);
    } else {
      world
          .network()
          .extraDelay(
              link.from(),
              link.to(),
              dice -> extra.stream().mapToLong(delay -> delay.draw(dice)).sum());
    }
  }
}
