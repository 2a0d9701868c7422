package dev.swarmsim.simulator.advice.maintenance;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.Pictures;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Tries operations on one node, each in several runs of its own. */
public final class NodeSafety {
  /** What an operator does to a node. */
  public enum Operation {
    DEMOTE,
    DRAIN,
    /** An orderly reboot without a drain. */
    REBOOT,
    /** Drain, shut down, and remove from the cluster. A manager of a swarm is demoted first. */
    REMOVE
  }

  private NodeSafety() {}

  /**
   * Judges operations; the run behind the advice is that of the worst.
   *
   * @param operations empty for all that apply to the node
   * @param downNanos how long a reboot takes
   * @param runs empty for {@link Runs#usualCount}
   * @throws RehearsalException if there is no such node
   */
  public static <R extends SteppedRun<R>, N> Advice of(
      Upkeep<R, N> upkeep,
      R opened,
      String nameOrId,
      List<Operation> operations,
      long downNanos,
      OptionalInt runs) {
    return of(upkeep, opened, nameOrId, operations, downNanos, runs, Runnable::run);
  }

  /**
   * Like {@link #of(Upkeep, SteppedRun, String, List, long, OptionalInt)}, with the same result on
   * any number of threads.
   *
   * @param executor performs the runs, each of which has a world of its own
   */
  public static <R extends SteppedRun<R>, N> Advice of(
      Upkeep<R, N> upkeep,
      R opened,
      String nameOrId,
      List<Operation> operations,
      long downNanos,
      OptionalInt runs,
      Executor executor) {
    NodeInventory<N> before = upkeep.state(opened);
    N node = before.node(nameOrId);
    List<Operation> chosen =
        (operations.isEmpty() ? upkeep.operations(node) : operations).stream().distinct().toList();
    int count = runs.orElseGet(() -> Runs.usualCount(before, 2));
    var started = new ArrayList<CompletableFuture<List<Attempt>>>();
    var subjects = new ArrayList<Operation>();
    List<List<Operation>> sequences = upkeep.sequences(before, node, chosen);
    for (List<Operation> sequence : sequences) {
      for (int run = 0; run < count; run++) {
        int number = run;
        boolean first = started.isEmpty();
        Supplier<R> copy = () -> first ? opened : opened.fresh().shuffle(number);
        started.add(
            CompletableFuture.supplyAsync(
                () -> upkeep.attempts(copy.get(), node, sequence, downNanos), executor));
        subjects.addAll(sequence);
      }
    }
    List<Attempt> results = Runs.join(started).stream().flatMap(List::stream).toList();
    var attempts = new LinkedHashMap<String, Attempts>();
    for (Operation operation : chosen) {
      IntStream own = IntStream.range(0, results.size()).filter(i -> subjects.get(i) == operation);
      attempts.put(
          Prose.word(operation), new Attempts(Runs.of(own.mapToObj(results::get).toList())));
    }
    Attempts worst = Collections.max(attempts.values(), Comparator.comparing(Attempts::tone));

    var blocks = new ArrayList<Block>();
    var ratings = new ArrayList<String>();
    var json = new ArrayList<Map<String, Object>>();
    var doubts = new ArrayList<String>();
    attempts.forEach((operation, tried) -> {
      Attempt shown = tried.worst();
      ratings.add(operation + ": " + tried.rating());
      json.add(tried.json("operation", operation, shown).build());
      doubts.addAll(tried.doubts());
      blocks.add(new Block.Heading(ratings.getLast()));
      blocks.addAll(tried.findings());
      blocks.add(new Block.Paragraph(Tone.PLAIN, tried.cost(before.words().unit())));
      blocks.add(new Block.Commands(shown.assessment().commands()));
      blocks.add(Pictures.chart(shown.assessment().impacts()));
      if (tried.equals(worst)) {
        blocks.add(shown.nodes().get());
      }
    });
    blocks.add(worst.runs().basis());
    if (sequences.stream().anyMatch(one -> one.size() > 1 && one.contains(Operation.REBOOT))) {
      blocks.add(
          new Block.Paragraph(
              Tone.PLAIN,
              "At this size each run begins with the reboot, and continues on the same copy if all"
                  + " pods return as they were; --to tries one operation alone."));
    }
    String title = "Is it safe to touch " + before.name(node) + "?";
    String verdict = String.join("; ", ratings) + "." + upkeep.caveat(opened);
    var data =
        new JsonObject()
            .put("node", before.name(node))
            .put("runCount", count)
            .put("operations", json);
    return new Advice(
            title, worst.tone(), verdict, blocks, data.build(), Optional.of(worst.worst().run()))
        .dependingOn(doubts);
  }
}
