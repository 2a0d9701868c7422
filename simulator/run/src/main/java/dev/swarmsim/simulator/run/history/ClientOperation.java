package dev.swarmsim.simulator.run.history;

import java.util.Locale;
import java.util.Optional;

/**
 * Result of one client operation.
 *
 * @param client the client's number, from 1
 * @param key name of the object
 * @param operation {@code put}, {@code get}, {@code cas} or {@code remove}
 * @param request the last request, for display, as in {@code c1-3 -> c2-7}; empty if no node was
 *     available
 * @param outcome how it ended
 * @param answer the response, for display
 * @param node the last node contacted; empty if none was available
 * @param calledNanos when the client began it, in virtual nanoseconds
 * @param answeredNanos when the client knew how it had ended, or gave up, in virtual nanoseconds
 * @param attempts how many requests were made for it, reads included
 * @param judged input for the linearizability check; empty if the operation reveals nothing about
 *     the object
 */
public record ClientOperation(
    int client,
    String key,
    String operation,
    String request,
    Outcome outcome,
    String answer,
    String node,
    long calledNanos,
    long answeredNanos,
    int attempts,
    Optional<Judged> judged) {
  /** Possible outcomes of an operation. {@code toString} returns the lower-case name. */
  public enum Outcome {
    /** Applied and acknowledged. */
    OK,
    /** Definitely had no effect and never will. */
    FAIL,
    /** Timed out: it may have taken effect, or may do so later. */
    UNKNOWN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * An operation in terms of the object model.
   *
   * @param response empty if the outcome is unknown
   */
  public record Judged(ObjectModel.Call call, Optional<ObjectModel.Response> response) {}
}
