package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.UnlockKey;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.JoinTokens;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * First transaction of a new leader. Creates the cluster object, the default networks and the
 * leader's own node object if they do not exist yet (SwarmKit, {@code Manager.becomeLeader}).
 */
record LeaderBootstrap(Incumbent settings, RandomGenerator random)
    implements Consumer<Transaction> {
  @Override
  public void accept(Transaction tx) {
    tx.cluster()
        .ifPresentOrElse(cluster -> setDefaultAddressPool(tx, cluster), () -> createCluster(tx));
    if (tx.get(ObjectKind.NODE, settings.nodeId()).isEmpty()) {
      tx.create(ObjectKind.NODE, node());
    }
  }

  private void createCluster(Transaction tx) {
    tx.create(ObjectKind.CLUSTER, cluster());
    Networks.first(random).forEach(network -> tx.create(ObjectKind.NETWORK, network));
  }

  /**
   * Adds Docker's default address pool to a cluster object that has none. The first leader of a
   * swarm leaves the field empty; the second one fills it in.
   */
  private static void setDefaultAddressPool(Transaction tx, Cluster cluster) {
    if (cluster.getDefaultAddressPoolCount() == 0) {
      tx.update(
          ObjectKind.CLUSTER,
          cluster.toBuilder()
              .addDefaultAddressPool(Defaults.ADDRESS_POOL)
              .setSubnetSize(Defaults.SUBNET_SIZE)
              .build());
    }
  }

  private Cluster cluster() {
    String digest = JoinToken.drawDigest(random);
    var tokens =
        JoinTokens.newBuilder()
            .setWorker(JoinToken.draw(digest, random).toString())
            .setManager(JoinToken.draw(digest, random).toString());
    var cluster =
        settings.beginning().toBuilder().setId(settings.clusterId()).setJoinTokens(tokens);
    cluster.getSpecBuilder().getAnnotationsBuilder().setName("default");
    if (cluster.getSpec().getAutoLockManagers()) {
      cluster.setUnlockKey(UnlockKey.draw(random).text());
    }
    return cluster.build();
  }

  private Node node() {
    return Node.newBuilder()
        .setId(settings.nodeId())
        .setSpec(
            NodeSpec.newBuilder()
                .setDesiredRole(NodeSpec.Role.MANAGER)
                .setAvailability(settings.availability()))
        .setRole(NodeSpec.Role.MANAGER)
        .build();
  }
}
