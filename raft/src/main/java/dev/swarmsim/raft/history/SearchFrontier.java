package dev.swarmsim.raft.history;

import java.util.ArrayList;
import java.util.List;

/** The latest response that a search reached, with its states and the path to it. */
final class SearchFrontier<S> {
  private static final int MAX_STATES = 5;

  private final List<S> states = new ArrayList<>();
  private int response;
  private Trail trail = Trail.EMPTY;

  void reached(SearchState<S> configuration) {
    if (configuration.response() < response) {
      return;
    }
    if (configuration.response() > response) {
      response = configuration.response();
      states.clear();
      trail = configuration.trail();
    }
    if (states.size() <= MAX_STATES && !states.contains(configuration.state())) {
      states.add(configuration.state());
    }
  }

  /** Returns the first path that reached the response. */
  Trail trail() {
    return trail;
  }

  int response() {
    return response;
  }

  /** Formats the first few states. */
  String states() {
    String some =
        String.join(", ", states.stream().limit(MAX_STATES).map(String::valueOf).toList());
    return states.size() > MAX_STATES ? some + " ..." : some;
  }
}
