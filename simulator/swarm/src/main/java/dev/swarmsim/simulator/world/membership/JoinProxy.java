package dev.swarmsim.simulator.world.membership;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.world.manager.Leadership;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.manager.ManagerContext;
import dev.swarmsim.simulator.world.node.NodeMessage;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Receives join requests on a manager. The leader handles them; a follower forwards them and relays
 * the reply (SwarmKit's raft proxy).
 */
final class JoinProxy {
  private record Origin(String from, long request) {}

  private static final long FORWARDED_ID_BASE = 1L << 62;

  private final ManagerContext daemon;
  private final TreeMap<Long, Origin> forwarded = new TreeMap<>();
  private long last;

  JoinProxy(ManagerContext daemon) {
    this.daemon = daemon;
    // Keep these ids distinct from those of the node's own join requests.
    this.last = FORWARDED_ID_BASE + daemon.nowNanos();
  }

  void join(String from, SwarmMessage.JoinRequest request) {
    Optional<Manager> manager = daemon.manager();
    Optional<Leadership> leadership = manager.flatMap(Manager::leadership);
    Optional<String> leader = manager.flatMap(Manager::leaderAddress).filter(this::elsewhere);
    if (leadership.isPresent()) {
      leadership.get().join(request, reply -> issueAndReply(from, reply));
    } else if (leader.isPresent()) {
      long number = ++last;
      forwarded.put(number, new Origin(from, request.getRequest()));
      send(
          leader.get(),
          SwarmMessage.newBuilder().setJoinRequest(request.toBuilder().setRequest(number)).build());
    } else if (manager.isPresent()) {
      send(
          from,
          SwarmMessage.newBuilder()
              .setJoinReply(
                  SwarmMessage.JoinReply.newBuilder()
                      .setRequest(request.getRequest())
                      .setError(
                          ControlError.newBuilder()
                              .setCode(ControlError.Code.UNKNOWN)
                              .setMessage(EngineErrors.NO_LEADER)))
              .build());
    }
    // A worker ignores joins, so the joining node times out with a connection error.
  }

  private void issueAndReply(String to, SwarmMessage reply) {
    if (!reply.getJoinReply().hasError()) {
      String nodeId = reply.getJoinReply().getNodeId();
      daemon
          .world()
          .issuedCertificates()
          .put(nodeId, CertificateAuthority.issue(daemon, nodeId).orElseThrow());
    }
    send(to, reply);
  }

  /** Relays the reply to a forwarded join; returns false if this proxy did not forward it. */
  boolean relayReply(SwarmMessage.JoinReply reply) {
    Origin origin = forwarded.remove(reply.getRequest());
    if (origin == null) {
      return false;
    }
    send(
        origin.from(),
        SwarmMessage.newBuilder()
            .setJoinReply(reply.toBuilder().setRequest(origin.request()))
            .build());
    return true;
  }

  void raftJoin(String from, SwarmMessage.RaftJoinRequest request) {
    Optional<Manager> manager = daemon.manager();
    Optional<Leadership> leadership = manager.flatMap(Manager::leadership);
    Optional<String> leader = manager.flatMap(Manager::leaderAddress).filter(this::elsewhere);
    if (leadership.isPresent()) {
      leadership.get().raftJoin(request, reply -> daemon.send(from, new NodeMessage.Swarm(reply)));
    } else {
      leader.ifPresent(
          address ->
              send(
                  from,
                  SwarmMessage.newBuilder()
                      .setRaftJoinReply(
                          SwarmMessage.RaftJoinReply.newBuilder()
                              .setRequest(request.getRequest())
                              .setLeaderAddress(address))
                      .build()));
    }
  }

  /** Drops the forwarded joins if the peer is the leader; their senders retry or time out. */
  void unreachable(String peer) {
    if (daemon.manager().flatMap(Manager::leaderAddress).equals(Optional.of(peer))) {
      forwarded.clear();
    }
  }

  private boolean elsewhere(String address) {
    return !address.equals(daemon.machine().address());
  }

  private void send(String to, SwarmMessage message) {
    daemon.send(to, new NodeMessage.Swarm(message));
  }
}
