package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.net.DatagramFaultState;
import dev.swarmsim.simulator.machine.net.LinkId;
import dev.swarmsim.simulator.scenario.LinkFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Applies loss, duplication and reordering to datagrams. */
public final class DatagramInjector {
  private record Garbled(LinkFault.How how, LinkId link) {}

  private final Infrastructure infrastructure;
  private final LinkInjector selection;
  private final Map<Garbled, List<Double>> probabilities = new HashMap<>();

  DatagramInjector(Infrastructure infrastructure, LinkInjector selection) {
    this.selection = selection;
    this.infrastructure = infrastructure;
  }

  /**
   * Drops, duplicates or reorders datagrams between nodes, in both directions.
   *
   * @param to the peers; empty for all nodes, including those in {@code from}
   * @param probability the probability per datagram
   */
  public Injection garble(
      LinkFault.How how, List<String> from, List<String> to, double probability) {
    List<LinkId> links = links(from, to);
    for (LinkId link : links) {
      probabilities(how, link).add(probability);
      set(how, link);
    }
    var injection = new Injection(infrastructure);
    injection.count(
        () -> sum(how, links), messages -> new FaultEffect.Traffic(fate(how), messages));
    return injection;
  }

  /** Ends a {@link #garble} fault; if another is still active, its probability applies. */
  public void spare(LinkFault.How how, List<String> from, List<String> to, double probability) {
    for (LinkId link : links(from, to)) {
      probabilities(how, link).remove(probability);
      set(how, link);
    }
  }

  private List<LinkId> links(List<String> from, List<String> to) {
    return selection.all(from, to, true, true);
  }

  private List<Double> probabilities(LinkFault.How how, LinkId link) {
    return probabilities.computeIfAbsent(new Garbled(how, link), _ -> new ArrayList<>());
  }

  private void set(LinkFault.How how, LinkId link) {
    List<Double> all = probabilities(how, link);
    double newest = all.isEmpty() ? 0 : all.getLast();
    switch (how) {
      case LOSE -> state(link).loss(newest);
      case DUPLICATE -> state(link).duplication(newest);
      case REORDER -> state(link).reordering(newest);
    }
  }

  private long sum(LinkFault.How how, List<LinkId> links) {
    return links.stream().mapToLong(link -> count(how, state(link))).sum();
  }

  private static long count(LinkFault.How how, DatagramFaultState state) {
    return switch (how) {
      case LOSE -> state.lost();
      case DUPLICATE -> state.duplicated();
      case REORDER -> state.reordered();
    };
  }

  private static FaultEffect.Fate fate(LinkFault.How how) {
    return switch (how) {
      case LOSE -> FaultEffect.Fate.LOST;
      case DUPLICATE -> FaultEffect.Fate.DUPLICATED;
      case REORDER -> FaultEffect.Fate.REORDERED;
    };
  }

  private DatagramFaultState state(LinkId link) {
    return infrastructure.network().datagrams(link.from(), link.to());
  }
}
