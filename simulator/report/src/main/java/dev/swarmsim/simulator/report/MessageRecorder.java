package dev.swarmsim.simulator.report;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.simulator.check.MemberStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/** Records when each Raft message is sent and received. */
final class MessageRecorder {
  private static final int MAX_MESSAGES = 60_000;

  private static final class Open {
    private final long sentNanos;
    private final MemberId from;
    private final MemberId to;
    private final RaftMessageKind.Label label;
    private final long term;
    private OptionalLong arrivedNanos = OptionalLong.empty();

    private Open(long sentNanos, MemberId from, Effect.Send send) {
      this.sentNanos = sentNanos;
      this.from = from;
      this.to = send.to();
      this.label = RaftMessageKind.Label.of(send.message());
      this.term = send.message().term();
    }
  }

  private final List<Open> all = new ArrayList<>();
  private final MessageMatcher<Open> inFlight = new MessageMatcher<>(MAX_MESSAGES);
  private OptionalLong keptTo = OptionalLong.empty();

  void stepped(MemberStep step) {
    MemberId self = step.raft().id();
    if (step.input() instanceof Input.Received(MemberId from, Message message)) {
      inFlight
          .arrived(from, self, message)
          .ifPresent(entry -> entry.arrivedNanos = OptionalLong.of(step.timeNanos()));
    }
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.Send send) {
        sent(step.timeNanos(), self, send);
      }
    }
  }

  private void sent(long timeNanos, MemberId from, Effect.Send send) {
    if (all.size() < MAX_MESSAGES) {
      var entry = new Open(timeNanos, from, send);
      all.add(entry);
      inFlight.sent(from, send.to(), send.message(), entry);
    } else if (keptTo.isEmpty()) {
      keptTo = OptionalLong.of(timeNanos);
    }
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
                    hosts.apply(entry.from),
                    hosts.apply(entry.to),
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
