package dev.swarmsim.simulator.kubernetes;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The current phase of each subject, and a bounded history of phases and rows. */
final class ComparisonLog {
  static final int MAX_ENDED_SPANS = 1_000;
  static final int MAX_ROWS = 5_000;

  /** How long a single event stays visible. */
  private static final long NOTICE_NANOS = 15 * ModelTimers.SECOND;

  /** How many rows are searched for a repetition. */
  private static final int REPETITION_WINDOW = 8;

  private final ModelTimers timers;
  private final Map<String, PhaseSpan> current = new TreeMap<>();
  private final ArrayDeque<PhaseSpan> ended = new ArrayDeque<>();
  private final TreeMap<Long, ComparisonRow> rows = new TreeMap<>();
  private long rowCount;
  private long spansFromNanos;

  ComparisonLog(ModelTimers timers) {
    this.timers = timers;
  }

  /** Starts a phase that lasts until another one replaces it. */
  void enter(String subject, KubernetesPhase phase, String text) {
    enter(subject, phase, text, Optional.empty());
  }

  /** Starts a phase whose end is expected at a known time. */
  void enter(String subject, KubernetesPhase phase, String text, String next, long nextNanos) {
    enter(subject, phase, text, Optional.of(new PhaseSpan.Next(next, nextNanos)));
  }

  private void enter(
      String subject, KubernetesPhase phase, String text, Optional<PhaseSpan.Next> next) {
    PhaseSpan before = current.get(subject);
    boolean sameText = before != null && before.text().equals(text);
    if (sameText && before.next().equals(next)) {
      return;
    }
    leave(subject);
    current.put(
        subject,
        new PhaseSpan(subject, phase, text, timers.nowNanos(), OptionalLong.empty(), next));
    if (!sameText) {
      row(ComparisonRow.Side.KUBERNETES, text);
    }
  }

  /** Shows a single event for a short time. */
  void notice(String subject, KubernetesPhase phase, String text) {
    enter(subject, phase, text);
    timers.set("notice " + subject, timers.nowNanos() + NOTICE_NANOS, () -> leave(subject));
  }

  /** Ends the subject's phase, if it has one. */
  void leave(String subject) {
    timers.cancel("notice " + subject);
    PhaseSpan span = current.remove(subject);
    if (span == null) {
      return;
    }
    if (span.fromNanos() == timers.nowNanos()) {
      retract(span);
      return;
    }
    ended.add(span.endedAt(timers.nowNanos()));
    if (ended.size() > MAX_ENDED_SPANS) {
      spansFromNanos = ended.remove().toNanos().orElseThrow();
    }
  }

  /** Removes the row of a phase without duration: one fault changes its machines one by one. */
  private void retract(PhaseSpan span) {
    var newestFirst = rows.descendingMap().values().iterator();
    while (newestFirst.hasNext()) {
      ComparisonRow row = newestFirst.next();
      if (row.timeNanos() < span.fromNanos()) {
        return;
      }
      if (row.text().equals(span.text())) {
        newestFirst.remove();
        rowCount--;
        return;
      }
    }
  }

  /** Adds a row, or counts it if Swarm repeats itself. */
  void row(ComparisonRow.Side side, String text) {
    if (side == ComparisonRow.Side.SWARM && countRepetition(text)) {
      return;
    }
    rowCount++;
    rows.put(
        rows.isEmpty() ? 0 : rows.lastKey() + 1,
        new ComparisonRow(timers.nowNanos(), side, text, 1));
    if (rows.size() > MAX_ROWS) {
      rows.pollFirstEntry();
    }
  }

  private boolean countRepetition(String text) {
    int searched = 0;
    for (var entry : rows.descendingMap().entrySet()) {
      ComparisonRow row = entry.getValue();
      if (row.side() != ComparisonRow.Side.SWARM || ++searched > REPETITION_WINDOW) {
        break;
      }
      if (row.text().equals(text)) {
        entry.setValue(new ComparisonRow(row.timeNanos(), row.side(), text, row.count() + 1));
        return true;
      }
    }
    return false;
  }

  KubernetesComparison comparison(long beganNanos, long endNanos) {
    List<PhaseSpan> spans =
        Stream.concat(ended.stream(), current.values().stream())
            .sorted(Comparator.comparingLong(PhaseSpan::fromNanos))
            .toList();
    List<ComparisonRow> causesFirst =
        rows.values().stream()
            .sorted(
                Comparator.comparingLong(ComparisonRow::timeNanos)
                    .thenComparing(ComparisonRow::side))
            .toList();
    return new KubernetesComparison(
        beganNanos, endNanos, spans, spansFromNanos, causesFirst, rowCount - rows.size());
  }
}
