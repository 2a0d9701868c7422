package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.scheduler.leader.Member;
import dev.swarmsim.scheduler.leader.MemberList;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.check.MemberOwner;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.machine.raft.RaftHost;
import dev.swarmsim.simulator.swarm.world.node.CommittedState;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.NodeMessage;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The manager in a daemon: a Raft member with a {@link Replica} of the store and, while it is
 * leader, a {@link Leadership}.
 */
public final class Manager implements RaftHost.Application, MemberList {
  private final ManagerContext daemon;
  private final Machine machine;
  private final Environment world;
  private final MemberId id;
  private final String group;
  private final RaftHost host;
  private final PeerTracker peerTracker;
  private final Replica replica;
  private final Supplier<String> leaderName = this::leaderName;
  private Optional<Leadership> leadership = Optional.empty();
  private boolean leaderKnown;
  private boolean wasMember;
  private int committedVoters;
  private Optional<CommittedState> groupState = Optional.empty();
  private long leaderlessSinceNanos;

  public Manager(ManagerContext daemon, OpenedMember opened) {
    this.daemon = daemon;
    this.machine = daemon.machine();
    this.world = daemon.world();
    this.id = opened.id();
    this.group = opened.group();
    this.leaderlessSinceNanos = daemon.nowNanos();
    this.host = new RaftHost(opened.raft(), opened.log(), machine.host(), daemon.process(), this);
    this.replica =
        new Replica(
            world.transactions(),
            world.snapshots(),
            opened.raft().log().snapshotPosition().index(),
            world.settings().snapshotEvery(),
            cluster -> machine.updateSaved(saved -> saved.withLockOf(cluster)));
    this.peerTracker = new PeerTracker(machine.saved().map(SavedNode::removed).orElse(List.of()));
    this.wasMember = opened.raft().configuration().member(id).isPresent();
    this.committedVoters = opened.raft().configuration().voters().size();
  }

  /** Returns the Raft ids of all members but this one. */
  public List<Long> otherMembers() {
    return PeerTracker.ids(raft().configuration()).stream()
        .filter(member -> member != id.value())
        .toList();
  }

  private void membershipChanged(Configuration now) {
    wasMember |= now.member(id).isPresent();
    reportOwner(now);
    machine.saveManagers(peers());
    leadership.ifPresent(Leadership::membershipChanged);
  }

  private void reportOwner(Configuration configuration) {
    Optional<String> owner = configuration.member(id).map(member -> member.name());
    if (owner.isPresent()) {
      world
          .listener()
          .memberOwned(
              new MemberOwner(world.nowNanos(), machine.hostname(), daemon.nodeId(), owner.get()));
    }
  }

  /**
   * Saves the removed members, whose messages are rejected from now on, as in SwarmKit. This waits
   * for the commit: until then the removal can be overwritten, so the member must keep working.
   */
  private void membershipCommitted(Configuration committed) {
    committedVoters = committed.voters().size();
    List<Long> removed = peerTracker.removed(committed);
    machine.updateSaved(saved -> saved.withRemoved(removed));
  }

  /**
   * Starts the member: applies the committed entries, and a sole voter elects itself immediately.
   */
  public void start() {
    world.groups().started(id);
    reportOwner(raft().configuration());
    host.input(new Input.Woken());
  }

  /** Stops immediately, without replying to pending requests. */
  public void drop() {
    host.stop();
  }

  /** Stops permanently and fails pending requests. */
  public void stop() {
    stopLeadership();
    host.stop();
  }

  public RaftNode raft() {
    return host.raft();
  }

  /** Advances the Raft member's clock to its next deadline. */
  public void expireTimer() {
    host.expireTimer();
  }

  /** Returns how far dropped ticks have put the Raft member's clock behind the machine's. */
  public long droppedNanos() {
    return daemon.nowNanos() - host.nowNanos();
  }

  public Store store() {
    return replica.store();
  }

  public MemberId id() {
    return id;
  }

  public String group() {
    return group;
  }

  /**
   * Returns the leadership; empty unless this manager is leader and has started its control loops.
   */
  public Optional<Leadership> leadership() {
    return leadership;
  }

  /** Returns the leader's address, if a leader is known. */
  public Optional<String> leaderAddress() {
    return raft().leader().flatMap(this::addressOf);
  }

  /** Returns how long no leader has been known, in virtual nanoseconds; 0 if one is known. */
  long leaderlessNanos() {
    return raft().leader().isPresent() ? 0 : daemon.nowNanos() - leaderlessSinceNanos;
  }

  @Override
  public List<Member> members() {
    var leader = raft().leader();
    var members = new ArrayList<Member>();
    for (dev.swarmsim.raft.Member voter : raft().configuration().voters()) {
      members.add(
          new Member(
              voter.id().value(),
              voter.name(),
              voter.address(),
              leader.equals(Optional.of(voter.id())),
              voter.id().equals(id) || isReachable(voter)));
    }
    return members;
  }

  /** A member with a new address still sends messages, but cannot be reached. */
  private boolean isReachable(dev.swarmsim.raft.Member member) {
    return peerTracker.isReachable(member.address())
        && !world.machines().at(member.address()).hasLostAddressOf(member.id().value());
  }

  /** Returns whether a voter has this address. */
  boolean isMember(String address) {
    for (dev.swarmsim.raft.Member voter : raft().configuration().voters()) {
      if (voter.address().equals(address)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the list of managers that is sent to agents and joining nodes. */
  List<Peer> peers() {
    return members().stream().map(Member::peer).toList();
  }

  // ---- Raft

  public void received(String from, RaftEnvelope envelope) {
    if (!envelope.to().equals(id)) {
      return;
    }
    if (isRemoved(envelope.from())) {
      notifyRemoved(from, envelope.from());
      return;
    }
    peerTracker.receivedFrom(envelope.from(), from);
    host.input(new Input.Received(envelope.from(), envelope.message()));
  }

  private boolean isRemoved(MemberId member) {
    Optional<SavedNode> saved = machine.saved();
    return saved.isPresent()
        && !saved.get().removed().isEmpty()
        && saved.get().removed().contains(member.value());
  }

  /**
   * Notifies a sender that it was removed from the Raft group. A node that was also removed from
   * the swarm has an invalid certificate and gets no reply.
   */
  private void notifyRemoved(String address, MemberId removed) {
    Optional<SavedNode> sender = world.machines().at(address).saved();
    if (sender.flatMap(node -> store().get(ObjectKind.NODE, node.nodeId())).isPresent()) {
      daemon.send(address, new NodeMessage.Removed(removed));
    }
  }

  /**
   * Marks a peer reachable when a connection opens. A leader counts only replies: a node that left
   * the swarm without being demoted still accepts connections here, but must be listed as
   * unreachable.
   */
  public void reachable(String address) {
    if (raft().role() != Effect.Role.LEADER) {
      peerTracker.reachable(address);
    }
  }

  public void unreachable(String address) {
    peerTracker.unreachable(address);
    for (dev.swarmsim.raft.Member member : raft().configuration().members()) {
      if (member.address().equals(address)) {
        host.input(new Input.Unreachable(member.id()));
      }
    }
  }

  /** Passes a request of the {@link Leadership} to Raft. */
  void input(Input input) {
    host.input(input);
  }

  @Override
  public void send(MemberId to, Message message) {
    Optional<String> address = addressOf(to);
    if (address.isPresent()) {
      daemon.send(address.get(), new NodeMessage.Raft(new RaftEnvelope(id, to, message)));
    }
  }

  private Optional<String> addressOf(MemberId member) {
    return peerTracker.addressOf(member, raft().configuration());
  }

  @Override
  public void stepped(Input input, List<Effect> effects) {
    world
        .listener()
        .memberStepped(
            new MemberStep(world.nowNanos(), machine.hostname(), group, raft(), input, effects),
            leaderName);
    machine.commit().append(Math.min(raft().commitIndex(), raft().log().durableIndex()));
    if (leadership.isPresent()) {
      leadership.get().stepped();
    }
  }

  private String leaderName() {
    return leaderAddress()
        .map(address -> address.substring(0, address.lastIndexOf(':')))
        .orElse("");
  }

  @Override
  public void synced(long number) {
    world.listener().memberSynced(group, machine.hostname(), number);
  }

  @Override
  public void perform(Effect effect) {
    switch (effect) {
      case Effect.Apply(var entries) -> {
        for (int i = 0; i < entries.size(); i++) {
          apply(entries.get(i));
        }
        startLeadershipWhenReady();
        replica.snapshotDue(raft().appliedIndex()).ifPresent(host::input);
      }
      case Effect.Restore(var snapshot) -> {
        replica.restore(snapshot);
        membershipCommitted(snapshot.configuration());
        reportApplied(raft().log().snapshotPosition().index());
      }
      case Effect.Accepted accepted -> leadership.ifPresent(held -> held.accepted(accepted));
      case Effect.Refused rejected -> leadership.ifPresent(held -> held.rejected(rejected));
      case Effect.RoleChanged changed -> roleChanged(changed);
      case Effect.MembershipChanged(var now) -> membershipChanged(now);
      case Effect.ReadReady ready -> throw new IllegalStateException("no read was requested");
      case Effect.TransferEnded ended -> {
        // A resulting loss of leadership arrives as RoleChanged.
      }
      case Effect.Persist persist -> throw new IllegalStateException("RaftHost handles writes");
      case Effect.Send send -> throw new IllegalStateException("RaftHost handles messages");
    }
  }

  @Override
  public void diskFailed(DiskException failure) {
    daemon.fail(failure.getMessage());
  }

  private void roleChanged(Effect.RoleChanged changed) {
    groupState.ifPresent(state -> state.reached(raft().term()));
    world.queue().changes().report(WorldPart.MACHINES);
    if (leaderKnown && changed.leader().isEmpty()) {
      leaderlessSinceNanos = daemon.nowNanos();
    }
    leaderKnown = changed.leader().isPresent();
    // This also stops a former leader whose disk hangs. SwarmKit stops only when the write returns.
    if (changed.role() != Effect.Role.LEADER) {
      stopLeadership();
    }
    startLeadershipWhenReady();
    world.listener().leaderChanged(machine.hostname(), leaderAddress());
  }

  // ---- The store

  private void reportApplied(long index) {
    if (groupState.isEmpty()) {
      groupState = Optional.of(world.groups().stateFor(machine.hostname(), group));
    }
    groupState.get().applied(index, store(), committedVoters);
    groupState.get().reached(raft().term());
    world.queue().changes().report(WorldPart.OBJECTS);
  }

  private void publishCommit(Entry entry, List<StoreEvent<?>> events) {
    daemon.applied(store(), events);
    if (world.groups().firstToCommit(group, entry.index())) {
      world.groups().committedTo(store());
      world.groups().publish(events);
      world
          .listener()
          .committed(
              group,
              new StoreCommit(
                  world.nowNanos(),
                  machine.hostname(),
                  entry.index(),
                  entry.term(),
                  events,
                  store()));
    }
  }

  private void apply(Entry entry) {
    switch (entry.payload()) {
      case Entry.Command(var data) -> {
        List<StoreEvent<?>> events = replica.apply(entry.index(), data);
        reportApplied(entry.index());
        publishCommit(entry, events);
        if (leadership.isPresent()) {
          leadership.get().applied(entry, events);
        }
      }
      case Entry.Membership(var committed) -> {
        membershipCommitted(committed);
        reportApplied(entry.index());
        leadership.ifPresent(held -> held.applied(entry, List.of()));
      }
      case Entry.Noop() -> {
        // A no-op only establishes the new leader's commit index.
        reportApplied(entry.index());
      }
    }
  }

  /** Returns whether this manager has been removed from the Raft configuration. */
  public boolean wasRemoved() {
    return wasMember && raft().configuration().member(id).isEmpty();
  }

  // ---- Leadership

  /** Starts the control loops once the leader has applied its whole log, as SwarmKit does. */
  private void startLeadershipWhenReady() {
    boolean ready =
        raft().role() == Effect.Role.LEADER
            && leadership.isEmpty()
            && raft().log().termAt(raft().appliedIndex()) == raft().term()
            && raft().appliedIndex() == raft().log().lastIndex();
    if (ready) {
      var taken = new Leadership(daemon, this);
      leadership = Optional.of(taken);
      world.queue().changes().report(WorldPart.MACHINES);
      taken.start();
      world.listener().leaderChanged(machine.hostname(), leaderAddress());
    }
  }

  private void stopLeadership() {
    Optional<Leadership> left = leadership;
    leadership = Optional.empty();
    world.queue().changes().report(WorldPart.MACHINES);
    left.ifPresent(Leadership::stop);
  }
}
