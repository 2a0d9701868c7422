package dev.swarmsim.simulator.rehearsal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tasks or pods of one workload that run now, and the lifetimes of all that have run during a
 * watch.
 */
public final class RunningReplicas<T> {
  private final Function<T, String> id;
  private final List<T> initial;
  private final Map<String, Lifetime<T>> running = new LinkedHashMap<>();
  private final List<Lifetime<T>> ended = new ArrayList<>();

  public RunningReplicas(List<T> initial, Function<T, String> id) {
    this.id = id;
    this.initial = initial;
    initial.forEach(replica -> running.put(id.apply(replica), Lifetime.throughout(replica)));
  }

  /** Records the latest version of a replica, and returns whether it has started or stopped. */
  public boolean update(T replica, boolean runs, long nowNanos) {
    String key = id.apply(replica);
    Lifetime<T> known = running.get(key);
    if (runs) {
      running.put(
          key,
          new Lifetime<>(replica, known == null ? nowNanos : known.fromNanos(), Long.MAX_VALUE));
    } else if (known != null) {
      running.remove(key);
      ended.add(new Lifetime<>(known.replica(), known.fromNanos(), nowNanos));
    }
    return runs == (known == null);
  }

  /** Records that some replicas have stopped, and returns whether there were any. */
  public boolean stopIf(Predicate<T> stops, long nowNanos) {
    List<T> stopping = running.values().stream().map(Lifetime::replica).filter(stops).toList();
    stopping.forEach(replica -> update(replica, false, nowNanos));
    return !stopping.isEmpty();
  }

  public int size() {
    return running.size();
  }

  /** Returns those that ran at the start, and have stopped or restarted since. */
  public List<T> stopped() {
    return initial.stream().filter(replica -> !isKept(replica)).toList();
  }

  /** Returns those that run now, and have started or restarted during the watch. */
  public List<T> started() {
    return running.values().stream()
        .map(Lifetime::replica)
        .filter(replica -> !isKept(replica))
        .toList();
  }

  private boolean isKept(T replica) {
    Lifetime<T> life = running.get(id.apply(replica));
    return life != null && life.ranAtStart();
  }

  public List<Lifetime<T>> lifetimes() {
    return Stream.concat(ended.stream(), running.values().stream()).toList();
  }
}
