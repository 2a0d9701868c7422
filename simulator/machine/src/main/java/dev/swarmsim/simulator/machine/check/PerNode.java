package dev.swarmsim.simulator.machine.check;

import java.util.Arrays;

/**
 * A check's value for each node of a Raft group. All checks of a step ask for the same node, so its
 * name is looked up once for all of them.
 */
public final class PerNode<T> {
  /** Numbers the nodes of a group in the order of their first use. */
  static final class Positions {
    private String[] names = {};
    private String lastName;
    private int last;

    @SuppressWarnings("ReferenceEquality") // A shortcut: a machine has one string for its name.
    private int of(String name) {
      if (name != lastName) {
        last = find(name);
        lastName = name;
      }
      return last;
    }

    @SuppressWarnings("ReferenceEquality") // As above.
    private int find(String name) {
      for (int i = 0; i < names.length; i++) {
        if (names[i] == name) {
          return i;
        }
      }
      int position = Arrays.asList(names).indexOf(name);
      if (position < 0) {
        position = names.length;
        names = Arrays.copyOf(names, position + 1);
      }
      names[position] = name;
      return position;
    }
  }

  private final Positions positions;
  private Object[] values = {};

  PerNode(Positions positions) {
    this.positions = positions;
  }

  /** Returns the value of a node; null if it has none. */
  @SuppressWarnings("unchecked") // Only put() stores values.
  public T get(String node) {
    int position = positions.of(node);
    return position < values.length ? (T) values[position] : null;
  }

  /** Sets the value of a node; null removes it. */
  public void put(String node, T value) {
    int position = positions.of(node);
    if (position >= values.length) {
      values = Arrays.copyOf(values, 2 * position + 1);
    }
    values[position] = value;
  }
}
