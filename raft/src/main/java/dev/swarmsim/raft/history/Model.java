package dev.swarmsim.raft.history;

/**
 * Sequential specification of an object. Must be deterministic.
 *
 * @param <S> state type; compared with {@code equals}
 * @param <C> call type
 * @param <A> response type; compared with {@code equals}
 */
public interface Model<S, C, A> {
  /** Returns the initial state. */
  S initial();

  /** Applies a call to a state. */
  Step<S, A> apply(S state, C call);

  /**
   * Returns whether a call with this response never changes the state. True speeds up the search,
   * but makes it unsound if the claim is false.
   */
  default boolean onlyReads(C call, A response) {
    return false;
  }

  /** The state after a call, and its response. */
  record Step<S, A>(S state, A answer) {}
}
