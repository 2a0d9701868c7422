package dev.swarmsim.simulator.maintenance;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.rehearsal.Pictures;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.Runs;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.rehearsal.Unknowns;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tries operations on one node, each in several runs of its own. */
public final class NodeSafety {
  /** What an operator does to a node. */
  public enum Operation {
    DEMOTE,
    DRAIN,
    /** An orderly reboot without a drain. */
    REBOOT,
    /** Demote, drain, shut down and {@code docker node rm}. */
    REMOVE
  }

  private NodeSafety() {}

  /**
   * Judges operations; the run behind the advice is that of the worst.
   *
   * @param operations empty for all that apply to the node
   * @param downNanos how long a reboot takes
   * @throws RehearsalException if there is no such node
   */
  public static Advice of(
      Rehearsal swarm, String nameOrId, List<Operation> operations, long downNanos) {
    return of(swarm, nameOrId, operations, downNanos, OptionalInt.empty());
  }

  /**
   * Like {@link #of(Rehearsal, String, List, long)}, with a number of runs for each operation.
   *
   * @param runs empty for {@link Runs#usualCount}
   */
  public static Advice of(
      Rehearsal swarm,
      String nameOrId,
      List<Operation> operations,
      long downNanos,
      OptionalInt runs) {
    SwarmState before = swarm.state();
    Node node = before.node(nameOrId);
    Stream<Operation> chosen =
        operations.isEmpty()
            ? Arrays.stream(Operation.values())
                .filter(one -> one != Operation.DEMOTE || SwarmState.isManager(node))
            : operations.stream().distinct();
    int count = runs.orElseGet(() -> Runs.usualCount(before, 2));
    var attempts = new LinkedHashMap<String, Attempts>();
    chosen.forEachOrdered(
        operation ->
            attempts.put(
                Prose.word(operation),
                new Attempts(
                    Runs.of(
                        swarm.fresh(), count, run -> attempt(run, node, operation, downNanos)))));
    Attempts worst = Collections.max(attempts.values(), Comparator.comparing(Attempts::tone));

    var blocks = new ArrayList<Block>();
    attempts.forEach(
        (operation, tried) -> {
          Attempt shown = tried.worst();
          blocks.add(new Block.Heading(operation + ": " + tried.rating()));
          blocks.addAll(tried.findings());
          blocks.add(new Block.Paragraph(Tone.PLAIN, tried.cost()));
          blocks.add(new Block.Commands(shown.assessment().commands()));
          blocks.add(Pictures.chart(shown.assessment().impacts()));
          if (tried.equals(worst)) {
            blocks.add(Pictures.nodes(before, shown.after()));
          }
        });
    blocks.add(worst.runs().basis());
    return new Advice(
        "Is it safe to touch " + before.name(node) + "?",
        worst.tone(),
        attempts.entrySet().stream()
                .map(tried -> tried.getKey() + ": " + tried.getValue().rating())
                .collect(Collectors.joining("; ", "", "."))
            + Unknowns.of(swarm.scenario()).forVerdict(),
        blocks,
        new JsonObject()
            .put("node", before.name(node))
            .put("runCount", count)
            .put(
                "operations",
                attempts.entrySet().stream()
                    .map(
                        tried ->
                            tried
                                .getValue()
                                .json("operation", tried.getKey(), tried.getValue().worst())
                                .build())
                    .toList())
            .build(),
        Optional.of(worst.worst().run()));
  }

  private static Attempt attempt(
      Rehearsal rehearsal, Node node, Operation operation, long downNanos) {
    var procedure = new Procedure(rehearsal);
    switch (operation) {
      case DEMOTE -> procedure.docker("", "node", "demote", procedure.state().reference(node));
      case DRAIN -> procedure.availability(node, "drain", "");
      case REBOOT -> procedure.reboot(node, downNanos);
      case REMOVE -> remove(procedure, node);
    }
    return procedure.finish();
  }

  private static void remove(Procedure procedure, Node node) {
    boolean up = procedure.state().isUp(node);
    String reference = procedure.state().reference(node);
    if (SwarmState.isManager(node)) {
      procedure.docker("", "node", "demote", reference);
    }
    if (up) {
      procedure.availability(node, "drain", "wait until its tasks run elsewhere");
      procedure.shutDown(node);
    }
    procedure.docker("", "node", "rm", reference);
  }
}
