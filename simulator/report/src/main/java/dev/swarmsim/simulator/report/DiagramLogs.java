package dev.swarmsim.simulator.report;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.LogView;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.diagram.EntryName;
import dev.swarmsim.simulator.run.diagram.ObjectDrawing;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes the rows about Raft logs: their ends, their terms, and the name of each entry. */
final class DiagramLogs {
  /** Terms of single entries in the row {@code log}. */
  private static final int LOG_TAIL = 6;

  private static final int MAX_TERMS = 12;

  /** The most entries that are named when a log is first seen. */
  private static final int MAX_EARLIER_ENTRIES = 64;

  private final DiagramRows rows;
  private final ObjectDrawing store;
  private final ClusterWords words;

  /** The highest index that has a name, by group and term; looked up only. */
  private final Map<List<Long>, Long> named = new HashMap<>();

  private final Map<String, Written> written = new HashMap<>();

  private record Written(long group, LogPosition last, long commit) {
    boolean describes(long itsGroup, LogView log) {
      return group == itsGroup && commit == log.commitIndex() && last.compareTo(log.last()) == 0;
    }
  }

  DiagramLogs(DiagramRows rows, ObjectDrawing store, ClusterWords words) {
    this.words = words;
    this.rows = rows;
    this.store = store;
  }

  void update(String node, long group, LogView log) {
    Written before = written.get(node);
    if (before != null && before.describes(group, log)) {
      return;
    }
    var now = new Written(group, log.last(), log.commitIndex());
    written.put(node, now);
    boolean sameLog =
        before != null
            && before.group() == group
            && log.termAt(before.last().index()) == before.last().term();
    nameEntries(
        node,
        group,
        log,
        sameLog ? before.last().index() + 1 : log.lastIndex() - MAX_EARLIER_ENTRIES + 1);
    if (!sameLog || before.last().term() != now.last().term()) {
      rows.set("terms", node, termStarts(log));
    }
    var tail = new ArrayList<Long>(LOG_TAIL);
    long first = Math.max(log.firstIndex(), log.lastIndex() - LOG_TAIL + 1);
    for (long index = first; index <= log.lastIndex(); index++) {
      tail.add(log.termAt(index));
    }
    rows.set("log", node, List.of(log.commitIndex(), log.lastIndex(), tail));
  }

  /** A leader appends an entry first, so its store still has the objects that the entry changes. */
  private void nameEntries(String node, long group, LogView log, long from) {
    for (long index = Math.max(from, log.firstIndex()); index <= log.lastIndex(); index++) {
      long term = log.termAt(index);
      if (index > named.getOrDefault(List.of(group, term), 0L)) {
        named.put(List.of(group, term), index);
        EntryName name = nameOf(node, log.entryAt(index));
        rows.event("entry", index, List.of(group, term, name.text(), name.major()));
      }
    }
  }

  private EntryName nameOf(String node, Entry entry) {
    return switch (entry.payload()) {
      case Entry.Noop() -> new EntryName("new leader", true);
      case Entry.Membership(Configuration members) ->
          new EntryName(words.members() + ": " + members.voters().size(), true);
      case Entry.Command(ByteString data) -> store.nameOf(node, data);
    };
  }

  /** Returns the first index and the term of the latest runs of entries, oldest first. */
  private static List<List<Long>> termStarts(LogView log) {
    var starts = new ArrayDeque<List<Long>>();
    for (long end = log.lastIndex();
        end >= log.firstIndex() && starts.size() < MAX_TERMS;
        end = starts.getFirst().getFirst() - 1) {
      starts.addFirst(List.of(startOfTerm(log, end), log.termAt(end)));
    }
    return starts.isEmpty()
        ? List.of(List.of(log.lastIndex() + 1, log.last().term()))
        : List.copyOf(starts);
  }

  /** Searches by halves, since terms never decrease along a log. */
  private static long startOfTerm(LogView log, long index) {
    long low = log.firstIndex();
    long high = index;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (log.termAt(middle) == log.termAt(index)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
