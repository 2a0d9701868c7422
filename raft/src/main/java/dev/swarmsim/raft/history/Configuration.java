package dev.swarmsim.raft.history;

/**
 * State of the linearizability search just before a response.
 *
 * @param answer the first response whose operation is not linearized yet
 * @param state state of the model
 * @param ahead linearized operations with later responses
 * @param spent linearized operations without a response
 * @param trail all linearized operations, in order
 */
record Configuration<S>(int answer, S state, NumberSet ahead, NumberSet spent, Trail trail) {
  static <S> Configuration<S> first(S state) {
    return new Configuration<>(0, state, NumberSet.EMPTY, NumberSet.EMPTY, Trail.EMPTY);
  }

  /** Linearizes an operation with a later response. */
  Configuration<S> ahead(int operation, S next) {
    return new Configuration<>(answer, next, ahead.with(operation), spent, trail.then(operation));
  }

  /** Linearizes an operation without a response. */
  Configuration<S> spend(int operation, S next) {
    return new Configuration<>(answer, next, ahead, spent.with(operation), trail.then(operation));
  }

  /** Linearizes the current operation and advances to the next unexplained response. */
  Configuration<S> explained(S next) {
    int after = answer + 1;
    NumberSet rest = ahead;
    while (rest.contains(after)) {
      rest = rest.withoutFirst();
      after++;
    }
    return new Configuration<>(after, next, rest, spent, trail.then(answer));
  }
}
