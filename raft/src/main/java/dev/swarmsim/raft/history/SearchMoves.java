package dev.swarmsim.raft.history;

import java.util.Optional;

/** Computes the successors of a search state. */
final class SearchMoves<S, C, A> {
  private final Model<S, C, A> model;
  private final Timeline<C, A> timeline;
  private long tried;

  SearchMoves(Model<S, C, A> model, Timeline<C, A> timeline) {
    this.model = model;
    this.timeline = timeline;
  }

  /** Returns how many operations were tried so far. */
  long tried() {
    return tried;
  }

  /** Returns the search state before the first modifying operation. */
  SearchState<S> start() {
    return settled(SearchState.first(model.initial()));
  }

  /**
   * Linearizes an operation.
   *
   * @return empty if the model gives another response, or if the operation has no response and
   *     changes nothing
   */
  Optional<SearchState<S>> take(SearchState<S> here, int number) {
    Optional<S> effect = effect(here.state(), number);
    boolean pointless = number >= timeline.responses() && effect.equals(Optional.of(here.state()));
    return pointless ? Optional.empty() : effect.map(state -> settled(after(here, number, state)));
  }

  private SearchState<S> after(SearchState<S> here, int number, S state) {
    if (number == here.response()) {
      return here.explained(state);
    }
    return number < timeline.responses() ? here.ahead(number, state) : here.spend(number, state);
  }

  /**
   * Linearizes all reads that match the current state. They do not affect other operations, so
   * doing it eagerly keeps them from multiplying the search paths.
   */
  private SearchState<S> settled(SearchState<S> configuration) {
    SearchState<S> here = configuration;
    while (here.response() < timeline.responses()) {
      for (int other : timeline.open(here.response())) {
        if (reads(here, other) && !here.ahead().contains(other)) {
          here = here.ahead(other, here.state());
        }
      }
      if (!reads(here, here.response())) {
        return here;
      }
      here = here.explained(here.state());
    }
    return here;
  }

  private boolean reads(SearchState<S> here, int number) {
    Operation<C, A> operation = timeline.operation(number);
    return model.onlyReads(operation.call(), operation.answer().orElseThrow())
        && effect(here.state(), number).isPresent();
  }

  /** Returns the state after the operation, or empty if the model gives another response. */
  private Optional<S> effect(S state, int number) {
    tried++;
    Operation<C, A> operation = timeline.operation(number);
    Model.Step<S, A> step = model.apply(state, operation.call());
    boolean possible =
        operation.answer().isEmpty() || operation.answer().get().equals(step.answer());
    return possible ? Optional.of(step.state()) : Optional.empty();
  }
}
