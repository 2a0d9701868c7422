package dev.swarmsim.simulator.world.membership;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.scheduler.UnlockKey;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.Refusals;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.world.manager.ControlGateway;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.node.Machine;
import dev.swarmsim.simulator.world.node.SavedNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A node's belonging to a swarm: what it is between {@link SwarmBootstrap} or {@link JoinClient}
 * and its leaving, over restarts, promotions and locks.
 */
public final class SwarmMembership {
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** How long Docker takes to wind up a node's components (recorded: from 0.8 s). */
  private static final long LEAVE_NANOS = TimeUnit.MILLISECONDS.toNanos(800);

  private final MembershipContext daemon;
  private final RaftJoin seating;
  private final SwarmBootstrap founding;
  private final JoinClient joining;
  private final JoinProxy relayed;
  private boolean locked;

  /** Whether the daemon found itself in a swarm when it started. */
  private boolean resumed;

  /** With what exit code containers were found, for the agent that starts when it is unlocked. */
  private int lostContainers;

  public SwarmMembership(MembershipContext daemon) {
    this.daemon = daemon;
    this.seating = new RaftJoin(daemon);
    this.founding = new SwarmBootstrap(daemon, seating, this::leaveForGood);
    this.joining = new JoinClient(daemon, seating);
    this.relayed = new JoinProxy(daemon);
  }

  /** How the swarm was begun here, if it was. */
  public SwarmBootstrap founding() {
    return founding;
  }

  // ---- Over restarts

  /** The daemon starts: it goes on where its disk says it was, unless it is locked. */
  public void resume(int lost) {
    daemon
        .machine()
        .saved()
        .ifPresent(
            saved -> {
              lostContainers = lost;
              resumed = true;
              locked = saved.manager() && !saved.lock().key().isEmpty();
              if (!locked) {
                goOn(saved);
              }
            });
  }

  private void goOn(SavedNode saved) {
    if (saved.manager()) {
      seating.resume(saved);
    }
    daemon.startAgent(lostContainers);
  }

  /**
   * Whether the node has been one of the swarm since its daemon started: it came into it since, or
   * was in session. Docker calls one that has not «pending».
   */
  public boolean isActive() {
    return !resumed
        || daemon.manager().flatMap(Manager::leaderAddress).isPresent()
        || daemon.agentWasInSession();
  }

  // ---- The lock

  /** Whether the node waits for its unlock key; neither its manager nor its agent runs. */
  public boolean isLocked() {
    return locked;
  }

  /**
   * Lets a locked node go on. Completes when it knows a leader or is in session; where that takes
   * more than 20 s, as when the other managers are still locked, without.
   */
  public CompletableFuture<Void> unlock(String text) {
    Optional<SavedNode> saved = daemon.machine().saved();
    if (saved.isEmpty()) {
      return CompletableFuture.failedFuture(Refusals.notInSwarm());
    }
    if (!locked) {
      return CompletableFuture.failedFuture(Refusals.notLocked());
    }
    Optional<UnlockKey> key = UnlockKey.parse(text);
    if (key.isEmpty()) {
      return CompletableFuture.failedFuture(Refusals.invalidUnlockKey());
    }
    if (!key.get().text().equals(saved.get().lock().key())) {
      return CompletableFuture.failedFuture(Refusals.wrongUnlockKey());
    }
    locked = false;
    goOn(saved.get());
    daemon.world().changed();
    var done = new CompletableFuture<Void>();
    awaitLeader(done, daemon.nowNanos() + ControlGateway.TIMEOUT_NANOS);
    return done;
  }

  private void awaitLeader(CompletableFuture<Void> done, long deadlineNanos) {
    if (daemon.manager().flatMap(Manager::leaderAddress).isPresent()
        || daemon.agentWasInSession()
        || daemon.nowNanos() >= deadlineNanos) {
      done.complete(null);
    } else {
      daemon.process().after(LOOK_NANOS, () -> awaitLeader(done, deadlineNanos));
    }
  }

  // ---- Coming

  public CompletableFuture<String> init(SwarmInit request) {
    return locked && request.forceNewCluster()
        ? CompletableFuture.failedFuture(Refusals.locked())
        : founding.init(request);
  }

  public CompletableFuture<NodeSpec.Role> join(SwarmJoin wanted) {
    return joining.join(wanted);
  }

  // ---- Roles, as the agent learns of them

  /** The swarm wants this node in another role. */
  public void roleChanged(NodeSpec.Role role) {
    SavedNode saved = daemon.machine().saved().orElseThrow();
    if (saved.role() == role) {
      return;
    }
    daemon.machine().saved(Optional.of(saved.withRole(role)));
    if (role == NodeSpec.Role.MANAGER) {
      seating.want();
    } else {
      seating.giveUp();
    }
    daemon.world().changed();
  }

  /** Another manager says that the Raft group has removed this member. */
  public void removed(MemberId member) {
    seating.removed(member);
  }

  /** Whether the node is about to get its seat in the Raft group. */
  public boolean awaitsSeat() {
    return seating.isWanted();
  }

  // ---- Going

  public CompletableFuture<Void> leave(boolean force) {
    Optional<EngineException> refusal =
        LeaveRules.refusal(daemon, locked)
            .filter(why -> !force || daemon.machine().saved().isEmpty());
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(refusal.get());
    }
    leaveForGood();
    return daemon.process().sleep(LEAVE_NANOS);
  }

  /** Forgets the swarm and all that belongs to it. */
  void leaveForGood() {
    boolean wasManager = daemon.isManager();
    locked = false;
    resumed = false;
    seating.giveUp();
    daemon.stopAgent();
    daemon.machine().containers().forgetTasks();
    daemon.machine().saved(Optional.empty());
    daemon.process().after(0, this::hangUp);
    if (wasManager) {
      daemon.world().changed();
    }
  }

  /** The swarm's connections are closed, so that the others notice at once. */
  private void hangUp() {
    for (Machine machine : daemon.world().machines().all()) {
      String other = machine.hostname();
      if (!other.equals(daemon.hostname())) {
        daemon.world().network().reset(daemon.hostname(), other);
      }
    }
  }

  // ---- What other nodes ask of this one, and answer it

  public void askedToJoin(String from, SwarmMessage.JoinRequest request) {
    relayed.join(from, request);
  }

  public void joined(SwarmMessage.JoinReply reply) {
    if (!relayed.answered(reply)) {
      joining.answered(reply);
    }
  }

  public void askedForSeat(String from, SwarmMessage.RaftJoinRequest request) {
    relayed.seat(from, request);
  }

  public void seated(SwarmMessage.RaftJoinReply reply) {
    seating.answered(reply);
  }

  /** A leader speaks to a member that this node may be about to become. */
  public void takeSeatFor(RaftEnvelope envelope) {
    seating.takeFor(envelope);
  }

  /** A peer cannot be reached: a join through it waits in vain, which its timeout tells. */
  public void unreachable(String peer) {
    relayed.unreachable(peer);
  }
}
