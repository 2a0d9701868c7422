package dev.swarmsim.raft.history;

/**
 * State of the linearizability search just before a response.
 *
 * @param response the first response whose operation is not linearized yet
 * @param state state of the model
 * @param ahead linearized operations with later responses
 * @param spent linearized operations without a response
 * @param trail all linearized operations, in order
 */
record SearchState<S>(int response, S state, NumberSet ahead, NumberSet spent, Trail trail) {
  static <S> SearchState<S> first(S state) {
    return new SearchState<>(0, state, NumberSet.EMPTY, NumberSet.EMPTY, Trail.EMPTY);
  }

  /** Linearizes an operation with a later response. */
  SearchState<S> ahead(int operation, S next) {
    return new SearchState<>(response, next, ahead.with(operation), spent, trail.then(operation));
  }

  /** Linearizes an operation without a response. */
  SearchState<S> spend(int operation, S next) {
    return new SearchState<>(response, next, ahead, spent.with(operation), trail.then(operation));
  }

  /** Linearizes the current operation and advances to the next unexplained response. */
  SearchState<S> explained(S next) {
    int after = response + 1;
    NumberSet rest = ahead;
    while (rest.contains(after)) {
      rest = rest.withoutFirst();
      after++;
    }
    return new SearchState<>(after, next, rest, spent, trail.then(response));
  }
}
