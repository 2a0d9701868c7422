package dev.swarmsim.server.session;

import java.util.List;
import java.util.Optional;

/**
 * Result of restoring a world from a recorded session.
 *
 * @param requests number of replayed requests
 * @param diverged first recorded position that this world did not match; empty if all events are
 *     equal
 * @param otherAnswers a message for each response whose status differs from the recording
 * @param otherTexts number of responses with the recorded status but another body
 */
public record Relived(
    long requests, Optional<Mark> diverged, List<String> otherAnswers, long otherTexts) {
  /** Result for a new session, which has nothing to restore. */
  public static final Relived NOTHING = new Relived(0, Optional.empty(), List.of(), 0);

  public Relived {
    otherAnswers = List.copyOf(otherAnswers);
  }

  /** Returns whether everything matched the recording. */
  public boolean same() {
    return diverged.isEmpty() && otherAnswers.isEmpty() && otherTexts == 0;
  }
}
