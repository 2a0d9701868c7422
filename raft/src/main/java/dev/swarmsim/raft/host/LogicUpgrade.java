package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a group begin to use new replicated logic while it is upgraded one member at a time.
 *
 * <p>Each message carries the version that its sender can apply. A leader logs an entry that needs
 * a version only when every member has reported it. After such an entry, a member of an older
 * version would compute another state, so the others ignore it: it gets no log, no vote and no
 * read.
 */
final class LogicUpgrade {
  private final RaftServerOptions options;
  private final HostedState state;
  private final RaftNode raft;
  private final MemberEvents events;

  /** From each member's latest message. Never iterated. */
  private final Map<MemberId, Integer> versions = new HashMap<>();

  private boolean proposing;

  LogicUpgrade(RaftServerOptions options, HostedState state, RaftNode raft, MemberEvents events) {
    this.options = options;
    this.state = state;
    this.raft = raft;
    this.events = events;
  }

  int ownVersion() {
    return state.supportedVersion();
  }

  /** Notes the version of a message, and returns whether it may be handled. */
  boolean accepts(MemberId from, int version) {
    versions.put(from, version);
    if (version < state.requiredVersion()) {
      events.outdatedPeer(from);
      return false;
    }
    return true;
  }

  /**
   * Completes the requests of new logic without effect if it is too early, and returns the rest.
   */
  List<Request> admit(List<Request> batch) {
    if (state.requiredVersion() >= ownVersion()
        || batch.stream().noneMatch(Request.Upgraded.class::isInstance)
        || isComplete()) {
      return batch;
    }
    var admitted = new ArrayList<Request>();
    for (Request request : batch) {
      if (request instanceof Request.Upgraded(var proposal)) {
        proposal.answer().complete(ByteString.EMPTY);
      } else {
        admitted.add(request);
      }
    }
    return admitted;
  }

  /** Returns whether entries of this member's version may be logged. */
  private boolean isComplete() {
    return state.requiredVersion() >= ownVersion()
        || raft.configuration().members().stream()
            .map(Member::id)
            .allMatch(id -> id.equals(raft.id()) || versions.getOrDefault(id, 0) >= ownVersion());
  }

  /** Returns the proposal that the state asks a leader for, if it may be made now. */
  Optional<Request> upkeep() {
    Optional<ByteString> command =
        proposing ? Optional.empty() : state.upkeep(options.maxResultBytes());
    if (command.isEmpty() || !isComplete()) {
      return Optional.empty();
    }
    proposing = true;
    var result = new CompletableFuture<ByteString>();
    // After a failure the state asks again.
    var unused = result.whenComplete((done, failure) -> proposing = false);
    return Optional.of(
        new Request.Place(number -> new Input.Propose(number, command.get()), result));
  }
}
