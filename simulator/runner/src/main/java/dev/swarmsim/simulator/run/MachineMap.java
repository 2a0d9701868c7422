package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.run.WorldChange.MachineState;
import dev.swarmsim.simulator.world.node.MachineStates;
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
 * Unmodifiable view of a world's {@link MachineStates}, which are too many to copy in a large
 * world.
 */
@SuppressWarnings("JdkObsolete") // WorldChange returns a SortedMap.
final class MachineMap extends AbstractMap<String, MachineState>
    implements SortedMap<String, MachineState> {
  private final MachineStates states;

  MachineMap(MachineStates states) {
    this.states = states;
  }

  /** See {@link MachineStates#differences}. */
  Optional<List<String>> differences(MachineMap other) {
    return states.differences(other.states);
  }

  @Override
  public MachineState get(Object name) {
    return name instanceof String text ? states.get(text).map(MachineMap::of).orElse(null) : null;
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
        return states.names().size();
      }

      @Override
      public Iterator<Entry<String, MachineState>> iterator() {
        return IntStream.range(0, size())
            .mapToObj(i -> Map.entry(states.names().get(i), of(states.at(i))))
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
    return states.names().getFirst();
  }

  @Override
  public String lastKey() {
    return states.names().getLast();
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

  private static MachineState of(dev.swarmsim.simulator.world.node.MachineState state) {
    return switch (state) {
      case UP -> MachineState.UP;
      case PAUSED -> MachineState.PAUSED;
      case WITHOUT_ENGINE -> MachineState.WITHOUT_ENGINE;
      case OFF -> MachineState.OFF;
    };
  }
}
