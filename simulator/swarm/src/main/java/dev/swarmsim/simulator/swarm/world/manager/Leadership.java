package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.control.ControlApi;
import dev.swarmsim.scheduler.dispatcher.Dispatcher;
import dev.swarmsim.scheduler.dispatcher.DispatcherEffect;
import dev.swarmsim.scheduler.leader.Leader;
import dev.swarmsim.scheduler.leader.LeaderEffect;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.AgentTalk;
import dev.swarmsim.simulator.machine.DeadlineTimer;
import dev.swarmsim.simulator.swarm.world.node.NodeMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One term of a manager as leader. Runs the {@link Leader} with its control loops and the {@link
 * Dispatcher}, submits their proposals to Raft and routes their replies to the callers.
 */
public final class Leadership {
  /** Delay before retrying a request that Raft rejected temporarily. */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final ControlError NO_SUCH_MEMBER =
      ControlError.newBuilder()
          .setCode(ControlError.Code.NOT_FOUND)
          .setMessage("can't find manager in raft memberlist")
          .build();

  private static final ControlError QUORUM_AT_RISK =
      ControlError.newBuilder()
          .setCode(ControlError.Code.FAILED_PRECONDITION)
          .setMessage("can't remove member from the raft: this would result in a loss of quorum")
          .build();

  private final ManagerContext daemon;
  private final Manager manager;

  /** The term of this leadership; Raft may reach a later term before this object is stopped. */
  private final long term;

  private final Leader leader;
  private final DeadlineTimer timer;
  private final Map<Long, RaftRequest> submitted = new HashMap<>();
  private final Map<Long, Appended> appended = new HashMap<>();
  private final SequencedMap<Long, Caller> controlReplies = new LinkedHashMap<>();
  private final Map<Long, Consumer<SwarmMessage>> joinReplies = new HashMap<>();

  /** The new members whose entries are not appended yet. */
  private final Set<MemberId> newcomers = new HashSet<>();

  /** The entry that adds a voter, until the new member gets its id. */
  private Optional<Appended> adding = Optional.empty();

  private Dispatcher dispatcher;
  private long lastToken;
  private boolean ended;

  /** A proposal or membership change submitted to Raft. */
  private sealed interface RaftRequest {
    record Proposal(long number, StoreActions actions, Input.Propose input)
        implements RaftRequest {}

    record Change(long number, MemberId member, Input.Change input) implements RaftRequest {}
  }

  private record Caller(long sinceNanos, Consumer<ControlReply> reply) {}

  private record Appended(RaftRequest request, LogPosition position) {}

  Leadership(ManagerContext daemon, Manager manager) {
    this.daemon = daemon;
    this.manager = manager;
    this.term = manager.raft().term();
    this.timer = new DeadlineTimer(daemon.process(), this::wake);
    // The name seeds the stream, so changing it would change every run.
    // Each restore of one backup repeats its terms, but must not repeat the ids that were drawn.
    boolean isRestored = daemon.world().groups().isRestored(manager.group());
    String name = term + (isRestored ? " of " + manager.group() : "");
    var stream = daemon.machine().random(daemon.world().streams(), "office", name);
    var loops = new ArrayList<LoopFactory>();
    loops.add((transactor, random) -> {
      dispatcher = new Dispatcher(daemon.nodeId(), manager, transactor, random);
      return dispatcher;
    });
    loops.addAll(daemon.world().loops());
    this.leader =
        new Leader(
            daemon.leaderSettings(),
            new Leader.Surroundings(
                manager.store(), () -> manager.raft().commitIndex(), manager, stream),
            ControlApi::new,
            loops,
            daemon.process()::wallOffsetNanos);
    leader.breakTiesBy(daemon.world()::tieBreak);
    timer.routineUntil(() -> daemon.process().paused() ? Long.MAX_VALUE : leader.quietUntilNanos());
    daemon.process().onSkip(this::skipped);
  }

  void start() {
    perform(leader.start(daemon.nowNanos()));
  }

  void stop() {
    List<LeaderEffect> replies = leader.stop(daemon.nowNanos());
    perform(replies);
    ended = true;
    timer.set(Long.MAX_VALUE);
  }

  // ---- Inputs

  /** Handles a control request from the local Engine or from another manager. */
  void request(ControlRequest request, Consumer<ControlReply> reply) {
    Optional<ControlReply> error = TemplateRule.validate(request);
    if (error.isPresent()) {
      reply.accept(error.get());
      return;
    }
    long token = ++lastToken;
    controlReplies.put(token, new Caller(daemon.nowNanos(), reply));
    daemon.machine().host().reportChange();
    perform(leader.request(daemon.nowNanos(), token, request));
  }

  /** Returns whether a control request has waited for so long that its client has timed out. */
  public boolean hasOverdueRequest() {
    return !controlReplies.isEmpty()
        && daemon
            .process()
            .hasCome(
                controlReplies.firstEntry().getValue().sinceNanos() + ControlGateway.TIMEOUT_NANOS);
  }

  public void join(SwarmMessage.JoinRequest request, Consumer<SwarmMessage> reply) {
    long token = ++lastToken;
    joinReplies.put(token, reply);
    perform(leader.join(daemon.nowNanos(), token, request));
  }

  public void raftJoin(SwarmMessage.RaftJoinRequest request, Consumer<SwarmMessage> reply) {
    if (adding.isPresent() && !ended) {
      // The member list has an id that may yet be lost (SwarmKit, membershipLock).
      daemon.process().after(RETRY_NANOS, () -> raftJoin(request, reply));
      return;
    }
    if (ended) {
      var lost = SwarmMessage.newBuilder();
      lost.getRaftJoinReplyBuilder().setError(Leader.LOST_LEADERSHIP);
      reply.accept(lost.build());
      return;
    }
    long token = ++lastToken;
    joinReplies.put(token, reply);
    perform(leader.raftJoin(daemon.nowNanos(), token, request));
  }

  /**
   * Gives a new member its id once a majority of the former voters has stored its entry.
   *
   * <p>That is the commit in etcd's Raft, where a change takes effect when it is applied. In ours
   * it takes effect when it is appended, so its commit may need the new member, which cannot start
   * without the id. No later leader can lack the entry, since it is of this term.
   */
  void stepped() {
    if (adding.isEmpty() || !(adding.get().request() instanceof RaftRequest.Change change)) {
      return;
    }
    RaftNode raft = manager.raft();
    long index = adding.get().position().index();
    long copies = raft.log().durableIndex() >= index ? 1 : 0;
    copies += raft.followers().stream().filter(follower -> follower.match() >= index).count();
    if (raft.term() == term && 2 * copies > raft.configuration().voters().size() - 1) {
      adding = Optional.empty();
      appended.remove(index);
      daemon.process().after(0, () -> added(change));
    }
  }

  private void added(RaftRequest.Change change) {
    if (!ended) {
      perform(leader.memberChanged(daemon.nowNanos(), change.number(), change.member().value()));
    }
  }

  /** Returns whether the dispatcher accepts messages from agents. */
  public boolean open() {
    return leader.running();
  }

  /** Returns the sorted ids of the nodes that have a dispatcher session. */
  public List<String> nodesInSession() {
    return dispatcher.nodesInSession();
  }

  /** Notifies the dispatcher that the Raft membership changed. */
  void membershipChanged() {
    if (leader.running()) {
      dispatcher.managersChanged();
      settle();
    }
  }

  /** Passes a message from an agent to the dispatcher. */
  public void fromAgent(String from, SwarmMessage message) {
    long now = daemon.nowNanos();
    switch (message.getBodyCase()) {
      case SESSION_REQUEST -> {
        talked(message.getSessionRequest().getNodeId(), message);
        dispatcher.sessionRequested(now, from, sourceIp(from), message.getSessionRequest());
      }
      case HEARTBEAT_REQUEST -> dispatcher.heartbeat(now, from, message.getHeartbeatRequest());
      case TASK_STATUS_REQUEST -> dispatcher.taskStatus(now, from, message.getTaskStatusRequest());
      case ASSIGNMENTS_ACK -> dispatcher.acknowledged(now, message.getAssignmentsAck());
      default ->
          throw new IllegalArgumentException(message.getBodyCase() + " is not for a dispatcher");
    }
    settle();
  }

  private String sourceIp(String from) {
    return from.equals(daemon.machine().address())
        ? daemon.machine().ip().local()
        : daemon.world().machines().at(from).ip().current();
  }

  private void talked(String nodeId, SwarmMessage message) {
    daemon
        .world()
        .listener()
        .talked(
            new AgentTalk(
                daemon.world().nowNanos(),
                daemon.hostname(),
                manager.group(),
                term,
                nodeId,
                message));
  }

  /** Notifies the leader of an applied entry, and completes the request that proposed it. */
  void applied(Entry entry, List<StoreEvent<?>> events) {
    Appended own = appended.remove(entry.index());
    boolean ours = own != null && own.position().equals(entry.position());
    long now = daemon.nowNanos();
    if (entry.payload() instanceof Entry.Membership) {
      if (ours && own.request() instanceof RaftRequest.Change change) {
        adding = Optional.empty();
        perform(leader.memberChanged(now, change.number(), change.member().value()));
      }
      return;
    }
    OptionalLong proposal =
        ours && own.request() instanceof RaftRequest.Proposal request
            ? OptionalLong.of(request.number())
            : OptionalLong.empty();
    perform(leader.committed(now, events, proposal));
  }

  void accepted(Effect.Accepted accepted) {
    RaftRequest request = submitted.remove(accepted.request());
    if (request != null) {
      appended.put(accepted.position().index(), new Appended(request, accepted.position()));
    }
    if (request instanceof RaftRequest.Change change && newcomers.remove(change.member())) {
      adding = Optional.of(appended.get(accepted.position().index()));
    }
    if (request instanceof RaftRequest.Proposal(var number, var actions, var input)) {
      daemon
          .world()
          .transactions()
          .put(accepted.position().index(), input.commands().getFirst(), actions);
    }
  }

  void rejected(Effect.Refused rejected) {
    RaftRequest request = submitted.remove(rejected.request());
    if (request == null) {
      return;
    }
    switch (rejected.refusal()) {
      case NOT_LEADER -> {
        // Leadership ends in this same step, which fails all pending requests.
      }
      case TRANSFERRING, CHANGE_PENDING, NOT_CAUGHT_UP, TOO_MANY_UNCOMMITTED ->
          daemon.process().after(RETRY_NANOS, () -> submit(request));
      case INVALID_CHANGE, TOO_LARGE -> fail(request, NO_SUCH_MEMBER);
      case WOULD_LOSE_QUORUM -> fail(request, QUORUM_AT_RISK);
    }
  }

  private void fail(RaftRequest request, ControlError error) {
    long now = daemon.nowNanos();
    switch (request) {
      case RaftRequest.Proposal(var number, var actions, var input) ->
          perform(
              leader.proposalFailed(
                  now, number, "raft: raft message is too large and can't be sent"));
      case RaftRequest.Change(var number, var member, var input) ->
          perform(leader.memberChangeFailed(now, number, error));
    }
  }

  private void skipped(long nanos) {
    if (!ended) {
      dispatcher.postponeTimeouts(nanos);
      timer.set(leader.deadlineNanos());
    }
  }

  private void wake() {
    perform(leader.wake(daemon.nowNanos()));
  }

  // ---- Effects

  private void settle() {
    perform(leader.drain(daemon.nowNanos()));
  }

  private void perform(List<LeaderEffect> effects) {
    if (ended) {
      return;
    }
    for (int i = 0; i < effects.size(); i++) {
      perform(effects.get(i));
    }
    if (dispatcher != null) {
      for (DispatcherEffect effect : dispatcher.drain()) {
        switch (effect) {
          case DispatcherEffect.ToNode(var nodeId, var address, var message) -> {
            talked(nodeId, message);
            daemon.send(address, new NodeMessage.Swarm(message));
          }
        }
      }
    }
    timer.set(leader.deadlineNanos());
  }

  private void perform(LeaderEffect effect) {
    switch (effect) {
      case LeaderEffect.Propose(var number, var actions, var name) -> {
        var input = new Input.Propose(++lastToken, actions.toByteString());
        submit(new RaftRequest.Proposal(number, actions, input));
      }
      case LeaderEffect.Reply(var token, var reply) -> {
        Optional<Caller> waiting = Optional.ofNullable(controlReplies.remove(token));
        daemon.machine().host().reportChange();
        waiting.ifPresent(caller -> caller.reply().accept(reply));
      }
      case LeaderEffect.AnswerJoin(var token, var reply) ->
          replyToJoin(token, SwarmMessage.newBuilder().setJoinReply(reply).build());
      case LeaderEffect.AnswerRaftJoin(var token, var reply) ->
          replyToJoin(token, SwarmMessage.newBuilder().setRaftJoinReply(reply).build());
      case LeaderEffect.AddMember(var number, var nodeId, var address) -> {
        MemberId member = daemon.world().groups().newMemberId();
        daemon.world().groups().join(member, manager.group());
        newcomers.add(member);
        change(number, member, new MembershipChange.AddVoter(new Member(member, address, nodeId)));
      }
      case LeaderEffect.MoveMember(var number, var raftId, var address) -> {
        var member = new MemberId(raftId);
        manager
            .raft()
            .configuration()
            .member(member)
            .ifPresent(known ->
                change(
                    number,
                    member,
                    new MembershipChange.AddVoter(new Member(member, address, known.name()))));
      }
      case LeaderEffect.RemoveMember(var number, var nodeId, var raftId) -> {
        var member = new MemberId(raftId);
        change(number, member, new MembershipChange.Remove(member));
      }
      case LeaderEffect.TransferLeadership(var targets) -> transfer(targets);
    }
  }

  private void replyToJoin(long token, SwarmMessage reply) {
    Optional.ofNullable(joinReplies.remove(token)).ifPresent(callback -> callback.accept(reply));
  }

  private void change(long number, MemberId member, MembershipChange change) {
    submit(new RaftRequest.Change(number, member, new Input.Change(++lastToken, change)));
  }

  private void submit(RaftRequest request) {
    if (ended) {
      return;
    }
    switch (request) {
      case RaftRequest.Proposal(var number, var actions, var input) -> {
        submitted.put(input.request(), request);
        manager.input(input);
      }
      case RaftRequest.Change(var number, var member, var input) -> {
        submitted.put(input.request(), request);
        manager.input(input);
      }
    }
  }

  /**
   * Transfers leadership to the first responsive target; an unresponsive one would block proposals
   * until the transfer times out.
   */
  private void transfer(List<Long> targets) {
    manager.members().stream()
        .filter(member -> targets.contains(member.raftId()))
        .filter(member -> member.reachable() && isResponsive(member))
        .findFirst()
        .ifPresent(to ->
            manager.input(new Input.TransferLeadership(++lastToken, new MemberId(to.raftId()))));
  }

  private boolean isResponsive(dev.swarmsim.scheduler.leader.Member member) {
    RaftConfig raft = daemon.world().settings().raft();
    long since =
        daemon.nowNanos() - manager.droppedNanos() - raft.electionTicks() * raft.tickNanos();
    return manager.raft().followers().stream()
        .filter(follower -> follower.id().value() == member.raftId())
        .anyMatch(follower -> follower.heardNanos() >= since);
  }
}
