package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Lets a group begin to use new replicated logic while it is upgraded one member at a time.
 *
 * <p>Each message carries the version that its sender can apply. A leader logs an entry that needs
 * a version only when every member has reported it. After such an entry, a member of an older
 * version would compute another state, so the others ignore it: it gets no log, no vote and no
 * read.
 *
 * <p>A new group logs such an entry before its first command, unless a member has reported an older
 * version. Any other group must assume that a silent member is old. A member may therefore turn out
 * to be old after the entry is logged, so it is sent only to those that have reported the version
 * since they were last unreachable.
 */
final class LogicUpgrade {
  private final RaftServerOptions options;
  private final HostedState state;
  private final RaftNode raft;
  private final StateMachineDriver application;
  private final MemberEvents events;

  /** From each member's latest message. Never iterated. */
  private final Map<MemberId, Integer> versions = new HashMap<>();

  /** The members that have sent a message since they were last unreachable. Never iterated. */
  private final Set<MemberId> connected = new HashSet<>();

  private boolean proposing;

  LogicUpgrade(
      RaftServerOptions options,
      HostedState state,
      RaftNode raft,
      StateMachineDriver application,
      MemberEvents events) {
    this.options = options;
    this.state = state;
    this.raft = raft;
    this.application = application;
    this.events = events;
  }

  int ownVersion() {
    return state.supportedVersion();
  }

  /** Notes the version of a message, and returns whether it may be handled. */
  boolean accepts(MemberId from, int version) {
    versions.put(from, version);
    connected.add(from);
    if (version < state.requiredVersion()) {
      events.outdatedPeer(from);
      return false;
    }
    return true;
  }

  /** Notes that a member may come back with another release. */
  void disconnected(MemberId member) {
    connected.remove(member);
  }

  /** Returns whether a member is known to be able to apply the entries or snapshot in a message. */
  boolean canApply(MemberId member, Message message) {
    int version = connected.contains(member) ? versions.get(member) : 0;
    if (version >= ownVersion()) {
      return true;
    }
    if (message instanceof Message.SnapshotChunk chunk) {
      // What a snapshot needs is known only once it is restored.
      return version >= state.requiredVersion()
          && application.appliedIndex() >= chunk.last().index();
    }
    if (message instanceof Message.AppendRequest append && !append.entries().isEmpty()) {
      return version >= state.requiredVersion()
          && append.entries().stream().allMatch(entry -> version >= versionFor(entry));
    }
    return true;
  }

  private int versionFor(Entry entry) {
    return entry.payload() instanceof Entry.Command(var command) ? state.versionFor(command) : 0;
  }

  /** Returns the requests that a leader may log, and ends the others. */
  List<Request> admit(List<Request> batch) {
    if (state.requiredVersion() >= ownVersion()) {
      return batch;
    }
    if (isNewGroup() && batch.stream().anyMatch(LogicUpgrade::isCommand)) {
      var withFirst = new ArrayList<>(batch);
      state
          .firstCommand(options.maxResultBytes())
          .ifPresent(command ->
              withFirst.addFirst(new Request.Propose(command, new CompletableFuture<>())));
      return withFirst;
    }
    return awaitedMember().map(awaited -> admitWithOldLogic(batch, awaited)).orElse(batch);
  }

  private static boolean isCommand(Request request) {
    return request instanceof Request.Propose || request instanceof Request.Upgraded;
  }

  /** The old logic drops no results, so only rejecting commands keeps them within their limit. */
  private List<Request> admitWithOldLogic(List<Request> batch, MemberId awaited) {
    boolean replaying = raft.log().termAt(application.appliedIndex()) != raft.term();
    boolean full = state.cachedBytes() >= options.maxResultBytes();
    var admitted = new ArrayList<Request>();
    for (Request request : batch) {
      if (replaying && request instanceof Request.Upgraded) {
        // The entry that switches the new logic on may still wait to be applied.
        request.fail(
            new RaftException.Refused(
                Effect.Refusal.TOO_MANY_UNCOMMITTED,
                "the leader is still applying its log; retry later"));
      } else if (request instanceof Request.Upgraded(var proposal)) {
        events.upgradeWaits(advice(awaited));
        proposal.answer().complete(ByteString.EMPTY);
      } else if (full && request instanceof Request.Propose) {
        request.fail(
            new RaftException.Refused(
                Effect.Refusal.TOO_MANY_UNCOMMITTED,
                "the cached results have reached maxResultBytes, and none can be dropped while "
                    + advice(awaited)));
      } else {
        admitted.add(request);
      }
    }
    return admitted;
  }

  private String advice(MemberId awaited) {
    return versions.containsKey(awaited)
        ? "member %s runs an older release; upgrade or remove it".formatted(awaited)
        : "the release of member %s is unknown; start or remove it".formatted(awaited);
  }

  /** Returns whether the log has never had a command, and no member is known to be old. */
  private boolean isNewGroup() {
    long next = application.appliedIndex() + 1;
    return application.isInitial()
        && next >= raft.firstCachedIndex()
        && LongStream.rangeClosed(next, raft.log().lastIndex())
            .noneMatch(index -> raft.log().entryAt(index).payload() instanceof Entry.Command)
        && unconfirmedMembers().noneMatch(versions::containsKey);
  }

  /** Returns a member because of which no entry of this member's version may be logged. */
  private Optional<MemberId> awaitedMember() {
    return state.requiredVersion() >= ownVersion()
        ? Optional.empty()
        : unconfirmedMembers().findFirst();
  }

  private Stream<MemberId> unconfirmedMembers() {
    return raft.configuration().members().stream()
        .map(Member::id)
        .filter(id -> !id.equals(raft.id()) && versions.getOrDefault(id, 0) < ownVersion());
  }

  /** Returns the proposal that the state asks a leader for, if it may be made now. */
  Optional<Request> upkeep() {
    Optional<ByteString> command =
        proposing ? Optional.empty() : state.upkeep(options.maxResultBytes());
    if (command.isEmpty()) {
      return Optional.empty();
    }
    Optional<MemberId> awaited = awaitedMember();
    if (awaited.isPresent()) {
      events.upgradeWaits(advice(awaited.get()));
      return Optional.empty();
    }
    proposing = true;
    var result = new CompletableFuture<ByteString>();
    // After a failure the state asks again.
    var _ = result.whenComplete((_, _) -> proposing = false);
    return Optional.of(
        new Request.Place(number -> new Input.Propose(number, command.get()), result));
  }
}
