package dev.swarmsim.simulator.advice.maintenance;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Reboots all live nodes one at a time, each drained first, in the order that an {@link Upkeep}
 * chooses. The search is greedy: it does not prove that no better order exists.
 */
public final class RebootOrder {
  /** Every node sends heartbeats during every reboot, so the cost is quadratic. */
  private static final int MAX_NODES = 200;

  private record Turn<N>(N node, Attempt attempt) {}

  private RebootOrder() {}

  /**
   * Finds an order in one run, and tries it in further ones. The steps for a node depend on the
   * tasks that earlier drains have moved to it, so each run chooses its own.
   *
   * @param downNanos how long a reboot takes
   * @param runs empty for {@link Runs#usualCount}
   * @throws RehearsalException if the cluster is too large
   */
  public static <R extends SteppedRun<R>, N> Advice of(
      Upkeep<R, N> upkeep, R opened, long downNanos, OptionalInt runs) {
    NodeInventory<N> before = upkeep.state(opened);
    ClusterWords words = before.words();
    List<N> waiting = before.nodes().stream().filter(before::isUp).toList();
    if (waiting.size() > MAX_NODES) {
      throw new RehearsalException(
          "the %s has %s, and a reboot order is limited to %s; check single nodes with the command safe"
              .formatted(words.cluster(), Prose.count(waiting.size(), "live node"), MAX_NODES));
    }
    Pass<R, N> found = search(upkeep, opened, waiting, downNanos);
    R rehearsal = found.run();
    List<Turn<N>> first = found.turns();
    List<N> order = found.order();
    Runs<List<Turn<N>>> all =
        Runs.after(
            first,
            rehearsal,
            first.isEmpty() ? 1 : runs.orElseGet(() -> Runs.usualCount(before, waiting.size())),
            run -> rebootAll(upkeep, run, order, (_, rest) -> rest.getFirst(), downNanos));
    var turns = new LinkedHashMap<String, Attempts>();
    for (Runs<Turn<N>> same : all.grouped(run -> run, turn -> before.name(turn.node()))) {
      turns.put(
          before.name(same.results().getFirst().node()), new Attempts(same.map(Turn::attempt)));
    }
    NodeInventory<N> state = upkeep.state(rehearsal);
    List<Block> blocks = blocks(turns, words.unit(), upkeep.chooser());
    List<String> skipped =
        before.nodes().stream().map(before::name).filter(name -> !turns.containsKey(name)).toList();
    if (!skipped.isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING,
              (state.hasQuorum() ? "Down, so left out: " : "Left out: ") + Prose.list(skipped)));
    }
    blocks.add(all.basis());
    blocks.addAll(found.pictures().get());
    return new Advice(
            "In which order can the nodes be rebooted?",
            turns.values().stream()
                .map(Attempts::tone)
                .reduce(state.hasQuorum() ? Tone.GOOD : Tone.BAD, Tone::or),
            state.hasQuorum()
                ? verdict(turns, all) + upkeep.caveat(rehearsal)
                : "Without a quorum no node can be drained, and stopped "
                    + words.unit()
                    + "s are not replaced. Recover it first.",
            blocks,
            new JsonObject()
                .put(
                    "order",
                    turns.entrySet().stream()
                        .map(turn ->
                            turn.getValue()
                                .json("node", turn.getKey(), shown(turn.getValue()))
                                .build())
                        .toList())
                .put("skipped", skipped)
                .put("runCount", all.total())
                .build(),
            Optional.of(rehearsal.scenario()))
        .dependingOn(turns.values().stream().flatMap(turn -> turn.doubts().stream()).toList());
  }

  /** Reboots nodes until none is left or the quorum is lost. */
  private static <R extends SteppedRun<R>, N> List<Turn<N>> rebootAll(
      Upkeep<R, N> upkeep, R run, List<N> nodes, BiFunction<R, List<N>, N> choice, long downNanos) {
    var waiting = new ArrayList<>(nodes);
    var turns = new ArrayList<Turn<N>>();
    while (!waiting.isEmpty() && run.state().hasQuorum()) {
      N node = choice.apply(run, waiting);
      waiting.remove(node);
      turns.add(new Turn<>(node, upkeep.upgrade(run, node, downNanos)));
    }
    return turns;
  }

  /** One run through all nodes. */
  private record Pass<R, N>(R run, Supplier<List<Block>> pictures, List<Turn<N>> turns) {
    List<N> order() {
      return turns.stream().map(Turn::node).toList();
    }

    long hanging() {
      return turns.stream().filter(turn -> turn.attempt().hangs()).count();
    }
  }

  /**
   * Finds an order. Nodes whose drains hang are tried again at the end, when the other drains may
   * have made room. That is a new run, so that the steps that are printed need no drain that fails.
   */
  private static <R extends SteppedRun<R>, N> Pass<R, N> search(
      Upkeep<R, N> upkeep, R opened, List<N> nodes, long downNanos) {
    var first =
        new Pass<>(
            opened,
            upkeep.pictures(opened),
            rebootAll(upkeep, opened, nodes, upkeep::next, downNanos));
    List<N> postponed =
        first.turns().stream()
            .sorted(Comparator.comparing(turn -> turn.attempt().hangs()))
            .map(Turn::node)
            .toList();
    if (postponed.equals(first.order())) {
      return first;
    }
    R run = opened.fresh();
    var second =
        new Pass<>(
            run,
            upkeep.pictures(run),
            rebootAll(upkeep, run, postponed, (_, rest) -> rest.getFirst(), downNanos));
    return second.turns().size() == postponed.size() && second.hanging() < first.hanging()
        ? second
        : first;
  }

  /** Returns the run whose steps are printed: the first, in which the order was found. */
  private static Attempt shown(Attempts turn) {
    return turn.runs().results().getFirst();
  }

  private static List<Block> blocks(Map<String, Attempts> turns, String unit, String title) {
    var blocks = new ArrayList<Block>();
    if (turns.isEmpty()) {
      return blocks;
    }
    var rows = new ArrayList<Block.Row>();
    turns.forEach((name, turn) ->
        rows.add(
            new Block.Row(
                turn.tone(),
                List.of(
                    (rows.size() + 1) + ". " + name,
                    turn.rating(),
                    turn.runs()
                        .duration(attempt -> attempt.assessment().durationNanos())
                        .replace("about ", ""),
                    turn.cost(unit)))));
    blocks.add(new Block.Table(List.of("node", "rating", "takes", unit + "s"), rows));
    turns.forEach((name, turn) ->
        turn.findings()
            .forEach(finding ->
                blocks.add(new Block.Paragraph(finding.tone(), name + ": " + finding.text()))));
    blocks.add(new Block.Heading("Steps, one at a time"));
    List<String> varying =
        turns.keySet().stream()
            .filter(name ->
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
              "The steps depend on where earlier drains have moved "
                  + unit
                  + "s, which "
                  + title
                  + " decides at random. Import and ask again before: "
                  + Prose.list(varying)
                  + "."));
    }
    turns
        .values()
        .forEach(turn -> blocks.add(new Block.Commands(shown(turn).assessment().commands())));
    return blocks;
  }

  private static <N> String verdict(Map<String, Attempts> turns, Runs<List<Turn<N>>> all) {
    List<String> unsafe =
        turns.keySet().stream()
            .flatMap(name ->
                turns
                    .get(name)
                    .runs()
                    .having(attempt ->
                        Optional.of(attempt).filter(one -> one.assessment().tone() == Tone.BAD))
                    .map(bad -> bad.isAll() ? name : name + " (" + bad.share() + ")")
                    .stream())
            .toList();
    return "Rebooting %s takes %s (start times assumed). %s"
        .formatted(
            Prose.count(turns.size(), "node"),
            all.duration(run ->
                run.stream().mapToLong(turn -> turn.attempt().assessment().durationNanos()).sum()),
            unsafe.isEmpty()
                ? (turns.values().stream().allMatch(turn -> turn.doubts().isEmpty())
                    ? "No service has a gap, and the quorum holds."
                    : "No harm is certain.")
                : "Plan a maintenance window for " + Prose.list(unsafe) + ".");
  }
}
