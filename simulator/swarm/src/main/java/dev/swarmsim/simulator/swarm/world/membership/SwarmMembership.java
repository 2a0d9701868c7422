package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.scheduler.UnlockKey;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A node's membership in a swarm: init ({@link SwarmBootstrap}), join ({@link JoinClient}),
 * restart, role change, unlock and leave.
 */
public final class SwarmMembership {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** How long Docker takes to shut down a node's components (recorded: at least 0.8 s). */
  private static final long LEAVE_NANOS = TimeUnit.MILLISECONDS.toNanos(800);

  private static final String CERTIFICATE_ERROR =
      "error while loading TLS certificate in /var/lib/docker/swarm/certificates/swarm-node.crt: ";

  private enum Lock {
    OPEN,
    WAITING,
    /** A forced cluster has failed. The daemon has no node, but the encrypted state is on disk. */
    DETACHED
  }

  private final MembershipContext daemon;
  private final SwarmSupervisor supervisor;
  private final RaftJoin raftJoin;
  private final SwarmBootstrap bootstrap;
  private final JoinClient joinClient;
  private Lock lock = Lock.OPEN;

  /** Whether the node was already in a swarm when the daemon started. */
  private boolean resumed;

  /** The key of the last {@code swarm unlock}, which the daemon keeps for restarts of the node. */
  private String givenKey = "";

  /** Exit code of containers that ended while the daemon was down, kept until the agent starts. */
  private int lostContainers;

  public SwarmMembership(MembershipContext daemon) {
    this.daemon = daemon;
    this.raftJoin = new RaftJoin(daemon);
    this.bootstrap = new SwarmBootstrap(daemon, raftJoin, this);
    this.joinClient = new JoinClient(daemon, this);
    this.supervisor = new SwarmSupervisor(daemon.process(), this::restartComponents);
  }

  /** Returns the bootstrap, which holds the options of {@code docker swarm init} on this node. */
  public SwarmBootstrap bootstrap() {
    return bootstrap;
  }

  // ---- Restart

  /** Resumes the saved membership when the daemon starts, unless the node is locked. */
  public void resume(int lost) {
    daemon
        .machine()
        .saved()
        .ifPresent(saved -> {
          lostContainers = lost;
          resumed = true;
          daemon.machine().host().reportChange();
          startUnlessLocked(saved);
        });
  }

  private void startUnlessLocked(SavedNode saved) {
    if (saved.hasAutolock() && !saved.lock().key().equals(givenKey)) {
      setLock(Lock.WAITING);
      return;
    }
    Optional<String> invalid =
        daemon
            .machine()
            .certificate()
            .flatMap(own -> own.validationError(saved.nodeId(), daemon.process().wallNanos()));
    if (invalid.isPresent()) {
      reportFailure(CERTIFICATE_ERROR + invalid.get(), false);
    } else {
      startWithAnyCertificate(saved);
    }
  }

  /** A forced cluster accepts an expired certificate (SwarmKit, {@code LoadSecurityConfig}). */
  void startWithAnyCertificate(SavedNode saved) {
    if (saved.manager()) {
      raftJoin.resume(saved);
    }
    daemon.startAgent(lostContainers);
    lostContainers = 0;
  }

  /**
   * Returns whether the node has joined, knows a leader or has had a dispatcher session since the
   * daemon started. Otherwise Docker reports it as "pending".
   */
  public boolean isActive() {
    if (raftJoin.delaysStart()) {
      return false;
    }
    return !resumed
        || daemon.manager().flatMap(Manager::leaderAddress).isPresent()
        || daemon.agentWasInSession();
  }

  // ---- Failure

  /** Returns the error that keeps the manager and the agent from running. */
  public Optional<String> error() {
    return supervisor.error().or(joinClient::error);
  }

  /** Stops the manager and the agent after a fatal error; see {@link SwarmSupervisor}. */
  public void fail(String reason) {
    if (daemon.machine().saved().isEmpty() || error().isPresent()) {
      return;
    }
    boolean ready = isActive();
    raftJoin.stop();
    daemon.stopAgent();
    daemon.process().after(0, this::resetConnections);
    reportFailure(reason, ready);
  }

  private void reportFailure(String reason, boolean ready) {
    supervisor.failed(reason, ready);
    daemon.world().swarmFailed(daemon.machine(), reason);
  }

  /** Restarts a failed manager and agent without waiting for the backoff. */
  public void retry() {
    daemon.process().run(supervisor::restart);
  }

  private void restartComponents() {
    resumed = true;
    daemon.world().swarmRestarts(daemon.machine());
    startUnlessLocked(daemon.machine().saved().orElseThrow());
    daemon.world().changed();
  }

  // ---- Autolock

  /** Returns whether the node lacks its unlock key; neither its manager nor its agent runs. */
  public boolean isLocked() {
    return lock != Lock.OPEN;
  }

  /** Returns whether a locked node claims to be in no swarm, until its daemon restarts. */
  public boolean isDetached() {
    return lock == Lock.DETACHED;
  }

  private void setLock(Lock now) {
    lock = now;
    daemon.machine().host().reportChange();
    daemon.world().changed();
  }

  /** Unlocks the node. Completes when it is active, so not before there is a quorum. */
  public CompletableFuture<Void> unlock(String text) {
    Optional<SavedNode> saved = daemon.machine().saved();
    if (saved.isEmpty() || isDetached()) {
      return CompletableFuture.failedFuture(EngineErrors.notInSwarm());
    }
    if (!isLocked()) {
      return CompletableFuture.failedFuture(EngineErrors.notLocked());
    }
    Optional<UnlockKey> key = UnlockKey.parse(text);
    if (key.isEmpty()) {
      return CompletableFuture.failedFuture(EngineErrors.invalidUnlockKey());
    }
    if (!key.get().text().equals(saved.get().lock().key())) {
      return CompletableFuture.failedFuture(EngineErrors.wrongUnlockKey());
    }
    givenKey = key.get().text();
    setLock(Lock.OPEN);
    startUnlessLocked(saved.get());
    var done = new CompletableFuture<Void>();
    awaitActive(done);
    return done;
  }

  private void awaitActive(CompletableFuture<Void> done) {
    if (error().isPresent()) {
      done.completeExceptionally(
          new EngineException(500, "swarm component could not be started: " + error().get()));
    } else if (isActive()) {
      done.complete(null);
    } else {
      daemon.process().after(POLL_NANOS, () -> awaitActive(done));
    }
  }

  // ---- Init and join

  /** Returns the address that an unfinished join connects to. */
  public Optional<String> joiningAt() {
    return joinClient.remote();
  }

  public CompletableFuture<String> init(SwarmInit request) {
    if (isDetached()) {
      return failEncrypted(!request.forceNewCluster());
    }
    boolean inSwarm = joiningAt().isPresent() || daemon.machine().saved().isPresent();
    if (inSwarm && !request.forceNewCluster()) {
      return CompletableFuture.failedFuture(EngineErrors.alreadyInSwarm());
    }
    return inSwarm && daemon.manager().isEmpty()
        ? CompletableFuture.failedFuture(EngineErrors.worker())
        : bootstrap.init(request);
  }

  public CompletableFuture<NodeSpec.Role> join(SwarmJoin request, String advertiseAddress) {
    return isDetached() ? failEncrypted(true) : joinClient.join(request, advertiseAddress);
  }

  /** Starts the node after a manager has admitted it. */
  void entered(JoinTarget through) {
    raftJoin.firstTarget(Optional.of(through));
    startWithAnyCertificate(daemon.machine().saved().orElseThrow());
    if (daemon.isManager()) {
      daemon.world().changed();
    }
  }

  /** Fails to start on encrypted state. Docker erases what a failed init or join leaves behind. */
  private <T> CompletableFuture<T> failEncrypted(boolean erases) {
    if (erases) {
      leaveSwarm();
    }
    return CompletableFuture.failedFuture(EngineErrors.locked());
  }

  /**
   * Stops the node and its containers for a forced cluster. Docker then starts it without the
   * unlock key, so a manager with autolock stays stopped (moby issue 36852).
   */
  void stopToForce() {
    raftJoin.firstTarget(Optional.empty());
    raftJoin.stop();
    daemon.stopAgent();
    var _ = daemon.machine().containers().tasks().end(ContainerRuntime.KILLED);
    lostContainers = ContainerRuntime.KILLED;
    if (daemon.machine().saved().orElseThrow().hasAutolock()) {
      daemon.process().after(0, this::resetConnections);
      setLock(Lock.DETACHED);
    }
  }

  // ---- Role changes

  /** Handles a promotion or demotion reported by the agent. */
  public void roleChanged(NodeSpec.Role role) {
    SavedNode saved = daemon.machine().saved().orElseThrow();
    if (saved.role() == role) {
      return;
    }
    daemon.machine().saved(Optional.of(saved.withRole(role)));
    if (role == NodeSpec.Role.MANAGER) {
      raftJoin.start();
    } else {
      raftJoin.stop();
    }
    daemon.world().changed();
  }

  /** Handles another manager's notice that this member was removed from the Raft group. */
  public void removed(MemberId member) {
    raftJoin.removed(member);
  }

  /** Returns whether the node is still joining the Raft group. */
  public boolean isJoiningRaft() {
    return raftJoin.isPending();
  }

  // ---- Leave

  public CompletableFuture<Void> leave(boolean force) {
    if (joiningAt().isPresent()) {
      joinClient.cancel();
      return CompletableFuture.completedFuture(null);
    }
    if (daemon.machine().saved().isEmpty() || isDetached()) {
      return CompletableFuture.failedFuture(EngineErrors.notPartOfSwarm());
    }
    if (!force && isLocked()) {
      return CompletableFuture.failedFuture(EngineErrors.lockedLeaves());
    }
    if (!force && daemon.manager().isPresent()) {
      return LeaveRules.refuse(daemon);
    }
    leaveSwarm();
    return daemon.process().sleep(LEAVE_NANOS);
  }

  /** Stops the manager and the agent, and discards the node's swarm state and tasks. */
  void leaveSwarm() {
    boolean wasManager = daemon.isManager();
    lock = Lock.OPEN;
    resumed = false;
    supervisor.reset();
    raftJoin.firstTarget(Optional.empty());
    raftJoin.stop();
    daemon.stopAgent();
    daemon.machine().containers().forgetTasks();
    daemon.machine().saved(Optional.empty());
    daemon.process().after(0, this::resetConnections);
    if (wasManager) {
      daemon.world().changed();
    }
  }

  /** Resets all swarm connections, so that the other nodes notice immediately. */
  private void resetConnections() {
    for (Machine machine : daemon.world().machines().all()) {
      String other = machine.hostname();
      if (!other.equals(daemon.hostname())) {
        daemon.world().network().reset(daemon.hostname(), other);
      }
    }
  }
}
