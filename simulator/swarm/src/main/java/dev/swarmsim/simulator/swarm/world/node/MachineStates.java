package dev.swarmsim.simulator.swarm.world.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The state of every machine at one time. Immutable. It takes a byte for each machine, because a
 * large world that shuts down makes one for each of them.
 */
public final class MachineStates {
  private static final MachineState[] STATES = MachineState.values();

  private final List<String> names;
  private final byte[] states;

  private MachineStates(List<String> names, byte[] states) {
    this.names = names;
    this.states = states;
  }

  /** Reads all machines of a world. */
  static MachineStates of(List<Machine> machines) {
    List<String> names = machines.stream().map(Machine::hostname).sorted().toList();
    return new MachineStates(names, new byte[names.size()]).with(machines);
  }

  /** Returns a copy with the current state of some machines. */
  @SuppressWarnings("EnumOrdinal") // The bytes are never stored.
  MachineStates with(Collection<Machine> changed) {
    byte[] copy = states.clone();
    for (Machine machine : changed) {
      copy[Collections.binarySearch(names, machine.hostname())] = (byte) machine.state().ordinal();
    }
    return new MachineStates(names, copy);
  }

  /** Returns the names of all machines, sorted. */
  public List<String> names() {
    return names;
  }

  /** Returns the state of the machine at a position in {@link #names}. */
  public MachineState at(int position) {
    return STATES[states[position]];
  }

  /** Returns the state of a machine; empty if there is none of that name. */
  public Optional<MachineState> get(String name) {
    int position = Collections.binarySearch(names, name);
    return position < 0 ? Optional.empty() : Optional.of(at(position));
  }

  /**
   * Returns the sorted names of the machines whose state differs; empty if the other states are of
   * another world.
   */
  @SuppressWarnings("ReferenceEquality") // All states of one world share the list.
  public Optional<List<String>> differences(MachineStates other) {
    if (names != other.names) {
      return Optional.empty();
    }
    var different = new ArrayList<String>();
    int end = states.length;
    for (int from = 0; from < end; from++) {
      int equal = Arrays.mismatch(states, from, end, other.states, from, end);
      if (equal < 0) {
        break;
      }
      from += equal;
      different.add(names.get(from));
    }
    return Optional.of(different);
  }
}
