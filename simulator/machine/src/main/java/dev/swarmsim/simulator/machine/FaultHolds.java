package dev.swarmsim.simulator.machine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Tracks overlapping faults of the same kind on a machine. The newest active fault applies, and the
 * machine recovers when the last one ends.
 */
public final class FaultHolds {
  private record Held(Object kind, String machine) {}

  /** One fault's hold. Compared by identity, because two faults may be equal. */
  private static final class Hold {
    private final Consumer<List<String>> reapply;

    Hold(Consumer<List<String>> reapply) {
      this.reapply = reapply;
    }
  }

  private final Map<Held, List<Hold>> holds = new HashMap<>();

  /**
   * Registers a fault on machines.
   *
   * @param kind faults of the same kind overlap
   * @param reapply reapplies this fault when a newer one ends
   * @param restore restores machines when their last fault ends
   * @return the action that ends the fault
   */
  public Runnable hold(
      Object kind,
      List<String> machines,
      Consumer<List<String>> reapply,
      Consumer<List<String>> restore) {
    Hold hold = new Hold(reapply);
    for (String machine : machines) {
      holds.computeIfAbsent(new Held(kind, machine), _ -> new ArrayList<>()).add(hold);
    }
    return () -> {
      List<String> free =
          machines.stream().filter(machine -> end(new Held(kind, machine), hold)).toList();
      if (!free.isEmpty()) {
        restore.accept(free);
      }
    };
  }

  /** Registers a fault that needs no reapplying, because it has no parameters. */
  public Runnable hold(Object kind, List<String> machines, Consumer<List<String>> restore) {
    return hold(kind, machines, _ -> {}, restore);
  }

  /** Registers a fault that sets a value, such as a factor. */
  public <T> Runnable hold(
      Object kind, List<String> machines, T value, T usual, BiConsumer<List<String>, T> set) {
    return hold(
        kind, machines, names -> set.accept(names, value), names -> set.accept(names, usual));
  }

  /** Returns whether a fault of this kind is active on a machine. */
  public boolean isHeld(Object kind, String machine) {
    return holds.containsKey(new Held(kind, machine));
  }

  /** Drops the holds of one kind, after an explicit recovery such as {@code restart}. */
  public void release(Object kind, List<String> machines) {
    machines.forEach(machine -> holds.remove(new Held(kind, machine)));
  }

  /** Drops all holds on these machines. */
  public void release(List<String> machines) {
    holds.keySet().removeIf(held -> machines.contains(held.machine()));
  }

  /** Returns whether that was the last hold on the machine. */
  private boolean end(Held held, Hold hold) {
    List<Hold> all = holds.getOrDefault(held, new ArrayList<>());
    boolean newest = !all.isEmpty() && all.getLast().equals(hold);
    if (!all.remove(hold)) {
      return false;
    }
    if (all.isEmpty()) {
      holds.remove(held);
      return true;
    }
    if (newest) {
      all.getLast().reapply.accept(List.of(held.machine()));
    }
    return false;
  }
}
