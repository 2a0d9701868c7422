package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.manager.ManagerContext;
import dev.swarmsim.simulator.swarm.world.node.NodeCertificate;
import java.util.Optional;

/** Issues node certificates on the leader, by the leader's wall clock. */
public final class CertificateAuthority {
  private CertificateAuthority() {}

  /** Returns a new certificate; empty unless this daemon is leader and the node is in its swarm. */
  public static Optional<NodeCertificate> issue(ManagerContext daemon, String nodeId) {
    return daemon
        .manager()
        .filter(manager -> manager.leadership().isPresent())
        .map(Manager::store)
        .filter(store -> store.get(ObjectKind.NODE, nodeId).isPresent())
        .flatMap(store -> store.cluster())
        .flatMap(cluster ->
            daemon
                .machine()
                .certificate()
                .map(own -> own.issue(cluster.getSpec(), daemon.process().wallNanos())));
  }
}
