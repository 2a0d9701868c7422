package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.manager.MemberOpener;
import dev.swarmsim.simulator.swarm.world.manager.OpenedMember;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Adds a node with a manager certificate to the Raft group, and starts and stops its manager.
 *
 * <p>A join is one call, and only its reply gives a Raft id (SwarmKit, {@code Node.joinCluster}). A
 * failure stops the whole node, which {@link SwarmSupervisor} may restart.
 */
final class RaftJoin {
  /** SwarmKit's {@code reqTimeout}: 5 s and two election timeouts. */
  static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(25);

  /**
   * How long a manager that was removed from the Raft group waits for its demotion: 16 s, and
   * another 16 s after renewing its certificate (SwarmKit, {@code roleChangeTimeout}).
   */
  private static final long ROLE_CHANGE_NANOS = TimeUnit.SECONDS.toNanos(32);

  private final MembershipContext daemon;
  private final MemberOpener opener;
  private Optional<CompletableFuture<SwarmMessage>> call = Optional.empty();
  private boolean joinsAtStart;

  /** The address of {@code swarm join}. It is called until that fails, or the daemon restarts. */
  private Optional<JoinTarget> firstTarget = Optional.empty();

  /** Fires when a removed manager has waited too long for its demotion. */
  private Optional<EventQueue.Scheduled> rejoinTimer = Optional.empty();

  RaftJoin(MembershipContext daemon) {
    this.daemon = daemon;
    this.opener = new MemberOpener(daemon);
  }

  /** Returns whether the node waits for its Raft id. */
  boolean isPending() {
    return call.isPresent();
  }

  /** Returns whether it has waited for that since its start, and so was never ready. */
  boolean delaysStart() {
    return isPending() && joinsAtStart;
  }

  void firstTarget(Optional<JoinTarget> target) {
    firstTarget = target;
  }

  /** Calls a manager, unless the node is already joining or runs one. */
  void start() {
    if (isPending() || daemon.manager().isPresent()) {
      return;
    }
    joinsAtStart = false;
    if (!daemon.machine().ip().advertisesLostAddress()) {
      daemon.machine().ip().register();
    }
    // A manager's certificate comes with the unlock key, which encrypts its key file.
    daemon
        .world()
        .groups()
        .latestStore()
        .flatMap(store -> store.get(ObjectKind.CLUSTER, saved().clusterId()))
        .ifPresent(cluster -> daemon.machine().updateSaved(node -> node.withLockOf(cluster)));
    var request = SwarmMessage.newBuilder();
    request
        .getRaftJoinRequestBuilder()
        .setNodeId(daemon.nodeId())
        .setAddress(daemon.machine().address());
    call =
        Optional.of(
            daemon.call(firstTarget.orElseGet(this::anyManager), request.build(), TIMEOUT_NANOS));
    var own = call;
    var _ =
        call.get()
            .whenComplete((reply, failure) ->
                daemon
                    .process()
                    .after(
                        0,
                        () -> {
                          if (call.equals(own)) {
                            onEnd(reply, failure);
                          }
                        }));
  }

  private JoinTarget anyManager() {
    List<String> others =
        saved().managers().stream()
            .map(Peer::getAddress)
            .filter(address -> !address.equals(daemon.machine().address()))
            .toList();
    var streams = daemon.world().streams();
    var random = streams.stream("raft join", daemon.hostname(), streams.nameOf(daemon.nowNanos()));
    return JoinTarget.of(
        others.isEmpty() ? daemon.machine().address() : others.get(random.nextInt(others.size())),
        true);
  }

  private void onEnd(SwarmMessage message, Throwable failure) {
    if (failure != null) {
      fail(failure.getMessage());
      return;
    }
    SwarmMessage.RaftJoinReply reply = message.getRaftJoinReply();
    if (!reply.hasError()) {
      call = Optional.empty();
      var id = new MemberId(reply.getRaftId());
      // SwarmKit keeps the removed ids in the Raft log, which a new member does not have.
      SavedNode member =
          saved().withMember(id.value(), daemon.world().groups().of(id)).withRemoved(List.of());
      daemon.machine().saved(Optional.of(member));
      resume(saved());
    } else if (reply.getError().getCode() == ControlError.Code.PERMISSION_DENIED) {
      // It has been demoted since. SwarmKit adds it and removes it again, with the same result.
      awaitDemotion();
    } else {
      fail(EngineErrors.control(reply.getError()).getMessage());
    }
  }

  private void fail(String why) {
    firstTarget = Optional.empty();
    daemon.fail("manager stopped: " + EngineErrors.noRaftNode(why).getMessage());
  }

  /** Cancels the join and stops the manager, if one runs. */
  void stop() {
    call.ifPresent(pending -> pending.cancel(false));
    call = Optional.empty();
    rejoinTimer.ifPresent(EventQueue.Scheduled::cancel);
    rejoinTimer = Optional.empty();
    daemon.manager().ifPresent(Manager::stop);
    daemon.setManager(Optional.empty());
  }

  /** Stops the manager and abandons its log after its removal from the Raft group. */
  void removed(MemberId member) {
    if (daemon.machine().saved().filter(known -> known.raftId() == member.value()).isPresent()) {
      daemon.machine().saved(Optional.of(saved().withMember(0, "")));
      awaitDemotion();
    }
  }

  /** A node that is still a manager after this wait joins with a new Raft id. */
  private void awaitDemotion() {
    stop();
    rejoinTimer = Optional.of(daemon.process().after(ROLE_CHANGE_NANOS, this::start));
    daemon.world().changed();
  }

  /**
   * Starts the manager from its log, or its join if it has none. An unreadable log stops the node,
   * because a member that has lost votes or entries is unsafe.
   */
  void resume(SavedNode saved) {
    if (saved.raftId() == 0) {
      start();
      joinsAtStart = true;
      return;
    }
    OpenedMember opened;
    try {
      opened = opener.resume(new MemberId(saved.raftId()), saved.group());
    } catch (CorruptLogException | DiskException e) {
      daemon.fail(e.getMessage());
      return;
    }
    startManager(opened);
  }

  /** Starts the manager as the first member of a new group. */
  void bootstrap(MemberId id, String group, SavedNode self) {
    var first = new Member(id, daemon.machine().address(), self.nodeId());
    startManager(opener.bootstrap(id, group, first));
  }

  private void startManager(OpenedMember opened) {
    var manager = new Manager(daemon, opened);
    daemon.setManager(Optional.of(manager));
    manager.start();
    if (daemon.world().groups().areSeveral()) {
      // The checks may still count this node among the members of another group.
      daemon.world().changed();
    }
  }

  private SavedNode saved() {
    return daemon.machine().saved().orElseThrow();
  }
}
