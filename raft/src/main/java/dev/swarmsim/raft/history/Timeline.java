package dev.swarmsim.raft.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Numbers the operations on one key from 0: first the completed ones in response order, then the
 * rest in call order. Response {@code n} belongs to operation {@code n}.
 */
final class Timeline<C, A> {
  private final List<Operation<C, A>> operations;
  private final int responses;

  /** For each response, the operations called before it and completed after it. */
  private final int[][] open;

  /**
   * Operations without a response, grouped by equal calls. An earlier one can replace any later one
   * of its group, so each group is used in order.
   */
  private final List<List<Integer>> kinds;

  /** For each response, the number of groups whose first call precedes it. */
  private final int[] kindsCalled;

  Timeline(List<Operation<C, A>> operations) {
    this.operations = new ArrayList<>(operations);
    this.operations.sort(
        Comparator.<Operation<C, A>>comparingLong(Operation::answeredNanos)
            .thenComparingLong(Operation::calledNanos));
    responses = (int) operations.stream().filter(each -> each.answer().isPresent()).count();
    open = new int[responses][];
    kinds = kinds();
    kindsCalled = new int[responses];
    sweep();
  }

  private List<List<Integer>> kinds() {
    Map<C, List<Integer>> byCall = new LinkedHashMap<>();
    for (int number = responses; number < operations.size(); number++) {
      byCall.computeIfAbsent(operation(number).call(), _ -> new ArrayList<>()).add(number);
    }
    return List.copyOf(byCall.values());
  }

  private void sweep() {
    Integer[] byCall = new Integer[responses];
    Arrays.setAll(byCall, number -> number);
    Arrays.sort(byCall, Comparator.comparingLong(number -> operation(number).calledNanos()));
    SortedSet<Integer> called = new TreeSet<>();
    int next = 0;
    int kind = 0;
    for (int response = 0; response < responses; response++) {
      long nanos = operation(response).answeredNanos();
      while (next < responses && operation(byCall[next]).calledNanos() <= nanos) {
        called.add(byCall[next++]);
      }
      while (kind < kinds.size() && operation(kinds.get(kind).getFirst()).calledNanos() <= nanos) {
        kind++;
      }
      called.remove(response);
      open[response] = called.stream().mapToInt(Integer::intValue).toArray();
      kindsCalled[response] = kind;
    }
  }

  Operation<C, A> operation(int number) {
    return operations.get(number);
  }

  int size() {
    return operations.size();
  }

  /** Returns the number of completed operations. */
  int responses() {
    return responses;
  }

  /** Returns the operations called before this response and completed after it. */
  int[] open(int response) {
    return open[response];
  }

  /** Returns how many completed operations can be linearized just before this response, at most. */
  int candidates(int response) {
    return 1 + open[response].length;
  }

  /**
   * Selects a candidate: first the response's own operation, then those with later responses.
   *
   * @return its number, or -1 if it is already linearized
   */
  int candidate(SearchState<?> here, int which) {
    if (which == 0) {
      return here.response();
    }
    int other = open[here.response()][which - 1];
    return here.ahead().contains(other) ? -1 : other;
  }

  /** Returns the next usable operation without a response from each group. */
  List<Integer> incomplete(SearchState<?> here) {
    long nanos = operation(here.response()).answeredNanos();
    List<Integer> next = new ArrayList<>();
    for (List<Integer> kind : kinds.subList(0, kindsCalled[here.response()])) {
      kind.stream()
          .filter(number -> !here.spent().contains(number))
          .findFirst()
          .filter(number -> operation(number).calledNanos() <= nanos)
          .ifPresent(next::add);
    }
    return next;
  }
}
