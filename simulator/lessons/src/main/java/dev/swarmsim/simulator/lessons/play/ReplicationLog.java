package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.Observer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Describes how entries are appended, sent, synced and committed. Heartbeats are left out. */
final class ReplicationLog implements Observer {
  private final RecentLines lines = new RecentLines();
  private final Map<MemberId, String> names = new TreeMap<>();

  /** The highest index that each member has acknowledged to a leader. */
  private final Map<MemberId, Long> acknowledged = new TreeMap<>();

  /** For each node, its unsynced writes: the last index by the number of the write. */
  private final Map<String, NavigableMap<Long, Long>> unsynced = new TreeMap<>();

  private long originNanos;

  /** Returns the lines since the last call, with times relative to the first. */
  List<String> drain() {
    return lines.drain();
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    unsynced.remove(start.node());
  }

  @Override
  public void stepped(String group, RaftStep step) {
    names.put(step.raft().id(), step.node());
    NavigableMap<Long, Long> writes = unsynced.computeIfAbsent(step.node(), _ -> new TreeMap<>());
    if (step.input() instanceof Input.Persisted(long number)) {
      NavigableMap<Long, Long> synced = writes.headMap(number, true);
      if (!synced.isEmpty()) {
        add(step, "has entry " + synced.lastEntry().getValue() + " on disk");
        synced.clear();
      }
    } else if (step.input() instanceof Input.Received(var from, var message)) {
      received(step, from, message);
    }
    boolean leads = step.raft().role() == Effect.Role.LEADER;
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.Persist write && !write.entries().isEmpty()) {
        writes.put(write.number(), write.entries().getLast().index());
        if (leads) {
          add(step, "appends " + span(write.entries()) + " to its log");
        }
      } else if (effect instanceof Effect.Apply(var entries)) {
        add(
            step,
            leads
                ? "COMMITS " + span(entries) + ": " + copies(step, entries.getLast().index())
                : "receives the commit index and applies " + span(entries));
      }
    }
  }

  private void received(RaftStep step, MemberId from, Message message) {
    if (message instanceof Message.AppendRequest append && !append.entries().isEmpty()) {
      add(step, "<- " + name(from) + "  append " + span(append.entries()));
    } else if (message instanceof Message.AppendRejected rejected) {
      add(
          step,
          "<- " + name(from) + "  rejected: entry " + rejected.previous() + " does not match");
    } else if (message instanceof Message.AppendAccepted accepted
        && accepted.match() > acknowledged.getOrDefault(from, 0L)) {
      acknowledged.put(from, accepted.match());
      add(step, "<- " + name(from) + "  acknowledges entry " + accepted.match());
    }
  }

  private String name(MemberId member) {
    return names.getOrDefault(member, member.toString());
  }

  private String copies(RaftStep step, long index) {
    boolean own = unsynced.get(step.node()).values().stream().noneMatch(last -> last <= index);
    long copies =
        (own ? 1 : 0)
            + step.raft().followers().stream()
                .filter(follower -> follower.match() >= index)
                .count();
    return copies + " of " + step.raft().configuration().voters().size() + " copies are confirmed";
  }

  private static String span(List<Entry> entries) {
    return entries.size() == 1
        ? "entry " + entries.getFirst().index()
        : "entries " + entries.getFirst().index() + " to " + entries.getLast().index();
  }

  private void add(RaftStep step, String text) {
    if (lines.isEmpty()) {
      originNanos = step.timeNanos();
    }
    lines.add(
        String.format(
            Locale.ROOT,
            "%7.1f ms  %s %s",
            (step.timeNanos() - originNanos) / 1e6,
            step.node(),
            text));
  }
}
