package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.scenario.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Tracks which faults cut or delay each link. A link recovers only when all its faults have ended.
 */
final class LinkStates {
  private record Hit(String fault, Optional<Distribution> extraDelay) {}

  private final SimWorld world;
  private final TreeMap<DirectedLink, List<Hit>> hits = new TreeMap<>();

  LinkStates(SimWorld world) {
    this.world = world;
  }

  /**
   * Cuts links.
   *
   * @param fault the id by which the fault can be ended
   * @return the number of newly cut links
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

  /** Adds a delay to links. */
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

  /** Ends all faults on the links among these machines. */
  int healAmong(List<String> names) {
    return heal((link, hit) -> names.contains(link.from()) && names.contains(link.to()));
  }

  private int heal(BiPredicate<DirectedLink, Hit> healed) {
    return heal(List.copyOf(hits.keySet()), healed);
  }

  private int heal(List<DirectedLink> among, BiPredicate<DirectedLink, Hit> healed) {
    int count = 0;
    for (DirectedLink link : among) {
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

  /** Returns how many links are cut or slow now. */
  int hit() {
    return hits.size();
  }

  /** Returns the cut links, sorted by name. */
  List<DirectedLink> cut() {
    return hits.keySet().stream().filter(this::isCut).toList();
  }

  /** Ends one fault on one link. */
  void heal(String fault, DirectedLink link) {
    if (hits.containsKey(link)) {
      var unused = heal(List.of(link), (at, hit) -> hit.fault().equals(fault));
    }
  }

  /** Returns the delayed links, sorted by name. */
  List<DirectedLink> slow() {
    return hits.keySet().stream()
        .filter(link -> hits.get(link).stream().anyMatch(hit -> hit.extraDelay().isPresent()))
        .toList();
  }

  private void add(DirectedLink link, Hit hit) {
    hits.computeIfAbsent(link, unused -> new ArrayList<>()).add(hit);
  }

  private boolean isCut(DirectedLink link) {
    for (Hit hit : hits.getOrDefault(link, List.of())) {
      if (hit.extraDelay().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private void setDelay(DirectedLink link) {
    List<Distribution> extra =
        hits.getOrDefault(link, List.of()).stream()
            .flatMap(hit -> hit.extraDelay().stream())
            .toList();
    if (extra.isEmpty()) {
      world.network().extraDelay(link.from(), link.to(), random -> 0);
    } else if (extra.size() == 1) {
      world.network().extraDelay(link.from(), link.to(), extra.getFirst()::draw);
    } else {
      world
          .network()
          .extraDelay(
              link.from(),
              link.to(),
              random -> extra.stream().mapToLong(delay -> delay.draw(random)).sum());
    }
  }
}
