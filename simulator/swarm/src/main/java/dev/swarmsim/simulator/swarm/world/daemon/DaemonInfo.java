package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Builds the daemon and swarm status for {@code docker info}. */
final class DaemonInfo {
  private DaemonInfo() {}

  static EngineInfo of(Daemon daemon) {
    if (daemon.membership().isDetached()) {
      return unavailable(daemon, "inactive", "", Optional.empty());
    }
    String address = daemon.machine().ip().current();
    if (daemon.membership().isLocked()) {
      return unavailable(daemon, "locked", address, Optional.of(EngineErrors.LOCKED));
    }
    return daemon
        .membership()
        .error()
        .map(error -> unavailable(daemon, "error", address, Optional.of(error)))
        .orElseGet(() -> open(daemon));
  }

  private static EngineInfo open(Daemon daemon) {
    Optional<SavedNode> saved = daemon.machine().saved();
    Optional<Manager> manager = daemon.manager();
    boolean leaderless = daemon.gateway().leaderless();
    Optional<Manager> led = leaderless ? Optional.empty() : manager;
    Optional<String> joining = daemon.membership().joiningAt();
    return new EngineInfo(
        state(daemon),
        saved.map(SavedNode::nodeId).orElse(""),
        saved.isEmpty() && joining.isEmpty() ? "" : daemon.machine().ip().current(),
        manager.isPresent(),
        leaderless ? Optional.of(EngineErrors.noLeader().getMessage()) : Optional.empty(),
        led.flatMap(known -> known.store().cluster())
            .map(cluster -> cluster.toBuilder().clearUnlockKey().build()),
        led.map(known -> known.members().size()).orElse(0),
        led.map(known -> known.store().all(ObjectKind.NODE).size()).orElse(0),
        saved
            .map(known -> managers(daemon.world(), known))
            .orElseGet(() ->
                joining.map(address -> Peer.newBuilder().setAddress(address).build()).stream()
                    .toList()),
        AgentHost.description(daemon.machine()),
        EngineInfo.SERVER_VERSION,
        count(daemon, /* alive= */ true),
        count(daemon, /* alive= */ false));
  }

  private static String state(Daemon daemon) {
    if (daemon.machine().saved().isEmpty()) {
      return daemon.membership().joiningAt().isPresent() ? "pending" : "inactive";
    }
    return daemon.membership().isActive() ? "active" : "pending";
  }

  /** Returns the managers with their advertised addresses, which docker prints in join commands. */
  private static List<Peer> managers(Environment world, SavedNode saved) {
    return saved.managers().stream()
        .map(peer ->
            peer.toBuilder().setAddress(world.machines().asAdvertised(peer.getAddress())).build())
        .sorted(Comparator.comparing(Peer::getAddress))
        .toList();
  }

  private static EngineInfo unavailable(
      Daemon daemon, String state, String address, Optional<String> error) {
    return new EngineInfo(
        state,
        "",
        address,
        false,
        error,
        Optional.empty(),
        0,
        0,
        List.of(),
        AgentHost.description(daemon.machine()),
        EngineInfo.SERVER_VERSION,
        count(daemon, /* alive= */ true),
        count(daemon, /* alive= */ false));
  }

  private static int count(Daemon daemon, boolean alive) {
    return (int)
        daemon
            .machine()
            .containers()
            .unsorted()
            .filter(one -> one.state().alive() == alive)
            .count();
  }
}
