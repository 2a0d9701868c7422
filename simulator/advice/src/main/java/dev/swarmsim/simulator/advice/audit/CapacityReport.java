package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What is reserved on each node, and how many more replicas of each workload fit.
 *
 * @param unreserved how many of all {@code total} workloads reserve nothing
 * @param withoutData the workloads whose counts include nodes on which their volume would be empty
 */
public record CapacityReport(
    Words words,
    List<NodeShare> nodes,
    List<WorkloadFit> workloads,
    long unreserved,
    int total,
    List<String> withoutData) {
  /** The count of further replicas if no limit was found. */
  public static final long UNLIMITED = Integer.MAX_VALUE;

  private static final int MAX_ROWS = 12;
  private static final int TIGHT_PERCENT = 90;

  /** An orchestrator's words in the tables. */
  public record Words(
      String workload,
      String units,
      String reserve,
      String reserved,
      String reservations,
      String unlimited) {}

  /**
   * What is reserved of a node.
   *
   * @param status why it takes nothing new; empty if it does
   */
  public record NodeShare(
      String name,
      String status,
      int units,
      long memoryBytes,
      long reservedMemoryBytes,
      long nanoCpus,
      long reservedNanoCpus) {
    long percent() {
      return Math.max(
          percentOf(reservedMemoryBytes, memoryBytes), percentOf(reservedNanoCpus, nanoCpus));
    }
  }

  /**
   * The number of further replicas that fit.
   *
   * @param limit what allows no more; empty for {@link #UNLIMITED}
   * @param after the same after the worst failure; empty if each costs the quorum
   */
  public record WorkloadFit(
      String name, int replicas, long more, String limit, Optional<AfterLoss> after) {
    long fewest() {
      return after.map(AfterLoss::more).orElse(more);
    }
  }

  /** The number of further replicas after a failure; negative if some stay without a place. */
  public record AfterLoss(String loss, long more) {}

  /** Sorts the fullest nodes and the tightest workloads first. */
  public CapacityReport {
    nodes = nodes.stream().sorted(Comparator.comparingLong(NodeShare::percent).reversed()).toList();
    workloads = workloads.stream().sorted(Comparator.comparingLong(WorkloadFit::fewest)).toList();
  }

  private static long percentOf(long part, long whole) {
    return whole == 0 ? 0 : Math.round(100.0 * part / whole);
  }

  /**
   * Returns the tables.
   *
   * @param all whether long tables keep all their rows
   */
  List<Block> blocks(boolean all) {
    var blocks = new ArrayList<Block>(List.of(new Block.Heading("Capacity")));
    addTable(
        blocks,
        List.of("node", words.units(), "memory " + words.reserved(), "CPUs " + words.reserved()),
        nodes.stream().map(CapacityReport::row).toList(),
        all);
    addTable(
        blocks,
        List.of(words.workload(), "replicas", "more fit", "limited by", "after the worst failure"),
        workloads.stream().map(this::row).toList(),
        all);
    blocks.add(
        new Block.Paragraph(
            Tone.PLAIN,
            "These are %s, not measured load.".formatted(words.reservations())
                + (unreserved == 0
                    ? ""
                    : " %ss that %s nothing: %s of %s."
                        .formatted(
                            Prose.capitalized(words.workload()),
                            words.reserve(),
                            unreserved,
                            total))));
    if (!withoutData.isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING,
              "These counts include nodes on which a replica starts without the data of its local"
                  + " volume: "
                  + Prose.list(withoutData)
                  + "."));
    }
    return blocks;
  }

  private static void addTable(
      List<Block> blocks, List<String> header, List<Block.Row> rows, boolean all) {
    int shown = all ? rows.size() : Math.min(rows.size(), MAX_ROWS);
    if (shown > 0) {
      blocks.add(new Block.Table(header, rows.subList(0, shown)));
    }
    if (shown < rows.size()) {
      blocks.add(
          new Block.Paragraph(
              Tone.PLAIN,
              "and %s with at least as much room (--all)"
                  .formatted(Prose.count(rows.size() - shown, header.getFirst()))));
    }
  }

  private static Block.Row row(NodeShare node) {
    return new Block.Row(
        node.percent() >= TIGHT_PERCENT ? Tone.WARNING : Tone.PLAIN,
        List.of(
            node.name() + (node.status().isEmpty() ? "" : " (" + node.status() + ")"),
            Integer.toString(node.units()),
            share(node.reservedMemoryBytes(), node.memoryBytes(), 1 << 30, " GiB"),
            share(node.reservedNanoCpus(), node.nanoCpus(), 1e9, "")));
  }

  private static String share(long part, long whole, double unit, String suffix) {
    return String.format(
        Locale.ROOT,
        "%.1f of %.1f%s (%d%%)",
        part / unit,
        whole / unit,
        suffix,
        percentOf(part, whole));
  }

  private Block.Row row(WorkloadFit fit) {
    String after =
        fit.after()
            .map(worst ->
                count(worst.more())
                    + (worst.more() == fit.more() ? "" : " without " + worst.loss()))
            .orElse("no quorum");
    return new Block.Row(
        fit.fewest() < 0 ? Tone.WARNING : Tone.PLAIN,
        List.of(
            fit.name(),
            Integer.toString(fit.replicas()),
            count(fit.more()),
            fit.limit().isEmpty() ? "-" : fit.limit(),
            after));
  }

  private String count(long replicas) {
    return replicas == UNLIMITED
        ? words.unlimited()
        : replicas < 0 ? -replicas + " short" : Long.toString(replicas);
  }

  /** Returns the JSON, whose fields are the same for all orchestrators. */
  Map<String, Object> json() {
    return new JsonObject()
        .put("nodes", nodes.stream().map(CapacityReport::json).toList())
        .put("services", workloads.stream().map(CapacityReport::json).toList())
        .put("withoutData", withoutData)
        .build();
  }

  private static Map<String, Object> json(NodeShare node) {
    return new JsonObject()
        .put("node", node.name())
        .put("tasks", node.units())
        .put("memoryBytes", node.memoryBytes())
        .put("reservedMemoryBytes", node.reservedMemoryBytes())
        .put("nanoCpus", node.nanoCpus())
        .put("reservedNanoCpus", node.reservedNanoCpus())
        .build();
  }

  private static Map<String, Object> json(WorkloadFit fit) {
    var json =
        new JsonObject()
            .put("service", fit.name())
            .put("replicas", fit.replicas())
            .put("moreFit", orNull(fit.more()))
            .put("limitedBy", fit.limit());
    fit.after()
        .ifPresent(worst ->
            json.put("worstFailure", worst.loss())
                .put("moreFitAfterFailure", orNull(worst.more())));
    return json.build();
  }

  private static Long orNull(long replicas) {
    return replicas == UNLIMITED ? null : replicas;
  }
}
