package dev.swarmsim.simulator.maintenance;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Prose;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.json.JsonObject;
import dev.swarmsim.simulator.rehearsal.Pictures;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tries operations on one node, each in a rehearsal of its own. */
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

  private record Attempt(String operation, Assessment assessment, SwarmState after, Scenario run) {}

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
    SwarmState before = swarm.state();
    Node node = before.node(nameOrId);
    Stream<Operation> chosen =
        operations.isEmpty()
            ? Arrays.stream(Operation.values())
                .filter(one -> one != Operation.DEMOTE || SwarmState.isManager(node))
            : operations.stream().distinct();
    List<Attempt> attempts =
        chosen.map(operation -> attempt(swarm.fresh(), node, operation, downNanos)).toList();
    Attempt worst =
        Collections.max(attempts, Comparator.comparing(attempt -> attempt.assessment().tone()));
    var blocks = new ArrayList<Block>();
    for (Attempt attempt : attempts) {
      Assessment assessment = attempt.assessment();
      blocks.add(new Block.Heading(attempt.operation() + ": " + assessment.rating()));
      blocks.addAll(assessment.findings());
      blocks.add(new Block.Paragraph(Tone.PLAIN, assessment.cost()));
      blocks.add(new Block.Commands(assessment.commands()));
      blocks.add(Pictures.chart(assessment.impacts()));
      if (attempt.operation().equals(worst.operation())) {
        blocks.add(Pictures.nodes(before, attempt.after()));
      }
    }
    return new Advice(
        "Is it safe to touch " + before.name(node) + "?",
        worst.assessment().tone(),
        attempts.stream()
            .map(attempt -> attempt.operation() + ": " + attempt.assessment().rating())
            .collect(Collectors.joining(", ", "", ".")),
        blocks,
        new JsonObject()
            .put("node", before.name(node))
            .put(
                "operations",
                attempts.stream()
                    .map(
                        attempt ->
                            attempt.assessment().json("operation", attempt.operation()).build())
                    .toList())
            .build(),
        Optional.of(worst.run()));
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
    return new Attempt(
        Prose.word(operation), procedure.finish(), procedure.state(), rehearsal.scenario());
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
