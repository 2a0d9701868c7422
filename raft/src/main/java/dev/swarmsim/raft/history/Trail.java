package dev.swarmsim.raft.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Immutable list of the operations linearized so far; lists share their prefixes. */
final class Trail {
  static final Trail EMPTY = new Trail(-1, null);

  private final int operation;
  private final Trail before;

  private Trail(int operation, Trail before) {
    this.operation = operation;
    this.before = before;
  }

  /** Returns this list with one operation appended. */
  Trail then(int next) {
    return new Trail(next, this);
  }

  /** Returns the operation numbers in linearization order. */
  List<Integer> numbers() {
    var numbers = new ArrayList<Integer>();
    for (Trail here = this; here != EMPTY; here = here.before) {
      numbers.add(here.operation);
    }
    Collections.reverse(numbers);
    return numbers;
  }
}
