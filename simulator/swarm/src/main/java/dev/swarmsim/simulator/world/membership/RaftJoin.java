package dev.swarmsim.simulator.world.membership;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.time.EventQueue;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.manager.MemberOpener;
import dev.swarmsim.simulator.world.manager.OpenedMember;
import dev.swarmsim.simulator.world.node.NodeMessage;
import dev.swarmsim.simulator.world.node.SavedNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Adds a node with a manager certificate to the Raft group, and starts and stops its manager.
 *
 * <p>A membership change takes effect when it is appended (dissertation §4.1), so the quorum that
 * commits it may include the new member. The manager therefore starts early. The node repeats its
 * request until it knows that the change is committed, and switches to another Raft id if a later
 * leader assigns one.
 */
final class RaftJoin {
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * How long a manager that was removed from the Raft group waits for its demotion: 16 s, and
   * another 16 s after renewing its certificate (SwarmKit, {@code roleChangeTimeout}).
   */
  private static final long ROLE_CHANGE_NANOS = TimeUnit.SECONDS.toNanos(32);

  private final MembershipContext daemon;
  private final MemberOpener opener;
  private boolean requested;
  private int tries;

  /** Fires when a removed manager has waited too long for its demotion. */
  private Optional<EventQueue.Scheduled> rejoinTimer = Optional.empty();

  RaftJoin(MembershipContext daemon) {
    this.daemon = daemon;
    this.opener = new MemberOpener(daemon);
  }

  /** Returns whether the node is still waiting for its membership to be committed. */
  boolean isPending() {
    Optional<Manager> manager = daemon.manager();
    return requested
        && (manager.isEmpty() || !manager.get().isCommittedMember())
        && daemon.isManager();
  }

  /** Starts to join, unless the node is already joining or runs a manager. */
  void start() {
    if (requested || daemon.manager().isPresent()) {
      return;
    }
    daemon.machine().ip().register();
    requested = true;
    sendRequest();
  }

  /** Cancels the join and stops the manager, if one runs. */
  void stop() {
    requested = false;
    rejoinTimer.ifPresent(EventQueue.Scheduled::cancel);
    rejoinTimer = Optional.empty();
    daemon.manager().ifPresent(Manager::stop);
    daemon.setManager(Optional.empty());
  }

  /**
   * Stops the manager and abandons its log after its removal from the Raft group. Usually the
   * demotion arrives shortly afterwards. A node that was promoted again before then rejoins with a
   * new Raft id.
   */
  void removed(MemberId member) {
    Optional<SavedNode> saved =
        daemon.machine().saved().filter(known -> known.raftId() == member.value());
    if (saved.isPresent()) {
      daemon.machine().saved(Optional.of(saved.get().withMember(0, "")));
      stop();
      rejoinTimer = Optional.of(daemon.process().after(ROLE_CHANGE_NANOS, this::start));
      daemon.world().changed();
    }
  }

  private void sendRequest() {
    if (!isPending()) {
      return;
    }
    List<Peer> managers = daemon.machine().saved().orElseThrow().managers();
    if (!managers.isEmpty()) {
      String address = managers.get(tries++ % managers.size()).getAddress();
      if (!address.equals(daemon.machine().address())) {
        sendRequest(address);
      }
    }
    daemon.process().after(RETRY_NANOS, this::sendRequest);
  }

  private void sendRequest(String address) {
    daemon.send(
        address,
        new NodeMessage.Swarm(
            SwarmMessage.newBuilder()
                .setRaftJoinRequest(
                    SwarmMessage.RaftJoinRequest.newBuilder()
                        .setNodeId(daemon.nodeId())
                        .setAddress(daemon.machine().address()))
                .build()));
  }

  /**
   * Starts the manager under the Raft id that an incoming message is addressed to.
   *
   * <p>The message can precede the join reply: when a group grows from one member to two, the
   * second must acknowledge its own addition. Only the leader of a later term can change the id of
   * a running manager, because other senders may use an obsolete one.
   */
  void onRaftMessage(RaftEnvelope envelope) {
    if (isPending()
        && daemon
            .manager()
            .map(running -> isOfLaterLeader(envelope.message(), running.raft().term()))
            .orElse(true)) {
      becomeMember(envelope.to());
    }
  }

  private static boolean isOfLaterLeader(Message message, long term) {
    return message.term() > term
        && (message instanceof Message.AppendRequest
            || message instanceof Message.Heartbeat
            || message instanceof Message.SnapshotChunk);
  }

  /** Handles the leader's reply or a follower's redirect. */
  void onReply(SwarmMessage.RaftJoinReply reply) {
    if (!isPending()) {
      return;
    }
    if (!reply.getLeaderAddress().isEmpty()) {
      sendRequest(reply.getLeaderAddress());
    } else if (!reply.hasError()) {
      becomeMember(new MemberId(reply.getRaftId()));
    }
  }

  /**
   * Starts the manager under this id. The log of a previous id stays on disk, since the group may
   * return to it.
   */
  private void becomeMember(MemberId id) {
    if (daemon.manager().map(Manager::id).equals(Optional.of(id))) {
      return;
    }
    daemon.manager().ifPresent(Manager::stop);
    String group = daemon.world().groups().of(id);
    SavedNode saved = daemon.machine().saved().orElseThrow();
    daemon.machine().saved(Optional.of(saved.withMember(id.value(), group)));
    resume(id, group);
  }

  /**
   * Starts the manager from its log. An unreadable log stops the swarm component, because a member
   * that has lost votes or entries is unsafe.
   */
  private void resume(MemberId id, String group) {
    OpenedMember opened;
    try {
      opened = opener.resume(id, group);
    } catch (CorruptLogException | DiskException e) {
      requested = false;
      daemon.fail(e.getMessage());
      return;
    }
    startManager(opened);
  }

  /** Resumes the manager, or its join, when the daemon starts. */
  void resume(SavedNode saved) {
    if (saved.raftId() == 0) {
      start();
    } else {
      resume(new MemberId(saved.raftId()), saved.group());
      requested = true;
      daemon.process().after(RETRY_NANOS, this::sendRequest);
    }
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
  }
}
