package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.net.DatagramFaultState;
import dev.swarmsim.simulator.scenario.LinkFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Applies loss, duplication and reordering to datagrams. */
public final class DatagramFaults {
  private record Garbled(LinkFault.How how, DirectedLink link) {}

  private final SimWorld world;
  private final Map<Garbled, List<Double>> probabilities = new HashMap<>();

  DatagramFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * Drops, duplicates or reorders datagrams between nodes, in both directions.
   *
   * @param to the peers; empty for all nodes, including those in {@code from}
   * @param probability the probability per datagram
   * @return a description of the effect so far
   */
  public Supplier<String> garble(
      LinkFault.How how, List<String> from, List<String> to, double probability) {
    List<DirectedLink> links = links(from, to);
    for (DirectedLink link : links) {
      probabilities(how, link).add(probability);
      set(how, link);
    }
    long before = sum(how, links);
    return () -> {
      long suffered = sum(how, links) - before;
      String counted = EffectText.count(suffered, "message");
      return suffered == 0 ? "" : counted + done(how);
    };
  }

  /** Ends a {@link #garble} fault; if another is still active, its probability applies. */
  public void spare(LinkFault.How how, List<String> from, List<String> to, double probability) {
    for (DirectedLink link : links(from, to)) {
      probabilities(how, link).remove(probability);
      set(how, link);
    }
  }

  private List<DirectedLink> links(List<String> from, List<String> to) {
    return world.faults().links().all(from, to, true, true);
  }

  private List<Double> probabilities(LinkFault.How how, DirectedLink link) {
    return probabilities.computeIfAbsent(new Garbled(how, link), unused -> new ArrayList<>());
  }

  private void set(LinkFault.How how, DirectedLink link) {
    List<Double> all = probabilities(how, link);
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

  private static long count(LinkFault.How how, DatagramFaultState fate) {
    return switch (how) {
      case LOSE -> fate.lost();
      case DUPLICATE -> fate.duplicated();
      case REORDER -> fate.reordered();
    };
  }

  private static String done(LinkFault.How how) {
    return switch (how) {
      case LOSE -> " lost";
      case DUPLICATE -> " duplicated";
      case REORDER -> " held back";
    };
  }

  private DatagramFaultState fate(DirectedLink link) {
    return world.network().datagrams(link.from(), link.to());
  }
}
