package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.scheduler.leader.Leader;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.concurrent.CompletionException;

/** Result of a client's request to an Engine. */
sealed interface RequestResult {
  /** HTTP statuses of errors that concern the object: invalid, not found, conflict. */
  int BAD_REQUEST = 400;

  /** See {@link #BAD_REQUEST}. */
  int NOT_FOUND = 404;

  /** See {@link #BAD_REQUEST}. */
  int CONFLICT = 409;

  /** The request succeeded. */
  record Success(ControlReply reply) implements RequestResult {}

  /** The object is not in the expected state; nothing was changed. */
  record Rejected(String text) implements RequestResult {}

  /** The node could not handle the request; nothing was changed. */
  record Unavailable(String text) implements RequestResult {}

  /** The request may have been applied, or may be applied later. */
  record Unknown(String text) implements RequestResult {}

  /** Classifies a failed request. */
  static RequestResult failed(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    String text = String.valueOf(cause.getMessage());
    if (!(cause instanceof EngineException error) || mayHaveBeenDone(text)) {
      return new Unknown(text);
    }
    boolean aboutTheObject =
        error.status() == BAD_REQUEST
            || error.status() == NOT_FOUND
            || error.status() == CONFLICT
            || text.contains("update out of sequence");
    return aboutTheObject ? new Rejected(text) : new Unavailable(text);
  }

  /** Returns whether the Engine's 20 s deadline expired or leadership was lost during the write. */
  private static boolean mayHaveBeenDone(String text) {
    return text.contains("context deadline exceeded")
        || text.contains(Leader.LOST_LEADERSHIP.getMessage());
  }
}
