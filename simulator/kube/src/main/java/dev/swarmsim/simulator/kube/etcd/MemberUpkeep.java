package dev.swarmsim.simulator.kube.etcd;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.Optional;

/**
 * What one member repeats after a change of members: it publishes its name, dials its peers while
 * it does not vote, and as the leader brings Raft's membership in line with etcd's table.
 *
 * <p>In etcd a change takes effect when it is applied, so the old members commit it. In our Raft it
 * takes effect when it is appended. To get etcd's behaviour, the change of the table is committed
 * as a command, and the leader then makes the same change in Raft. So one member can add a second
 * that never starts, and two cannot remove a dead one.
 */
final class MemberUpkeep {
  /** How long a member keeps running after it has applied its own removal. */
  private static final long FAREWELL_NANOS = Times.SECOND;

  private final EtcdMember member;
  private final SimProcess process;
  private final PeerChannel peers;
  private final EtcdUrls urls;

  /** The member with the name and the client URL that it should publish. */
  private final EtcdPeer self;

  private boolean tending;

  MemberUpkeep(
      EtcdMember member, SimProcess process, PeerChannel peers, EtcdUrls urls, EtcdPeer self) {
    this.member = member;
    this.process = process;
    this.peers = peers;
    this.urls = urls;
    this.self = self;
  }

  boolean isPublished() {
    return member
        .table()
        .member(self.id())
        .filter(known -> known.equals(known.published(self.name(), self.clientUrl())))
        .isPresent();
  }

  void tableChanged() {
    if (member.table().removed().contains(self.id())) {
      process.after(FAREWELL_NANOS, () -> member.exit(EtcdMember.REMOVED));
    }
    process.after(0, () -> dueChange().ifPresent(this::reconfigure));
    tendIfNeeded();
    process.changes().report(WorldPart.MACHINES);
  }

  /** Starts to repeat what a change of members needs, until nothing of that is left. */
  void tendIfNeeded() {
    if (!tending && hasWork()) {
      tending = true;
      process.after(0, this::tend);
    }
  }

  /** Returns the line of the log for a change that has just been applied. */
  String describe(MemberChange change) {
    EtcdPeer peer = change.peer();
    String name = urls.raftMember(peer).name();
    String done =
        switch (change.kind()) {
          case ADD -> "adds " + name + (peer.learner() ? " as a learner" : "");
          case REMOVE -> "removes " + name;
          case PROMOTE -> "promotes " + name;
          case UPDATE, PUBLISH -> "updates " + name;
        };
    int voters = member.table().voters().size();
    return "etcd %s, and needs %d of %s"
        .formatted(
            done,
            member.raft().config().quorumRule().quorum(voters),
            Quantities.count(voters, "voter"));
  }

  private void reconfigure(MembershipChange change) {
    member.input(new Input.Change(member.nextId(), change));
  }

  private boolean hasWork() {
    return !member.hasFailed() && (dueChange().isPresent() || !isPublished() || !votes());
  }

  private boolean votes() {
    return member.raft().configuration().votes(member.raft().id());
  }

  private void tend() {
    tending = hasWork();
    if (!tending) {
      return;
    }
    boolean votes = votes();
    RaftNode raft = member.raft();
    dueChange().ifPresent(this::reconfigure);
    if (!isPublished()
        && raft.leader().isPresent()
        && member.table().member(self.id()).isPresent()) {
      var change = new MemberChange("", MemberChange.Kind.PUBLISH, self);
      member.submit(0, 0, Optional.of(ByteString.copyFrom(change.encode())));
    }
    if (!votes) {
      // It never starts an election, which is how a removed voter learns of its removal.
      peers.dial(member.table().members());
    }
    process
        .after(raft.config().tickNanos() * raft.config().electionTicks() / 2, this::tend)
        .routine();
  }

  /** The table is as new as Raft's membership only once a leader has applied its first entry. */
  private Optional<MembershipChange> dueChange() {
    return member.leadsInAppliedTerm()
        ? next(member.table(), member.raft().configuration())
        : Optional.empty();
  }

  /**
   * Returns the next change that Raft lacks. Promotions come last, because they can be rejected.
   */
  private Optional<MembershipChange> next(MemberTable table, Configuration present) {
    for (Member known : present.members()) {
      if (table.members().stream().noneMatch(peer -> peer.number() == known.id().value())) {
        return Optional.of(new MembershipChange.Remove(known.id()));
      }
    }
    Optional<MembershipChange> promotion = Optional.empty();
    for (EtcdPeer peer : table.members()) {
      Member wanted = urls.raftMember(peer);
      Optional<String> address = present.member(wanted.id()).map(Member::address);
      if (!peer.learner() && address.isPresent() && !present.votes(wanted.id())) {
        promotion = Optional.of(new MembershipChange.AddVoter(wanted));
      } else if (!address.equals(Optional.of(wanted.address()))) {
        return Optional.of(
            peer.learner()
                ? new MembershipChange.AddLearner(wanted)
                : new MembershipChange.AddVoter(wanted));
      }
    }
    return promotion;
  }
}
