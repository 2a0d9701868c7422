package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Unmodifiable view of the states of all machines, which are too many to copy in a large cluster.
 */
@SuppressWarnings("JdkObsolete") // WorldChange returns a SortedMap.
public abstract class MachineMap extends AbstractMap<String, MachineState>
    implements SortedMap<String, MachineState> {
  /** Returns the sorted names of the machines. */
  protected abstract List<String> names();

  /** Returns the state of the machine at a position of {@link #names}. */
  protected abstract MachineState at(int position);

  /**
   * Returns the machines whose state differs in another view; empty if that is not known quickly.
   */
  protected abstract Optional<List<String>> differences(MachineMap other);

  @Override
  public MachineState get(Object name) {
    int position = name instanceof String text ? Collections.binarySearch(names(), text) : -1;
    return position < 0 ? null : at(position);
  }

  @Override
  public boolean containsKey(Object name) {
    return get(name) != null;
  }

  @Override
  public Set<Entry<String, MachineState>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return names().size();
      }

      @Override
      public Iterator<Entry<String, MachineState>> iterator() {
        return IntStream.range(0, size())
            .mapToObj(i -> Map.entry(names().get(i), at(i)))
            .iterator();
      }
    };
  }

  @Override
  public Comparator<? super String> comparator() {
    return null;
  }

  @Override
  public String firstKey() {
    return names().getFirst();
  }

  @Override
  public String lastKey() {
    return names().getLast();
  }

  @Override
  public SortedMap<String, MachineState> subMap(String from, String to) {
    return copy().subMap(from, to);
  }

  @Override
  public SortedMap<String, MachineState> headMap(String to) {
    return copy().headMap(to);
  }

  @Override
  public SortedMap<String, MachineState> tailMap(String from) {
    return copy().tailMap(from);
  }

  private SortedMap<String, MachineState> copy() {
    return Collections.unmodifiableSortedMap(new TreeMap<>(this));
  }
}
