package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The running daemons, at most one on each machine. */
public final class Daemons {
  private final Map<String, Daemon> running = new HashMap<>();

  /**
   * The running daemons that are or were managers, by host name, so that queries skip the workers.
   */
  private final List<Daemon> managers = new ArrayList<>();

  private final SortedSet<String> everManagers = new TreeSet<>(NaturalOrder.INSTANCE);
  private final MutualTls tls = new MutualTls(running, managers);

  public MutualTls tls() {
    return tls;
  }

  /**
   * Starts the daemon of a machine in a new process.
   *
   * @param lostContainers exit code of containers that ended while the daemon was down
   */
  public void start(Environment world, Machine machine, SimProcess process, int lostContainers) {
    var daemon = new Daemon(world, machine, process, this);
    managers.remove(running.put(machine.hostname(), daemon));
    machine.onSaved(() -> noteManager(machine));
    noteManager(machine);

    machine.host().reportChange();
    daemon.start(lostContainers);
  }

  private void noteManager(Machine machine) {
    Daemon daemon = running.get(machine.hostname());
    if (daemon != null && machine.isManager() && !managers.contains(daemon)) {
      everManagers.add(machine.hostname());
      managers.add(daemon);
      managers.sort(Comparator.comparing(Daemon::hostname));
    }
  }

  /** Drops the daemon of a machine, because its process ends. */
  public void kill(Machine machine) {
    on(machine).ifPresent(Daemon::kill);
    managers.remove(running.remove(machine.hostname()));
  }

  /** Returns the daemon on a machine, also while it is paused. */
  public Optional<Daemon> on(Machine machine) {
    return Optional.ofNullable(running.get(machine.hostname()));
  }

  /** Returns the leader of the highest term, whether or not it still reaches a quorum. */
  public Optional<String> leader() {
    Optional<String> best = Optional.empty();
    long bestTerm = 0;
    for (Daemon daemon : managers) {
      Optional<Manager> manager = daemon.manager();
      if (daemon.machine().up()
          && manager.isPresent()
          && manager.get().raft().role() == Effect.Role.LEADER
          && manager.get().raft().term() > bestTerm) {
        bestTerm = manager.get().raft().term();
        best = Optional.of(daemon.hostname());
      }
    }
    return best;
  }

  /** Returns the managers that are not paused, locked or failed, sorted by name. */
  public List<String> liveManagers() {
    var live = new ArrayList<String>(managers.size());
    for (Daemon daemon : managers) {
      if (daemon.machine().up()
          && daemon.isManager()
          && !daemon.membership().isLocked()
          && daemon.membership().error().isEmpty()) {
        live.add(daemon.hostname());
      }
    }
    return live;
  }

  /** Returns the machines on which a manager has run, including those that are off. */
  public SortedSet<String> everManagers() {
    return Collections.unmodifiableSortedSet(everManagers);
  }
}
