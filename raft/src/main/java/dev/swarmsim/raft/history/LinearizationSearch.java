package dev.swarmsim.raft.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Searches for a linearization of the operations on one key.
 *
 * <p>One step tries one operation in one search state, or compares two search states.
 */
final class LinearizationSearch<S, C, A> {
  /** Cache key: a search state without its {@code spent} set. */
  private record CacheKey<S>(int response, S state, NumberSet ahead) {}

  private final Timeline<C, A> timeline;
  private final SearchMoves<S, C, A> moves;
  private final long budget;
  private final Map<CacheKey<S>, List<NumberSet>> seen = new HashMap<>();
  private final SearchFrontier<S> furthest = new SearchFrontier<>();
  private final Deque<Crossing> path = new ArrayDeque<>();

  /**
   * States in which operations without a response are untried: furthest first, then fewest spent.
   */
  private final PriorityQueue<SearchState<S>> stuck =
      new PriorityQueue<>(
          Comparator.<SearchState<S>>comparingInt(SearchState::response)
              .reversed()
              .thenComparingInt(configuration -> configuration.spent().size()));

  private boolean arrived;
  private long compared;

  LinearizationSearch(Model<S, C, A> model, Timeline<C, A> timeline, long budget) {
    this.timeline = timeline;
    this.moves = new SearchMoves<>(model, timeline);
    this.budget = budget;
  }

  /**
   * Runs a depth-first search. Operations without a response are tried last, because they could
   * mask a wrong choice for a long time.
   */
  Verdict verdict(String key) {
    visit(moves.start());
    while (steps() <= budget) {
      if (arrived) {
        return new Verdict.Linearizable(steps());
      }
      if (!path.isEmpty()) {
        path.peek().next().ifPresentOrElse(this::visit, path::pop);
      } else if (!stuck.isEmpty()) {
        spend(stuck.remove());
      } else {
        return broken(key);
      }
    }
    return new Verdict.GaveUp(key, budget);
  }

  private Verdict broken(String key) {
    String report =
        new ViolationDiagram<>(timeline).of(key, furthest.response(), furthest.states());
    List<Operation<?, ?>> order = new ArrayList<>();
    furthest.trail().numbers().forEach(number -> order.add(timeline.operation(number)));
    return new Verdict.Broken(
        key, report, order, timeline.operation(furthest.response()), furthest.states());
  }

  private void visit(SearchState<S> configuration) {
    arrived |= configuration.response() == timeline.responses();
    if (!arrived && isNew(configuration)) {
      path.push(new Crossing(configuration));
    }
  }

  private void spend(SearchState<S> here) {
    for (int operation : timeline.incomplete(here)) {
      moves.take(here, operation).ifPresent(this::visit);
    }
  }

  private long steps() {
    return moves.tried() + compared;
  }

  /**
   * Records a state unless an earlier one dominates it. A state that has spent a subset of the
   * operations without a response dominates, because the rest can take effect later or never.
   */
  private boolean isNew(SearchState<S> configuration) {
    var place =
        new CacheKey<>(configuration.response(), configuration.state(), configuration.ahead());
    List<NumberSet> spent = seen.computeIfAbsent(place, _ -> new ArrayList<>(1));
    compared += 1 + spent.size();
    if (spent.stream().anyMatch(configuration.spent()::containsAll)) {
      return false;
    }
    spent.removeIf(more -> more.containsAll(configuration.spent()));
    spent.add(configuration.spent());
    furthest.reached(configuration);
    stuck.add(configuration);
    return true;
  }

  /** Enumerates the paths from a search state past its response, shortest first. */
  private final class Crossing {
    private final Deque<SearchState<S>> before = new ArrayDeque<>();
    private int candidate;

    Crossing(SearchState<S> start) {
      before.add(start);
    }

    /** Returns the next state past the response, or empty when exhausted. */
    Optional<SearchState<S>> next() {
      while (!before.isEmpty() && steps() <= budget) {
        SearchState<S> here = before.element();
        if (candidate == timeline.candidates(here.response())) {
          before.remove();
          candidate = 0;
          continue;
        }
        int operation = timeline.candidate(here, candidate++);
        Optional<SearchState<S>> next =
            operation < 0 ? Optional.empty() : moves.take(here, operation);
        if (next.isPresent() && next.get().response() > here.response()) {
          return next;
        }
        next.filter(LinearizationSearch.this::isNew).ifPresent(before::add);
      }
      return Optional.empty();
    }
  }
}
