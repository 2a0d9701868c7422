package dev.swarmsim.cli.report;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.Optional;

/** A group of log lines that report the same change for several nodes, or units of one workload. */
final class LogLineGroup {
  /** Maximum number of nodes listed by name; the rest are counted. */
  private static final int MAX_NAMES = 12;

  private final RunLogLine first;
  private final Optional<UnitText> unit;
  private final ClusterWords words;
  private final StringBuilder nodes;
  private RunLogLine last;
  private int members = 1;

  LogLineGroup(RunLogLine first, ClusterWords words) {
    this.words = words;
    this.first = first;
    this.unit = UnitText.of(first, words);
    this.last = first;
    this.nodes = new StringBuilder(first.node());
  }

  /** Returns the time of the first line. */
  long sinceNanos() {
    return first.timeNanos();
  }

  /** Adds a group of one line if it reports the same change, and returns whether it was added. */
  boolean tryAdd(LogLineGroup single) {
    RunLogLine line = single.first;
    boolean same =
        line.kind() == first.kind()
            && switch (first.kind()) {
              case TASK -> single.unit.filter(this::isLike).isPresent();
              case NODE -> line.text().equals(first.text());
              case FAULT, COMMAND, LATE, OUTPUT, RAFT, CHECK -> false;
            };
    if (same) {
      members++;
      last = line;
      if (members <= MAX_NAMES) {
        nodes.append(", ").append(line.node());
      }
    }
    return same;
  }

  /** Returns the summary line, with the time of the last line. */
  RunLogLine line() {
    if (members == 1) {
      return unit.map(one -> one.name() + " " + change(one))
          .map(text -> new RunLogLine(first.timeNanos(), first.kind(), first.node(), text))
          .orElse(first);
    }
    String text =
        unit.map(one ->
                "%s: %s %s"
                    .formatted(
                        one.workload(), Prose.count(members, words.unit()), plural(change(one))))
            .orElseGet(() -> nodes + remainder() + " " + plural(first.text()));
    return new RunLogLine(last.timeNanos(), first.kind(), "", text);
  }

  private String remainder() {
    return members > MAX_NAMES ? " and " + (members - MAX_NAMES) + " more" : "";
  }

  /**
   * "2 tasks are running" would read as the total. The line has the time at which the cluster
   * stores the report, which is after the start that a {@link StatusLog} shows.
   */
  private static String change(UnitText unit) {
    return unit.change().equals("is running") ? "is reported as started" : unit.change();
  }

  private static String plural(String text) {
    return text.startsWith("is ") ? "are " + text.substring(3) : text;
  }

  private boolean isLike(UnitText other) {
    return unit.filter(
            one -> one.workload().equals(other.workload()) && one.change().equals(other.change()))
        .isPresent();
  }
}
