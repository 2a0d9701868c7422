package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.net.DatagramFate;
import dev.swarmsim.simulator.scenario.LinkFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Does to datagrams what a scenario's faults say. */
public final class DatagramFaults {
  private record Garbled(LinkFault.How how, DirectedLink link) {}

  private final SimWorld world;
  private final Map<Garbled, List<Double>> chances = new HashMap<>();

  DatagramFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * Loses, doubles or holds back datagrams between nodes, both ways.
   *
   * @param to the other ends; empty for everybody, one another too
   * @param chance of each
   * @return who says what it has done so far
   */
  public Supplier<String> garble(
      LinkFault.How how, List<String> from, List<String> to, double chance) {
    List<DirectedLink> links = links(from, to);
    for (DirectedLink link : links) {
      chances(how, link).add(chance);
      set(how, link);
    }
    long before = sum(how, links);
    return () -> {
      long suffered = sum(how, links) - before;
      String counted = EffectText.count(suffered, "message");
      return suffered == 0 ? "" : counted + done(how);
    };
  }

  /** Ends what {@link #garble} began; where another fault goes on, its chance counts. */
  public void spare(LinkFault.How how, List<String> from, List<String> to, double chance) {
    for (DirectedLink link : links(from, to)) {
      chances(how, link).remove(chance);
      set(how, link);
    }
  }

  private List<DirectedLink> links(List<String> from, List<String> to) {
    return world.faults().links().all(from, to, true, true);
  }

  private List<Double> chances(LinkFault.How how, DirectedLink link) {
    return chances.computeIfAbsent(new Garbled(how, link), unused -> new ArrayList<>());
  }

  private void set(LinkFault.How how, DirectedLink link) {
    List<Double> all = chances(how, link);
    double newest = all.isEmpty() ? 0 : all.getLast();
    switch (how) {
      case LOSE -> fate(link).loss(newest);
      case DUPLICATE -> fate(link).duplication(newest);
      case REORDER -> fate(link).reordering(newest);
    }
  }

  private long sum(LinkFault.How how, List<DirectedLink> links) {
    return links.stream().mapToLong(link -> count(how, fate(link))).sum();
  }

  private static long count(LinkFault.How how, DatagramFate fate) {
    return switch (how) {
      case LOSE -> fate.lost();
      case DUPLICATE -> fate.duplicated();
      case REORDER -> fate.reordered();
    };
  }

  private static String done(LinkFault.How how) {
    return switch (how) {
      case LOSE -> " lost";
      case DUPLICATE -> " doubled";
      case REORDER -> " held back";
    };
  }

  private DatagramFate fate(DirectedLink link) {
    return world.network().datagrams(link.from(), link.to());
  }
}
