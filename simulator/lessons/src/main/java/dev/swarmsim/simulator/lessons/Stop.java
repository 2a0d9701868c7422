package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A decisive moment, at which playback stops and says something. It is the first time after the
 * previous stop at which the events have happened, in order, and the condition holds.
 *
 * @param when with events, it must hold at the last of them
 */
public record Stop(Beat beat, List<Event> events, Optional<Condition> when) {
  public Stop {
    events = List.copyOf(events);
  }

  /** What a stop can wait for. Each happens on a machine, which {@code who} names. */
  public enum Event {
    /** A fault, a restart or a repair has been applied. */
    FAULT,
    /** A docker command of the lesson starts. */
    COMMAND,
    /** A docker command of the lesson exits, or a {@code request} or {@code resolve} has run. */
    REPLY,
    /** A manager starts an election. */
    CANDIDATE,
    /** A manager grants its vote to another. */
    VOTE,
    /** A manager becomes leader. */
    ELECTED,
    /** A leader becomes a follower. */
    STEP_DOWN,
    /** A leader appends an entry to its log. */
    APPEND,
    /** A follower appends an entry to its log. */
    COPY,
    /** A leader commits an entry. */
    COMMIT,
    /** A follower replaces entries that were not committed. */
    OVERWRITE;

    /** Returns its name in lesson files. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
