package dev.swarmsim.cli.operate;

import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.survive.Losses;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option for the labels whose nodes fail together. */
final class ZoneOption {
  private static final String ZONE = "zone";

  @Option(
      names = "--by",
      paramLabel = "LABEL",
      split = ",",
      description = "Label whose nodes fail together, or none (default: zone, if nodes have it).")
  private List<String> labels = new ArrayList<>();

  boolean isGiven() {
    return !labels.isEmpty();
  }

  /** Returns the labels for a cluster. */
  List<String> labels(NodeInventory<?> state) {
    if (labels.isEmpty()) {
      return Losses.labels(state).contains(ZONE) ? List.of(ZONE) : List.of();
    }
    return labels.equals(List.of("none")) ? List.of() : labels;
  }
}
