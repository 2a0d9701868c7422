package dev.swarmsim.simulator.advice.plan;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What only the orchestrator can say about a {@link Plan}. A report asks that of its worst run. */
public interface PlanWording {
  /**
   * The words and habits of an orchestrator's client.
   *
   * @param server what rejects a command
   * @param kinds those that come first in a report, in their order
   * @param randomOrder whether the client writes objects in random order
   * @param maxWarnings how many of its warnings a report prints
   */
  record Terms(
      String client,
      String server,
      String workload,
      List<String> kinds,
      boolean randomOrder,
      int maxWarnings) {}

  Terms terms();

  /** Describes how a rollout ends, such as "2 pods would stay pending". */
  String ending(Rollout rollout);

  /**
   * Describes the tasks or pods of some runs that ended alike; empty if there is nothing to say.
   */
  Optional<String> course(Runs<Rollout> runs, ObjectChange.Operation operation);

  /** Describes a rollout whose image cannot be pulled. */
  String withoutImage(Rollout rollout);

  /** Returns the verdict on a command that fails after it has changed something. */
  String halfWay(Forecast forecast);

  /** Returns the lines for the settings of an object. */
  default List<String> settings(ObjectChange change) {
    return change.settings().stream().map(ObjectChange.Setting::text).toList();
  }

  /** Returns what any run assumes about an object. */
  List<String> assumptions(Runs<ObjectChange> change);

  /** Returns the warnings about an object. */
  List<Block.Paragraph> warnings(Runs<ObjectChange> change);

  /** Returns the lines that follow these warnings. */
  default List<String> remarks(Runs<ObjectChange> change) {
    return List.of();
  }

  /**
   * Returns the paragraphs that follow all objects, and fills in the JSON fields with the same
   * facts.
   */
  default List<Block> remarks(Forecast forecast, Map<String, Object> json) {
    return List.of();
  }

  /** Returns the sentences of the verdict on what the plan cannot promise. */
  List<String> caveats(Forecast forecast);

  /** Names the parts of a change whose effect the copy cannot show, such as "env". */
  List<String> unjudged(ObjectChange change);

  /** Returns whether the verdict names a change as undecided, so that the summary need not. */
  default boolean hasOwnDoubt(ObjectChange change) {
    return false;
  }

  /** Returns the sentences on what the import lacks, each after a space. */
  default String limits() {
    return "";
  }

  /** Draws what has moved between the nodes. */
  Block nodes();
}
