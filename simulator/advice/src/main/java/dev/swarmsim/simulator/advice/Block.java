package dev.swarmsim.simulator.advice;

import dev.swarmsim.simulator.runner.meter.Period;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;

/** A part of an {@link Advice}. */
public sealed interface Block {
  /** The title of the following blocks. */
  record Heading(String text) implements Block {}

  /** One or more sentences. */
  record Paragraph(Tone tone, String text) implements Block {}

  /** A table whose rows have as many cells as its header. */
  record Table(List<String> header, List<Row> rows) implements Block {}

  /** A table row. */
  record Row(Tone tone, List<String> cells) {}

  /** Shell commands to run in order. */
  record Commands(List<Command> commands) implements Block {}

  /** A quoted shell command and a comment; either may be empty. */
  record Command(String line, String comment) {}

  /** Objects that are added, changed or removed. */
  record Diff(List<Entry> entries) implements Block {}

  /** A change of a file. Each line begins with a sign, a space or {@code @@}. */
  record Patch(List<String> lines) implements Block {}

  /** Blocks that a page shows on a click on their title. */
  record Folded(String title, List<Block> blocks) implements Block {}

  /** An object in a diff, with a sign such as {@code +}, its settings and the consequences. */
  record Entry(String sign, String subject, List<String> settings, List<Paragraph> effects) {}

  /** A block that only a page shows; it must not hold facts that the verdict depends on. */
  sealed interface Picture extends Block {}

  /**
   * A finding of a check, as a page shows it.
   *
   * @param severity in a word
   * @param text what is wrong, in sentences
   * @param evidence what its run has shown; may be empty
   * @param run empty if none is drawn
   */
  record FindingCard(
      String id,
      String severity,
      List<String> subjects,
      String text,
      String evidence,
      Optional<FindingRun> run,
      List<Block> details)
      implements Picture {}

  /**
   * The run that shows a finding.
   *
   * @param eventNanos when the failure or operation begins
   * @param outage whether the harm is a time without replicas, which may be over at the end
   * @param workloads the names of those that it concerns; a name may also be that of a node or a
   *     zone
   */
  record FindingRun(
      ScenarioSpec scenario, long eventNanos, boolean outage, List<String> workloads) {}

  /** Running tasks over time, one line per service. */
  record Chart(List<Series> series) implements Picture {}

  /**
   * The line of one service; it starts at time 0.
   *
   * @param doneNanos when the change is complete, which may be after its last point
   */
  record Series(String name, List<Period<Integer>> points, long doneNanos) {}

  /** Nodes with their tasks. */
  record NodeMap(List<Card> nodes) implements Picture {}

  /** A node, with the service name of each task that stays, stops or starts there. */
  record Card(
      String name,
      String status,
      Tone tone,
      List<String> kept,
      List<String> stopped,
      List<String> started) {}

  /** Results for pairs: row i has the cells for names 0 to i, so its last is name i alone. */
  record Matrix(List<String> names, List<List<Paragraph>> rows) implements Picture {}
}
