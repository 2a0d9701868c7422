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
 * A node's way to a seat in the Raft group: one with a manager's certificate asks the leader, again
 * and again, to be made a member. Its manager may start before that is committed, for the quorum
 * may need it; so the node goes on asking until it knows that it is, and moves if a later leader
 * gives it another seat.
 */
final class RaftJoin {
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * How long a manager that was removed from the Raft group waits to hear that it is a worker: 16
   * s, and as long again after it has renewed its certificate (SwarmKit, {@code
   * roleChangeTimeout}).
   */
  private static final long ROLE_CHANGE_NANOS = TimeUnit.SECONDS.toNanos(32);

  private final MembershipContext daemon;
  private final MemberOpener seats;
  private boolean wanted;
  private int tries;

  /** When a removed manager stops waiting to hear that it is a worker. */
  private Optional<EventQueue.Scheduled> secondWish = Optional.empty();

  RaftJoin(MembershipContext daemon) {
    this.daemon = daemon;
    this.seats = new MemberOpener(daemon);
  }

  /** Whether the node still waits for its seat. */
  boolean isWanted() {
    return wanted && daemon.isManager() && !daemon.manager().map(Manager::isSeated).orElse(false);
  }

  /** The node is to be a manager. */
  void want() {
    if (wanted || daemon.manager().isPresent()) {
      return;
    }
    wanted = true;
    ask();
  }

  /** The node is to be no manager, or in no swarm: its manager ends, if it has one. */
  void giveUp() {
    wanted = false;
    secondWish.ifPresent(EventQueue.Scheduled::cancel);
    secondWish = Optional.empty();
    daemon.manager().ifPresent(Manager::stop);
    daemon.setManager(Optional.empty());
  }

  /**
   * The Raft group has removed this member: its manager ends, and its log is of no use any more.
   * Most often the node is a worker now and learns it a moment later. One that was promoted again
   * before it could learn that asks for a new seat.
   */
  void removed(MemberId member) {
    Optional<SavedNode> saved =
        daemon.machine().saved().filter(known -> known.raftId() == member.value());
    if (saved.isPresent()) {
      daemon.machine().saved(Optional.of(saved.get().withMember(0, "")));
      giveUp();
      secondWish = Optional.of(daemon.process().after(ROLE_CHANGE_NANOS, this::want));
      daemon.world().changed();
    }
  }

  private void ask() {
    if (!isWanted()) {
      return;
    }
    List<Peer> managers = daemon.machine().saved().orElseThrow().managers();
    if (!managers.isEmpty()) {
      String address = managers.get(tries++ % managers.size()).getAddress();
      if (!address.equals(daemon.machine().address())) {
        ask(address);
      }
    }
    daemon.process().after(RETRY_NANOS, this::ask);
  }

  private void ask(String address) {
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
   * Another manager speaks to a member that this node is to become. It may do so before the
   * leader's answer comes: where one of two must agree to the second, the second must already
   * listen. Only a later leader moves a node that sits already; others may think of a seat that it
   * had long ago.
   */
  void takeFor(RaftEnvelope envelope) {
    if (isWanted()
        && daemon
            .manager()
            .map(sitting -> isOfLaterLeader(envelope.message(), sitting.raft().term()))
            .orElse(true)) {
      sit(envelope.to());
    }
  }

  private static boolean isOfLaterLeader(Message message, long term) {
    return message.term() > term
        && (message instanceof Message.AppendRequest
            || message instanceof Message.Heartbeat
            || message instanceof Message.SnapshotChunk);
  }

  /** The leader, or one who knows it, answered. */
  void answered(SwarmMessage.RaftJoinReply reply) {
    if (!isWanted()) {
      return;
    }
    if (!reply.getLeaderAddress().isEmpty()) {
      ask(reply.getLeaderAddress());
    } else if (!reply.hasError()) {
      sit(new MemberId(reply.getRaftId()));
    }
  }

  /** Another seat's log stays on the disk: the group may yet come back to it. */
  private void sit(MemberId id) {
    if (daemon.manager().map(Manager::id).equals(Optional.of(id))) {
      return;
    }
    daemon.manager().ifPresent(Manager::stop);
    String group = daemon.world().groups().of(id);
    SavedNode saved = daemon.machine().saved().orElseThrow();
    daemon.machine().saved(Optional.of(saved.withMember(id.value(), group)));
    resume(id, group);
  }

  /** A log that cannot be read ends the Engine: a manager that guesses would be worse than none. */
  private void resume(MemberId id, String group) {
    OpenedMember seat;
    try {
      seat = seats.resume(id, group);
    } catch (CorruptLogException | DiskException e) {
      wanted = false;
      daemon.fail(e.getMessage());
      return;
    }
    manage(seat);
  }

  /** The daemon starts on a manager's machine. */
  void resume(SavedNode saved) {
    if (saved.raftId() == 0) {
      want();
    } else {
      resume(new MemberId(saved.raftId()), saved.group());
      wanted = true;
      daemon.process().after(RETRY_NANOS, this::ask);
    }
  }

  /** The first seat of a new group. */
  void found(MemberId id, String group, SavedNode self) {
    manage(seats.found(id, group, member(id, self)));
  }

  /**
   * The only seat of a group that drops all others.
   *
   * @param applied what the manager that sat here until now had applied
   */
  void alone(MemberId id, String group, SavedNode self, long applied) {
    manage(seats.forceAlone(id, group, member(id, self), applied));
  }

  private Member member(MemberId id, SavedNode self) {
    return new Member(id, daemon.machine().address(), self.nodeId());
  }

  private void manage(OpenedMember seat) {
    var manager = new Manager(daemon, seat);
    daemon.setManager(Optional.of(manager));
    manager.start();
  }
}
