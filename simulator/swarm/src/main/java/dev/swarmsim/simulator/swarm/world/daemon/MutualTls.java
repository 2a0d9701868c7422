package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.membership.CertificateAuthority;
import dev.swarmsim.simulator.swarm.world.node.NodeCertificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Verifies certificates between daemons. Both sides of a new connection verify the peer's
 * certificate by their own wall clock; open connections are not verified again.
 */
public final class MutualTls {
  private final Map<String, Daemon> running;
  private final List<Daemon> managers;

  /** By the names of client and server. */
  private final Map<String, Long> rejectionNanos = new TreeMap<>();

  MutualTls(Map<String, Daemon> running, List<Daemon> managers) {
    this.managers = managers;
    this.running = running;
  }

  /** Performs the handshake of a new connection and returns whether it succeeds. */
  public boolean handshake(String from, String to) {
    Daemon client = running.get(from);
    Daemon server = running.get(to);
    if (client == null || server == null) {
      return true;
    }
    if (client.membership().error().isPresent() || server.membership().error().isPresent()) {
      return false;
    }
    boolean trusted = trust(from, to);
    if (!trusted && client.isManager() && server.isManager()) {
      rejectionNanos.put(from + " " + to, client.world().nowNanos());
    }
    return trusted;
  }

  /** Returns when a manager last rejected another's certificate, in virtual time; -1 if never. */
  public long lastRejectionNanos() {
    return rejectionNanos.values().stream().max(Long::compare).orElse(-1L);
  }

  /** Like {@link #lastRejectionNanos()}, for the connections from one manager to another. */
  public long lastRejectionNanos(String from, String to) {
    return rejectionNanos.getOrDefault(from + " " + to, -1L);
  }

  /** Returns false if the daemon on one machine would reject the certificate of the other. */
  public boolean trust(String one, String other) {
    Daemon first = running.get(one);
    Daemon second = running.get(other);
    return first == null || second == null || (accepts(first, second) && accepts(second, first));
  }

  private static boolean accepts(Daemon verifier, Daemon peer) {
    return peer.machine()
        .certificate()
        .map(presented -> presented.isValidAt(verifier.process().wallNanos()))
        .orElse(true);
  }

  /** Requests a certificate from a leader that the node can reach. No messages are sent. */
  Optional<NodeCertificate> requestCertificate(Daemon node) {
    return managers.stream()
        .filter(issuer -> issuer.manager().isPresent() && canCall(node, issuer))
        .flatMap(issuer -> CertificateAuthority.issue(issuer, node.nodeId()).stream())
        .findFirst();
  }

  /** A manager uses its open connection to the leader; a worker needs a new handshake. */
  private boolean canCall(Daemon node, Daemon issuer) {
    if (!issuer.machine().up()
        || !node.world().gossip().attempt(node.machine(), issuer.machine())) {
      return false;
    }
    return node.manager().isPresent()
        ? node.manager()
            .flatMap(Manager::leaderAddress)
            .equals(Optional.of(issuer.machine().address()))
        : !issuer.machine().hasMoved() && trust(node.hostname(), issuer.hostname());
  }
}
