package dev.swarmsim.simulator.audit;

import static dev.swarmsim.simulator.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What is reserved on each node, and how many more replicas of each service fit. */
final class CapacityReport {
  private static final int MAX_ROWS = 12;
  private static final int TIGHT_PERCENT = 90;

  private final SwarmState state;
  private final List<NodeLoad> nodes;
  private final List<ServiceFit> services;

  private record NodeLoad(Node node, int tasks, long memoryBytes, long nanoCpus) {
    Resources total() {
      return node.getDescription().getResources();
    }

    long percent() {
      return Math.max(
          percentOf(memoryBytes, total().getMemoryBytes()),
          percentOf(nanoCpus, total().getNanoCpus()));
    }

    static long percentOf(long part, long whole) {
      return whole == 0 ? 0 : Math.round(100.0 * part / whole);
    }
  }

  private record ServiceFit(Service service, Headroom.Fit now, Optional<Headroom.FitAfter> after) {
    long fewest() {
      return after.map(Headroom.FitAfter::replicas).orElse(now.replicas());
    }
  }

  CapacityReport(AuditedSwarm swarm) {
    this.state = swarm.state();
    this.nodes =
        swarm.liveNodes().stream()
            .map(this::load)
            .sorted(Comparator.comparingLong(NodeLoad::percent).reversed())
            .toList();
    List<Service> replicated =
        state.services().stream().filter(service -> service.getSpec().hasReplicated()).toList();
    Map<String, Headroom.FitAfter> after =
        swarm.headroom().afterWorst(replicated, swarm.failures());
    this.services =
        replicated.stream()
            .map(
                service ->
                    new ServiceFit(
                        service,
                        swarm.headroom().now(service),
                        Optional.ofNullable(after.get(service.getId()))))
            .sorted(Comparator.comparingLong(ServiceFit::fewest))
            .toList();
  }

  private NodeLoad load(Node node) {
    NodeUsage usage = state.usage(node);
    Resources total = node.getDescription().getResources();
    return new NodeLoad(
        node,
        usage.activeTasks(),
        total.getMemoryBytes() - usage.available().memoryBytes(),
        total.getNanoCpus() - usage.available().nanoCpus());
  }

  /**
   * Returns the tables, the fullest nodes and the tightest services first.
   *
   * @param all whether long tables keep all their rows
   */
  List<Block> blocks(boolean all) {
    var blocks = new ArrayList<Block>(List.of(new Block.Heading("Capacity")));
    addTable(
        blocks,
        List.of("node", "tasks", "memory reserved", "CPUs reserved"),
        nodes.stream().map(this::row).toList(),
        all,
        "node");
    addTable(
        blocks,
        List.of("service", "replicas", "more fit", "limited by", "after the worst failure"),
        services.stream().map(this::row).toList(),
        all,
        "service");
    long unreserved =
        state.services().stream()
            .map(service -> service.getSpec().getTask().getReservations())
            .filter(reserved -> reserved.getMemoryBytes() == 0 && reserved.getNanoCpus() == 0)
            .count();
    blocks.add(
        new Block.Paragraph(
            Tone.PLAIN,
            "These are reservations, not measured load."
                + (unreserved == 0
                    ? ""
                    : " Services that reserve nothing: %s of %s."
                        .formatted(unreserved, state.services().size()))));
    return blocks;
  }

  private static void addTable(
      List<Block> blocks, List<String> header, List<Block.Row> rows, boolean all, String noun) {
    int shown = all ? rows.size() : Math.min(rows.size(), MAX_ROWS);
    if (shown > 0) {
      blocks.add(new Block.Table(header, rows.subList(0, shown)));
    }
    if (shown < rows.size()) {
      blocks.add(
          new Block.Paragraph(
              Tone.PLAIN,
              "and %s with at least as much room (--all)"
                  .formatted(Prose.count(rows.size() - shown, noun))));
    }
  }

  private Block.Row row(NodeLoad load) {
    NodeSpec.Availability availability = load.node().getSpec().getAvailability();
    return new Block.Row(
        load.percent() >= TIGHT_PERCENT ? Tone.WARNING : Tone.PLAIN,
        List.of(
            state.name(load.node())
                + (availability == NodeSpec.Availability.ACTIVE
                    ? ""
                    : " (" + Prose.word(availability) + ")"),
            Integer.toString(load.tasks()),
            share(load.memoryBytes(), load.total().getMemoryBytes(), 1 << 30, " GiB"),
            share(load.nanoCpus(), load.total().getNanoCpus(), 1e9, "")));
  }

  private static String share(long part, long whole, double unit, String suffix) {
    return String.format(
        Locale.ROOT,
        "%.1f of %.1f%s (%d%%)",
        part / unit,
        whole / unit,
        suffix,
        NodeLoad.percentOf(part, whole));
  }

  private Block.Row row(ServiceFit fit) {
    String after =
        fit.after()
            .map(
                worst ->
                    worst.replicas() == fit.now().replicas()
                        ? count(worst.replicas())
                        : count(worst.replicas()) + " without " + worst.loss().name())
            .orElse("no quorum");
    return new Block.Row(
        fit.fewest() < 0 ? Tone.WARNING : Tone.PLAIN,
        List.of(
            name(fit.service()),
            Integer.toString(state.desired(fit.service())),
            count(fit.now().replicas()),
            fit.now().limit().isEmpty() ? "-" : fit.now().limit(),
            after));
  }

  private static String count(long replicas) {
    return replicas == Headroom.UNLIMITED
        ? "any number"
        : replicas < 0 ? -replicas + " short" : Long.toString(replicas);
  }

  Map<String, Object> json() {
    return new JsonObject()
        .put("nodes", nodes.stream().map(this::json).toList())
        .put("services", services.stream().map(this::json).toList())
        .build();
  }

  private Map<String, Object> json(NodeLoad load) {
    return new JsonObject()
        .put("node", state.name(load.node()))
        .put("tasks", load.tasks())
        .put("memoryBytes", load.total().getMemoryBytes())
        .put("reservedMemoryBytes", load.memoryBytes())
        .put("nanoCpus", load.total().getNanoCpus())
        .put("reservedNanoCpus", load.nanoCpus())
        .build();
  }

  private Map<String, Object> json(ServiceFit fit) {
    var json =
        new JsonObject()
            .put("service", name(fit.service()))
            .put("replicas", state.desired(fit.service()))
            .put("moreFit", orNull(fit.now().replicas()))
            .put("limitedBy", fit.now().limit());
    fit.after()
        .ifPresent(
            worst ->
                json.put("worstFailure", worst.loss().name())
                    .put("moreFitAfterFailure", orNull(worst.replicas())));
    return json.build();
  }

  private static Long orNull(long replicas) {
    return replicas == Headroom.UNLIMITED ? null : replicas;
  }
}
