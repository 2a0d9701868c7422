package dev.swarmsim.simulator.maintenance;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.placement.RecentFailures;
import dev.swarmsim.scheduler.placement.Scheduler;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.rehearsal.Pictures;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.RehearsalException;
import dev.swarmsim.simulator.rehearsal.Runs;
import dev.swarmsim.simulator.rehearsal.Shortfalls;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.rehearsal.Unknowns;
import dev.swarmsim.simulator.survive.LossModel;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Reboots all live nodes one at a time, each drained first, and avoids gaps where it can.
 *
 * <p>Workers go first and the leader last, so that there is one election. Among equals the emptiest
 * node goes first, and one whose tasks would find no room waits, since each drain repacks the
 * swarm. The search is greedy: it does not prove that no better order exists.
 */
public final class RebootOrder {
  /** Every node sends heartbeats during every reboot, so the cost is quadratic. */
  private static final int MAX_NODES = 200;

  private record Turn(Node node, Attempt attempt) {}

  private RebootOrder() {}

  /**
   * Finds an order by running it.
   *
   * @param downNanos how long a reboot takes
   * @throws RehearsalException if the swarm is too large
   */
  public static Advice of(Rehearsal rehearsal, long downNanos) {
    return of(rehearsal, downNanos, OptionalInt.empty());
  }

  /**
   * Finds an order in one run, and tries it in further ones. The steps for a node depend on the
   * tasks that earlier drains have moved to it, so each run chooses its own.
   *
   * @param runs empty for {@link Runs#usualCount}
   */
  public static Advice of(Rehearsal rehearsal, long downNanos, OptionalInt runs) {
    SwarmState before = rehearsal.state();
    List<Node> waiting = before.nodes().stream().filter(before::isUp).toList();
    if (waiting.size() > MAX_NODES) {
      throw new RehearsalException(
          "the swarm has %s, and a reboot order is limited to %s; check single nodes with the command safe"
              .formatted(Prose.count(waiting.size(), "live node"), MAX_NODES));
    }
    ImpactWatch watch = rehearsal.watch();
    List<Turn> first = rebootAll(rehearsal, waiting, RebootOrder::next, downNanos);
    List<Node> order = first.stream().map(Turn::node).toList();
    Runs<List<Turn>> all =
        Runs.after(
            first,
            rehearsal,
            first.isEmpty() ? 1 : runs.orElseGet(() -> Runs.usualCount(before, waiting.size())),
            run -> rebootAll(run, order, (unused, rest) -> rest.getFirst(), downNanos));
    var turns = new LinkedHashMap<String, Attempts>();
    for (Runs<Turn> same : all.grouped(run -> run, turn -> turn.node().getId())) {
      turns.put(
          before.name(same.results().getFirst().node()), new Attempts(same.map(Turn::attempt)));
    }
    SwarmState state = rehearsal.state();

    List<Block> blocks = blocks(turns);
    List<String> skipped =
        before.nodes().stream().map(before::name).filter(name -> !turns.containsKey(name)).toList();
    if (!skipped.isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING,
              (state.hasQuorum() ? "Down, so left out: " : "Left out: ") + Prose.list(skipped)));
    }
    blocks.add(all.basis());
    blocks.add(Pictures.chart(watch.impacts()));
    blocks.add(Pictures.nodes(before, state));
    return new Advice(
        "In which order can the nodes be rebooted?",
        turns.values().stream()
            .map(Attempts::tone)
            .reduce(state.hasQuorum() ? Tone.GOOD : Tone.BAD, Tone::or),
        state.hasQuorum()
            ? verdict(turns, all) + Unknowns.of(rehearsal.scenario()).forVerdict()
            : "Without a quorum no node can be drained, and stopped tasks are not replaced. Recover"
                + " it first.",
        blocks,
        new JsonObject()
            .put(
                "order",
                turns.entrySet().stream()
                    .map(
                        turn ->
                            turn.getValue()
                                .json("node", turn.getKey(), shown(turn.getValue()))
                                .build())
                    .toList())
            .put("skipped", skipped)
            .put("runCount", all.total())
            .build(),
        Optional.of(rehearsal.scenario()));
  }

  /** Reboots nodes until none is left or the quorum is lost. */
  private static List<Turn> rebootAll(
      Rehearsal rehearsal,
      List<Node> nodes,
      BiFunction<SwarmState, List<Node>, Node> choice,
      long downNanos) {
    var waiting = new ArrayList<>(nodes);
    var turns = new ArrayList<Turn>();
    SwarmState state = rehearsal.state();
    while (!waiting.isEmpty() && state.hasQuorum()) {
      Node node = choice.apply(state, waiting);
      waiting.remove(node);
      var procedure = new Procedure(rehearsal);
      reboot(procedure, node, downNanos);
      turns.add(new Turn(node, procedure.finish()));
      state = procedure.state();
    }
    return turns;
  }

  /** Returns the run whose steps are printed: the first, in which the order was found. */
  private static Attempt shown(Attempts turn) {
    return turn.runs().results().getFirst();
  }

  private static Node next(SwarmState state, List<Node> waiting) {
    var model = new LossModel(state);
    List<Node> ranked =
        waiting.stream()
            .sorted(
                Comparator.comparing(state::leads)
                    .thenComparing(SwarmState::isManager)
                    .thenComparingInt(node -> state.usage(node).activeTasks()))
            .toList();
    return ranked.stream()
        .filter(node -> !state.leads(node) && !model.outcomes(List.of(node)).getFirst().isHarmful())
        .findFirst()
        .orElse(ranked.getFirst());
  }

  private static void reboot(Procedure procedure, Node node, long downNanos) {
    SwarmState state = procedure.state();
    NodeSpec.Availability availability = node.getSpec().getAvailability();
    if (availability == NodeSpec.Availability.DRAIN) {
      procedure.reboot(node, downNanos);
      return;
    }
    List<Service> bridged =
        state.services().stream().filter(service -> needsExtraTask(state, service, node)).toList();
    if (!bridged.isEmpty()) {
      procedure.availability(node, "pause", "");
      scale(procedure, bridged, 1, "all tasks are on this node: start one elsewhere");
      bridged.forEach(
          service ->
              procedure.find(
                  Tone.WARNING,
                  "needs an extra task for a short time: " + ObjectKind.SERVICE.name(service)));
    }
    List<Service> pinned =
        state.services().stream().filter(service -> needsPin(state, service, node)).toList();
    pinned.forEach(
        service -> constrain(procedure, service, "add", node, "keeps it with its volume"));
    procedure.availability(node, "drain", "wait until its tasks run elsewhere");
    if (!bridged.isEmpty()) {
      scale(procedure, bridged, 0, "");
    }
    procedure.reboot(node, downNanos);
    procedure.availability(
        node, Prose.word(availability), pinned.isEmpty() ? "" : "wait until its tasks run again");
    pinned.forEach(service -> constrain(procedure, service, "rm", node, ""));
  }

  private static boolean runsOnlyOn(SwarmState state, Service service, Node node) {
    List<Task> running = state.running(service);
    return service.getSpec().hasReplicated()
        && state.isSteady(service)
        && !running.isEmpty()
        && running.stream().allMatch(task -> task.getNodeId().equals(node.getId()));
  }

  /** A gap does less harm than a start on an empty volume. */
  private static boolean needsPin(SwarmState state, Service service, Node node) {
    return runsOnlyOn(state, service, node)
        && !SwarmState.localVolumes(service).isEmpty()
        && Shortfalls.confinement(state, service, List.of(state.name(node))).isEmpty();
  }

  /** A constraint that the node meets restarts no task. */
  private static void constrain(
      Procedure procedure, Service service, String edit, Node node, String comment) {
    procedure.docker(
        comment,
        "service",
        "update",
        "--constraint-" + edit,
        "node.id==" + node.getId(),
        ObjectKind.SERVICE.name(service));
  }

  /** A drain stops tasks before it starts their replacements, whatever the update order. */
  private static boolean needsExtraTask(SwarmState state, Service service, Node node) {
    List<Task> running = state.running(service);
    // Two tasks that write to the same data could corrupt it.
    boolean stateless =
        service.getSpec().getTask().getContainer().getMountsList().stream()
            .allMatch(
                mount ->
                    mount.getReadOnly()
                        || mount.getType() == Mount.Type.TMPFS
                        || mount.getSource().endsWith("/docker.sock"));
    if (!stateless || !runsOnlyOn(state, service, node)) {
      return false;
    }
    List<NodeUsage> elsewhere =
        state.nodes().stream()
            .filter(other -> !other.getId().equals(node.getId()))
            .map(state::usage)
            .toList();
    return new Scheduler(elsewhere, new RecentFailures(), 0)
        .place(List.of(SwarmState.replacement(service, running.getFirst())))
        .unplaced()
        .isEmpty();
  }

  private static void scale(
      Procedure procedure, List<Service> services, int extra, String comment) {
    Stream<String> sizes =
        services.stream()
            .map(
                service ->
                    ObjectKind.SERVICE.name(service)
                        + "="
                        + (service.getSpec().getReplicated().getReplicas() + extra));
    procedure.docker(
        comment, Stream.concat(Stream.of("service", "scale"), sizes).toArray(String[]::new));
  }

  private static List<Block> blocks(Map<String, Attempts> turns) {
    var blocks = new ArrayList<Block>();
    if (turns.isEmpty()) {
      return blocks;
    }
    var rows = new ArrayList<Block.Row>();
    turns.forEach(
        (name, turn) ->
            rows.add(
                new Block.Row(
                    turn.tone(),
                    List.of(
                        (rows.size() + 1) + ". " + name,
                        turn.rating(),
                        turn.runs()
                            .duration(attempt -> attempt.assessment().durationNanos())
                            .replace("about ", ""),
                        turn.cost()))));
    blocks.add(new Block.Table(List.of("node", "rating", "takes", "tasks"), rows));
    turns.forEach(
        (name, turn) ->
            turn.findings()
                .forEach(
                    finding ->
                        blocks.add(
                            new Block.Paragraph(finding.tone(), name + ": " + finding.text()))));
    blocks.add(new Block.Heading("Steps, one at a time"));
    List<String> varying =
        turns.keySet().stream()
            .filter(
                name ->
                    turns
                            .get(name)
                            .runs()
                            .grouped(
                                attempt -> List.of(attempt.assessment().commands()), steps -> steps)
                            .size()
                        > 1)
            .toList();
    if (!varying.isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING,
              "The steps depend on where earlier drains have moved tasks, which Docker decides at"
                  + " random. Import and ask again before: "
                  + Prose.list(varying)
                  + "."));
    }
    turns
        .values()
        .forEach(turn -> blocks.add(new Block.Commands(shown(turn).assessment().commands())));
    return blocks;
  }

  private static String verdict(Map<String, Attempts> turns, Runs<List<Turn>> all) {
    List<String> unsafe =
        turns.keySet().stream()
            .flatMap(
                name ->
                    turns
                        .get(name)
                        .runs()
                        .having(
                            attempt ->
                                Optional.of(attempt)
                                    .filter(one -> one.assessment().tone() == Tone.BAD))
                        .map(bad -> bad.isAll() ? name : name + " (" + bad.share() + ")")
                        .stream())
            .toList();
    return "Rebooting %s takes %s (start times assumed). %s"
        .formatted(
            Prose.count(turns.size(), "node"),
            all.duration(
                run ->
                    run.stream()
                        .mapToLong(turn -> turn.attempt().assessment().durationNanos())
                        .sum()),
            unsafe.isEmpty()
                ? "No service has a gap, and the quorum holds."
                : "Plan a maintenance window for " + Prose.list(unsafe) + ".");
  }
}
