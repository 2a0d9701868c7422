package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.simulator.container.RegistryDirectory;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.host.RunningTasks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The machines of a world, with lookup by name and by address. */
public final class Machines {
  private final RegistryDirectory registries = new RegistryDirectory();
  private final HostFiles nfsExports = new HostFiles();
  private final RunningTasks running = new RunningTasks();
  private final Map<String, Machine> machines = new HashMap<>();

  private final Map<String, Machine> byAddress = new HashMap<>();
  private final List<Machine> inPlanOrder = new ArrayList<>();

  /** The machines whose state may differ from that in {@link #states}. */
  private Set<Machine> touched = new LinkedHashSet<>();

  private Optional<MachineStates> states = Optional.empty();

  public void add(Machine machine) {
    states = Optional.empty();
    byAddress.clear();
    machine.host().onStateChange(() -> touched.add(machine));
    machine.containers().platform().share(registries);
    machine.containers().platform().shareMemory();
    machine.containers().volumes().shareExports(nfsExports);
    machine.containers().tasks().runningCounts().addTo(running);
    inPlanOrder.add(machine);
    machines.put(machine.hostname(), machine);
  }

  /** Returns whether any machine has an NFS volume. */
  public boolean usesNfs() {
    return nfsExports.isWatched();
  }

  /** Returns the numbers of running task containers on all machines. */
  public RunningTasks running() {
    return running;
  }

  /** Returns the current state of all machines. Only those that have changed are read. */
  public MachineStates states() {
    if (states.isEmpty()) {
      states = Optional.of(MachineStates.of(inPlanOrder));
    } else if (!touched.isEmpty()) {
      states = Optional.of(states.get().with(touched));
    }
    touched = new LinkedHashSet<>();
    return states.get();
  }

  /** Returns all machines in the order of the plan. */
  public List<Machine> all() {
    return Collections.unmodifiableList(inPlanOrder);
  }

  /**
   * Returns the machine with this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Machine named(String name) {
    Machine machine = machines.get(name);
    if (machine == null) {
      throw new IllegalArgumentException(
          "no machine is called " + name + "; there are " + new TreeSet<>(machines.keySet()));
    }
    return machine;
  }

  /** Returns the machine with this name, if there is one. */
  public Optional<Machine> find(String name) {
    return Optional.ofNullable(machines.get(name));
  }

  /** Returns the machine with this name or IP address; a manager that advertises it comes first. */
  public Optional<Machine> resolve(String host) {
    return find(host)
        .or(() ->
            inPlanOrder.stream()
                .filter(machine -> machine.ip().has(host))
                .min(
                    Comparator.comparing(
                        machine -> !machine.saved().map(SavedNode::manager).orElse(false))));
  }

  /** Returns the machine at a transport address, {@code hostname:port}. */
  public Machine at(String address) {
    Machine machine = byAddress.get(address);
    if (machine == null) {
      machine = named(address.substring(0, address.lastIndexOf(':')));
      byAddress.put(address, machine);
    }
    return machine;
  }

  /** Converts a manager's transport address to the {@code ip:port} in the Raft membership. */
  public String asAdvertised(String address) {
    return at(address).ip().registered() + address.substring(address.lastIndexOf(':'));
  }
}
