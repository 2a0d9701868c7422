package dev.swarmsim.simulator.report;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Matches the arrival of a Raft message to its sending: the oldest equal message on the same link
 * that has not been overtaken, because on a stream an overtaken message is lost.
 *
 * @param <T> the caller's record of a sent message
 */
final class MessageMatcher<T> {
  private static final int MAX_OVERTAKEN = 64;

  private record Route(MemberId from, MemberId to) {}

  private record Sent<T>(Message message, T tag) {}

  private record InFlight<T>(ArrayDeque<Sent<T>> fresh, ArrayDeque<Sent<T>> overtaken) {}

  /** Never iterated. */
  private final Map<Route, InFlight<T>> links = new HashMap<>();

  private final int maxInFlight;

  /**
   * @param maxInFlight for each link; older messages count as lost
   */
  MessageMatcher(int maxInFlight) {
    this.maxInFlight = maxInFlight;
  }

  void sent(MemberId from, MemberId to, Message message, T tag) {
    ArrayDeque<Sent<T>> fresh = link(from, to).fresh();
    fresh.add(new Sent<>(message, tag));
    if (fresh.size() > maxInFlight) {
      fresh.remove();
    }
  }

  /** Returns the tag of the message; empty if its sending is unknown. */
  Optional<T> arrived(MemberId from, MemberId to, Message message) {
    InFlight<T> link = link(from, to);
    // Nearly every message is the oldest on its link.
    if (!link.fresh().isEmpty() && Objects.equals(link.fresh().element().message(), message)) {
      return Optional.of(link.fresh().remove().tag());
    }
    if (link.fresh().stream().noneMatch(sent -> sent.message().equals(message))) {
      Optional<Sent<T>> late =
          link.overtaken().stream().filter(sent -> sent.message().equals(message)).findFirst();
      late.ifPresent(link.overtaken()::remove);
      return late.map(Sent::tag);
    }
    while (!link.fresh().element().message().equals(message)) {
      link.overtaken().add(link.fresh().remove());
      if (link.overtaken().size() > MAX_OVERTAKEN) {
        link.overtaken().remove();
      }
    }
    return Optional.of(link.fresh().remove().tag());
  }

  private InFlight<T> link(MemberId from, MemberId to) {
    return links.computeIfAbsent(
        new Route(from, to), _ -> new InFlight<>(new ArrayDeque<>(), new ArrayDeque<>()));
  }
}
