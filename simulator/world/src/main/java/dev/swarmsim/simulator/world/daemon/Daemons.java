package dev.swarmsim.simulator.world.daemon;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.node.Environment;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The running daemons, at most one on each machine. */
public final class Daemons {
  private final Map<String, Daemon> running = new TreeMap<>();
  private final MutualTls tls = new MutualTls(running);

  public MutualTls tls() {
    return tls;
  }

  /**
   * Powers a machine on, if it is off, and starts its daemon.
   *
   * @param lostContainers exit code of containers that ended while the daemon was down
   */
  public void start(Environment world, Machine machine, int lostContainers) {
    machine.powered(true);
    var daemon = new Daemon(world, machine, tls);
    running.put(machine.hostname(), daemon);
    machine.process(Optional.of(daemon.process()));
    daemon.start(lostContainers);
  }

  /** Kills the daemon on a machine, if one runs. The caller closes its connections. */
  public void kill(Machine machine) {
    on(machine).ifPresent(Daemon::kill);
    running.remove(machine.hostname());
    machine.process(Optional.empty());
  }

  /** Returns the daemon on a machine, also while it is paused. */
  public Optional<Daemon> on(Machine machine) {
    return Optional.ofNullable(running.get(machine.hostname()));
  }

  /** Returns the leader of the highest term, whether or not it still reaches a quorum. */
  public Optional<String> leader() {
    Optional<String> best = Optional.empty();
    long bestTerm = 0;
    for (Daemon daemon : running.values()) {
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
    return running.values().stream()
        .filter(daemon -> daemon.machine().up() && daemon.isManager())
        .filter(daemon -> !daemon.membership().isLocked() && daemon.membership().error().isEmpty())
        .map(Daemon::hostname)
        .toList();
  }
}
