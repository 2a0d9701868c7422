package dev.swarmsim.server.session;

import java.util.List;
import java.util.Optional;

/**
 * Result of restoring a world from a recorded session.
 *
 * @param requests number of replayed requests
 * @param diverged first recorded position that this world did not match; empty if all events are
 *     equal
 * @param differingResponses a message for each response whose status differs from the recording
 * @param differingBodies number of responses with the recorded status but another body
 */
public record RestoreResult(
    long requests,
    Optional<TracePosition> diverged,
    List<String> differingResponses,
    long differingBodies) {
  /** Result for a new session, which has nothing to restore. */
  public static final RestoreResult NOTHING = new RestoreResult(0, Optional.empty(), List.of(), 0);

  public RestoreResult {
    differingResponses = List.copyOf(differingResponses);
  }

  /** Returns whether everything matched the recording. */
  public boolean same() {
    return diverged.isEmpty() && differingResponses.isEmpty() && differingBodies == 0;
  }
}
