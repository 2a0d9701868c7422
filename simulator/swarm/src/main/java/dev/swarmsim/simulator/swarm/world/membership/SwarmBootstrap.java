package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.Ids;
import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.swarm.world.manager.ControlGateway;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.manager.MemberOpener;
import dev.swarmsim.simulator.swarm.world.node.NodeCertificate;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Implements {@code docker swarm init}, with and without {@code --force-new-cluster}. */
public final class SwarmBootstrap {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int MIN_PORT = 1024;
  private static final int MAX_PORT = 49_151;
  private static final int MAX_SUBNET_SIZE = 29;

  private final MembershipContext daemon;
  private final RaftJoin raftJoin;
  private final SwarmMembership membership;
  private SwarmInit request = SwarmInit.DEFAULT;

  SwarmBootstrap(MembershipContext daemon, RaftJoin raftJoin, SwarmMembership membership) {
    this.membership = membership;
    this.daemon = daemon;
    this.raftJoin = raftJoin;
  }

  /** Returns the availability of the first manager. */
  public NodeSpec.Availability availability() {
    return request.availability();
  }

  /** Returns the initial cluster object. */
  public Cluster initialCluster() {
    var cluster =
        Cluster.newBuilder()
            .addAllDefaultAddressPool(request.addressPools())
            .setSubnetSize(request.subnetSize())
            .setDataPathPort(request.dataPathPort());
    cluster.getSpecBuilder().setAutoLockManagers(request.settings().getAutoLockManagers());
    return cluster.build();
  }

  /** Validates the request as Docker does and creates the swarm; completes with the node id. */
  CompletableFuture<String> init(SwarmInit requested) {
    Optional<SavedNode> saved = daemon.machine().saved();
    Optional<EngineException> error = error(requested);
    if (error.isPresent()) {
      return CompletableFuture.failedFuture(error.get());
    }
    request = requested;
    // Unlike a join, init always advertises an address.
    String advertised = requested.advertiseAddress();
    daemon
        .machine()
        .ip()
        .advertise(advertised.isEmpty() ? daemon.hostname() : advertised, saved.isPresent());
    daemon.listen(requested.listenPort());
    try {
      if (saved.isPresent()) {
        forceNewCluster(saved.get());
      } else {
        createCluster();
      }
    } catch (CorruptLogException | DiskException e) {
      // A node that was in a swarm keeps its state, but its manager has stopped.
      daemon.machine().saved(saved);
      daemon.fail(e.getMessage());
      return CompletableFuture.failedFuture(EngineErrors.noRaftNode(e.getMessage()));
    }
    return membership.isDetached()
        ? CompletableFuture.failedFuture(EngineErrors.locked())
        : awaitLeadership().thenCompose(this::applySettings);
  }

  private Optional<EngineException> error(SwarmInit requested) {
    if (!daemon.machine().ip().canAdvertise(requested.advertiseAddress())) {
      return Optional.of(EngineErrors.badAdvertiseAddress());
    }
    int port = requested.dataPathPort();
    if (port != 0 && (port < MIN_PORT || port > MAX_PORT)) {
      return Optional.of(EngineErrors.badDataPathPort(port));
    }
    int size = requested.subnetSize();
    return size < 0 || size > MAX_SUBNET_SIZE
        ? Optional.of(EngineErrors.badSubnetSize(size))
        : requested.addressPools().stream()
            .flatMap(
                pool -> poolError(pool.strip(), size == 0 ? Defaults.SUBNET_SIZE : size).stream())
            .findFirst();
  }

  /** A pool must hold a subnet (moby, {@code validateDefaultAddrPool}). It may be one of IPv6. */
  private static Optional<EngineException> poolError(String pool, int size) {
    if (Subnet.parse(pool).isEmpty() && !pool.matches("[0-9a-fA-F:.]*:[0-9a-fA-F:.]*/[0-9]{1,3}")) {
      return Optional.of(EngineErrors.badPool(pool));
    }
    return Integer.parseInt(pool.substring(pool.indexOf('/') + 1)) > size
        ? Optional.of(EngineErrors.poolTooSmall(pool, size))
        : Optional.empty();
  }

  private void createCluster() {
    daemon.machine().beginsSwarm();
    var random = daemon.machine().random(daemon.world().streams(), "init");
    MemberId id = daemon.world().groups().newMemberId();
    String group = daemon.world().groups().begin(id);
    String nodeId = Ids.next(random);
    SavedNode node =
        SavedNode.admitted(nodeId, Ids.next(random), NodeSpec.Role.MANAGER, List.of(peer(nodeId)))
            .withMember(id.value(), group);
    daemon.machine().saved(Optional.of(node));
    daemon.world().gossip().underlay().dataPathPort(node.clusterId(), request.dataPathPort());
    daemon.machine().certificate(NodeCertificate.ofNewSwarm(daemon.process().wallNanos()));
    raftJoin.bootstrap(id, group, node);
    daemon.world().changed();
    daemon.startAgent(0);
  }

  private void forceNewCluster(SavedNode saved) {
    Manager old = daemon.manager().orElseThrow();
    membership.stopToForce();
    if (membership.isDetached()) {
      return;
    }
    var self = new Member(old.id(), daemon.machine().address(), saved.nodeId());
    long applied = old.raft().appliedIndex();
    MemberOpener.dropOthers(daemon.machine(), self, applied);
    long kept = Math.max(applied, daemon.machine().commit().index());
    String group = daemon.world().groups().succeed(old.id(), saved.group());
    daemon.world().groups().forked(group, saved.group(), kept);
    SavedNode alone =
        saved
            .withMember(saved.raftId(), group)
            .withManagers(List.of(peer(saved.nodeId())))
            .withRemoved(
                Stream.concat(saved.removed().stream(), old.otherMembers().stream()).toList());
    daemon.machine().saved(Optional.of(alone));
    membership.startWithAnyCertificate(alone);
  }

  /** Completes when this manager is leader and its node object exists. */
  private CompletableFuture<String> awaitLeadership() {
    var done = new CompletableFuture<String>();
    pollLeadership(done, daemon.nowNanos() + ControlGateway.TIMEOUT_NANOS);
    return done;
  }

  private void pollLeadership(CompletableFuture<String> done, long deadlineNanos) {
    boolean there =
        daemon.manager().flatMap(Manager::leadership).isPresent()
            && daemon.manager().get().store().get(ObjectKind.NODE, daemon.nodeId()).isPresent();
    if (there) {
      done.complete(daemon.nodeId());
    } else if (daemon.nowNanos() >= deadlineNanos) {
      done.completeExceptionally(EngineErrors.deadlineExceeded());
    } else {
      daemon.process().after(POLL_NANOS, () -> pollLeadership(done, deadlineNanos));
    }
  }

  /** Applies the settings as a first cluster update, and leaves the swarm if that is rejected. */
  private CompletableFuture<String> applySettings(String nodeId) {
    if (request.settings().equals(ClusterSpec.getDefaultInstance())) {
      return CompletableFuture.completedFuture(nodeId);
    }
    return submit(
            ControlRequest.newBuilder()
                .setGetCluster(ControlRequest.GetCluster.getDefaultInstance()))
        .thenCompose(reply -> submit(merged(reply.getCluster())))
        .thenApply(_ -> nodeId)
        .exceptionallyCompose(failure -> {
          membership.leaveSwarm();
          return CompletableFuture.failedFuture(settingsError(failure));
        });
  }

  private static Throwable settingsError(Throwable failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    return cause instanceof EngineException error ? EngineErrors.settingsRefused(error) : cause;
  }

  private ControlRequest.Builder merged(Cluster cluster) {
    return ControlRequest.newBuilder()
        .setUpdateCluster(
            ControlRequest.UpdateCluster.newBuilder()
                .setVersion(cluster.getMeta().getVersion())
                .setSpec(cluster.getSpec().toBuilder().mergeFrom(request.settings())));
  }

  private CompletableFuture<ControlReply> submit(ControlRequest.Builder control) {
    return daemon.gateway().submit(control.build());
  }

  private Peer peer(String nodeId) {
    return Peer.newBuilder().setNodeId(nodeId).setAddress(daemon.machine().address()).build();
  }
}
