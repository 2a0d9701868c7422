package dev.swarmsim.raft.history;

import java.util.Optional;

/**
 * One call and its response, as observed by a client.
 *
 * <p>The operation took effect at one instant between the two times. Without a response, it took
 * effect at any time after the call, or never. One operation precedes another only if its response
 * is earlier than the other's call; equal times overlap. Omit operations that are known to have had
 * no effect and returned no information.
 *
 * @param client the caller; used only in reports
 * @param key identifies the object
 * @param call the request
 * @param answer the response; empty if the outcome is unknown
 * @param calledNanos time of the call, on a clock shared by all operations
 * @param answeredNanos time of the response, or {@link #NEVER}
 */
public record Operation<C, A>(
    int client, String key, C call, Optional<A> answer, long calledNanos, long answeredNanos) {
  /** Response time of an operation without a response. */
  public static final long NEVER = Long.MAX_VALUE;

  public Operation {
    if (answer.isEmpty() != (answeredNanos == NEVER)) {
      throw new IllegalArgumentException(
          "%s of client %d: a response and its time must both be present or both absent"
              .formatted(call, client));
    }
    if (answeredNanos < calledNanos) {
      throw new IllegalArgumentException(
          "%s of client %d completed at %d ns, before it was called at %d ns"
              .formatted(call, client, answeredNanos, calledNanos));
    }
  }

  /** Creates a completed operation. */
  public static <C, A> Operation<C, A> answered(
      int client, String key, C call, A answer, long calledNanos, long answeredNanos) {
    return new Operation<>(client, key, call, Optional.of(answer), calledNanos, answeredNanos);
  }

  /** Creates an operation with an unknown outcome. */
  public static <C, A> Operation<C, A> unanswered(
      int client, String key, C call, long calledNanos) {
    return new Operation<>(client, key, call, Optional.empty(), calledNanos, NEVER);
  }

  @Override
  public String toString() {
    return call + " -> " + answer.map(Object::toString).orElse("no response");
  }
}
