package dev.swarmsim.simulator.picture;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.simulator.check.MemberStep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Records when each Raft message is sent and received. An arrival is matched to the oldest equal
 * message on the same link that has not been overtaken, because on a stream an overtaken message is
 * lost.
 */
final class MessageRecorder {
  private static final int MAX_MESSAGES = 60_000;
  private static final int OVERTAKEN_KEPT = 64;

  private record Route(MemberId from, MemberId to) implements Comparable<Route> {
    @Override
    public int compareTo(Route other) {
      int byFrom = from.compareTo(other.from);
      return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }
  }

  private static final class Open {
    private final long sentNanos;
    private final Route route;
    private final RaftMessageKind.Label label;
    private final long term;
    private Message message;
    private OptionalLong arrivedNanos = OptionalLong.empty();

    private Open(long sentNanos, Route route, Message message) {
      this.sentNanos = sentNanos;
      this.route = route;
      this.message = message;
      this.label = RaftMessageKind.Label.of(message);
      this.term = message.term();
    }
  }

  /** Messages in flight from one member to another. */
  private static final class InFlight {
    private final ArrayDeque<Open> fresh = new ArrayDeque<>();
    private final ArrayDeque<Open> overtaken = new ArrayDeque<>();
  }

  private final List<Open> all = new ArrayList<>();
  private final Map<Route, InFlight> inFlight = new TreeMap<>();
  private OptionalLong keptTo = OptionalLong.empty();

  void stepped(MemberStep step) {
    MemberId self = step.raft().id();
    if (step.input() instanceof Input.Received(MemberId from, Message message)) {
      arrived(step.timeNanos(), new Route(from, self), message);
    }
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.Send send) {
        sent(new Open(step.timeNanos(), new Route(self, send.to()), send.message()));
      }
    }
  }

  private void sent(Open entry) {
    if (all.size() >= MAX_MESSAGES) {
      if (keptTo.isEmpty()) {
        keptTo = OptionalLong.of(entry.sentNanos);
      }
      return;
    }
    all.add(entry);
    inFlight.computeIfAbsent(entry.route, route -> new InFlight()).fresh.add(entry);
  }

  private void arrived(long timeNanos, Route route, Message message) {
    InFlight queue = inFlight.get(route);
    if (queue == null) {
      return;
    }
    boolean known = queue.fresh.stream().anyMatch(open -> open.message.equals(message));
    if (known) {
      Open next = queue.fresh.poll();
      while (!next.message.equals(message)) {
        queue.overtaken.add(next);
        next = queue.fresh.poll();
      }
      arrived(next, timeNanos);
    } else {
      late(queue, timeNanos, message);
    }
    while (queue.overtaken.size() > OVERTAKEN_KEPT) {
      queue.overtaken.poll().message = null;
    }
  }

  private static void late(InFlight queue, long timeNanos, Message message) {
    Iterator<Open> overtaken = queue.overtaken.iterator();
    while (overtaken.hasNext()) {
      Open open = overtaken.next();
      if (open.message.equals(message)) {
        arrived(open, timeNanos);
        overtaken.remove();
        return;
      }
    }
  }

  private static void arrived(Open entry, long timeNanos) {
    entry.arrivedNanos = OptionalLong.of(timeNanos);
    entry.message = null;
  }

  /** Returns all messages, ordered by send time. */
  List<RunTimeline.SentMessage> messages(Function<MemberId, String> hosts) {
    return all.stream()
        .sorted(Comparator.comparingLong(entry -> entry.sentNanos))
        .map(
            entry ->
                new RunTimeline.SentMessage(
                    entry.sentNanos,
                    entry.arrivedNanos,
                    hosts.apply(entry.route.from),
                    hosts.apply(entry.route.to),
                    entry.label.kind(),
                    entry.term,
                    entry.label.first(),
                    entry.label.second()))
        .toList();
  }

  /** Returns when the message limit was reached; empty if it was not. */
  OptionalLong keptToNanos() {
    return keptTo;
  }
}
