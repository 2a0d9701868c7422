package dev.swarmsim.simulator.check;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A history that a test constructs for one check: any events of three managers m1, m2, m3 of one
 * group.
 */
final class History {
  static final String GROUP = "group 1";
  private static final Configuration ALL =
      Configuration.of(List.of(member("m1"), member("m2"), member("m3")));

  private final List<Violation> breaches = new ArrayList<>();
  private final Checks checks;
  private final TreeMap<String, RaftNode> nodes = new TreeMap<>();
  private final RaftMembers members;
  private final DurableState initialState;
  private long nowNanos;

  /** Creates a history that only this check receives. All three members have just started. */
  History(String check) {
    this(check, RaftNode::new);
  }

  /** The same of a group that was forced out of a snapshot of ten entries. */
  static History behindASnapshot(String check) {
    var snapshot = new Snapshot(new LogPosition(10, 1), ALL, ByteString.EMPTY);
    var state =
        new DurableState(new HardState(1, Optional.empty(), 10), Optional.of(snapshot), List.of());
    return new History(check, RaftNode::new, state);
  }

  /** The same of members that may have a rule broken. */
  History(String check, RaftMembers members) {
    this(check, members, DurableState.founding(ALL));
  }

  private History(String check, RaftMembers members, DurableState initialState) {
    this.members = members;
    this.initialState = initialState;
    checks = new Checks(List.of(check), breaches::add);
    for (String name : List.of("m1", "m2", "m3")) {
      checks.started(new MemberStart(nowNanos, name, id(name), GROUP, initialState));
      nodes.put(name, fresh(name));
      step(name, new Input.Woken());
    }
  }

  private static Member member(String name) {
    return new Member(id(name), name + ":2377", "");
  }

  static MemberId id(String name) {
    return new MemberId(name.charAt(1) - '0');
  }

  private RaftNode fresh(String name) {
    return members.make(
        id(name), RaftConfig.docker(), initialState, new SplittableRandom(1), nowNanos);
  }

  History at(long timeNanos) {
    nowNanos = timeNanos;
    return this;
  }

  /** A member takes a step. Its writes are durable immediately, and its messages are lost. */
  List<Effect> step(String name, Input input) {
    RaftNode node = nodes.get(name);
    List<Effect> effects = node.step(nowNanos, input);
    deliver(name, input, effects);
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist persist) {
        step(name, new Input.Persisted(persist.number()));
      }
    }
    return effects;
  }

  /** A leader of that term sends a member one entry after its last. */
  void append(String name, String leader, Entry entry, long commit) {
    RaftNode node = nodes.get(name);
    LogPosition previous = node.log().last();
    step(
        name,
        new Input.Received(
            id(leader), new Message.AppendRequest(entry.term(), previous, List.of(entry), commit)));
  }

  /** Reports a write of entries by a member, whether or not it made one. */
  void writes(String name, Entry... entries) {
    deliver(
        name,
        new Input.Woken(),
        List.of(new Effect.Persist(9, Optional.empty(), Optional.empty(), List.of(entries), true)));
  }

  /** Reports that a member finished the write of {@link #writes}. */
  void syncs(String name) {
    deliver(name, new Input.Persisted(9), List.of());
  }

  /** Reports that a member continues from its initial state, as if it had lost everything. */
  void forgets(String name) {
    nodes.put(name, fresh(name));
    step(name, new Input.Woken());
  }

  /** Lets a member win an election of the next term by the vote of that other one. */
  void elect(String name, String voter) {
    RaftNode node = nodes.get(name);
    nowNanos = Math.max(nowNanos, node.deadlineNanos());
    step(name, new Input.Woken());
    step(name, new Input.Received(id(voter), new Message.VoteReply(node.term(), true)));
  }

  RaftNode node(String name) {
    return nodes.get(name);
  }

  long nowNanos() {
    return nowNanos;
  }

  /** Reports a new state of the world. */
  void world(Connectivity connectivity) {
    checks.worldChanged(connectivity);
  }

  void commits(StoreCommit commit) {
    checks.committed(GROUP, commit);
  }

  /** Reports a message between a dispatcher and an agent. */
  void talks(AgentTalk talk) {
    checks.talked(talk);
  }

  /** Reports a response of an Engine. */
  void replies(ControlCall call) {
    checks.controlled(call);
  }

  /** A member starts again with its first state. */
  void restarts(String name) {
    checks.started(new MemberStart(nowNanos, name, id(name), GROUP, initialState));
    forgets(name);
  }

  /** A manager that was demoted is promoted again: its new member knows nothing yet. */
  void rejoins(String name) {
    var another = new MemberId(id(name).value() + 10);
    checks.started(new MemberStart(nowNanos, name, another, GROUP, DurableState.EMPTY));
  }

  /** Returns the violations that the check reported. */
  List<String> violations() {
    return breaches.stream().map(Violation::text).toList();
  }

  static Entry entry(long index, long term, String text) {
    return new Entry(index, term, new Entry.Command(ByteString.copyFromUtf8(text)));
  }

  private void deliver(String name, Input input, List<Effect> effects) {
    checks.stepped(new MemberStep(nowNanos, name, GROUP, nodes.get(name), input, effects));
  }
}
