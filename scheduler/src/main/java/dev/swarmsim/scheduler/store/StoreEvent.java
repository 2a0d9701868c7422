package dev.swarmsim.scheduler.store;

import java.util.Optional;

/**
 * A committed change.
 *
 * @param kind the kind of the object
 * @param before the object as it was; empty if it was created
 * @param after the object as it is; empty if it was deleted
 * @param <T> the protobuf class of the objects
 */
public record StoreEvent<T>(ObjectKind<T> kind, Optional<T> before, Optional<T> after) {
  /** Returns the object's new state, or its last state if it was deleted. */
  public T object() {
    return (after.isPresent() ? after : before).orElseThrow();
  }

  /** Returns this event, typed, if it concerns the given kind. */
  @SuppressWarnings("unchecked") // Kinds are singletons, each bound to one class.
  public <U> Optional<StoreEvent<U>> about(ObjectKind<U> other) {
    return kind == other ? Optional.of((StoreEvent<U>) this) : Optional.empty();
  }

  /**
   * Returns this event as one of its kind. In hot loops, comparing {@link #kind} first is cheaper
   * than {@link #about} with a lambda.
   *
   * @throws IllegalArgumentException if it is of another kind
   */
  @SuppressWarnings("unchecked") // As above.
  public <U> StoreEvent<U> as(ObjectKind<U> own) {
    if (kind != own) {
      throw new IllegalArgumentException("the event is about a " + kind + ", not a " + own);
    }
    return (StoreEvent<U>) this;
  }
}
