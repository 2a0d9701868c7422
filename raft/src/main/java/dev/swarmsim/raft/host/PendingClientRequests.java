package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Effect.Refusal;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Pending client requests of a member. Confined to its event loop. */
final class PendingClientRequests {
  private final Consumer<Input> member;
  private final Supplier<Optional<Member>> leader;
  private final SortedMap<Long, Request> pending = new TreeMap<>();
  private final PendingCommands appended;
  private List<Request.Propose> proposals = List.of();
  private long firstProposal;
  private long lastNumber;

  /**
   * Creates an empty table of requests.
   *
   * @param member processes inputs; accepts or rejects proposals before it returns
   * @param leader supplies the leader for redirects
   */
  PendingClientRequests(Consumer<Input> member, Supplier<Optional<Member>> leader) {
    this.member = member;
    this.leader = leader;
    this.appended = new PendingCommands(leader);
  }

  /** Submits requests in order, batching consecutive proposals. */
  void take(List<Request> requests) {
    List<Request.Propose> together = new ArrayList<>(requests.size());
    for (Request request : requests) {
      if (request instanceof Request.Propose proposal) {
        together.add(proposal);
      } else {
        propose(together);
        together = new ArrayList<>();
        submit(request);
      }
    }
    propose(together);
  }

  private void propose(List<Request.Propose> together) {
    if (together.isEmpty()) {
      return;
    }
    List<ByteString> commands = new ArrayList<>(together.size());
    for (Request.Propose proposal : together) {
      commands.add(proposal.command());
    }
    proposals = together;
    firstProposal = lastNumber + 1;
    lastNumber += together.size();
    member.accept(new Input.Propose(firstProposal, commands));
    proposals = List.of();
  }

  private void submit(Request request) {
    long number = ++lastNumber;
    pending.put(number, request);
    member.accept(
        switch (request) {
          case Request.Propose proposal -> new Input.Propose(number, proposal.command());
          case Request.Place(var input, var result) -> input.apply(number);
          case Request.Upgraded(var proposal) -> new Input.Propose(number, proposal.command());
          case Request.Read read -> new Input.Read(number);
          case Request.Transfer(var to, var result) -> new Input.TransferLeadership(number, to);
        });
  }

  void accepted(Effect.Accepted accepted) {
    LogPosition first = accepted.position();
    for (int i = 0; i < accepted.count(); i++) {
      switch (take(accepted.request() + i)) {
        case Request.Propose(var command, var result) ->
            appended.accepted(first.index() + i, first.term(), result);
        case Request.Place(var input, var result) ->
            appended.accepted(first.index() + i, first.term(), result);
        case Request.Upgraded(var proposal) ->
            appended.accepted(first.index() + i, first.term(), proposal.answer());
        case Request.Read read -> throw new IllegalStateException("a read was appended to the log");
        case Request.Transfer transfer ->
            throw new IllegalStateException("a transfer was appended to the log");
      }
    }
  }

  void rejected(Effect.Refused rejected) {
    RaftException why =
        rejected.refusal() == Refusal.NOT_LEADER
            ? new RaftException.NotLeader(leader.get())
            : new RaftException.Refused(rejected.refusal());
    for (int i = 0; i < rejected.count(); i++) {
      take(rejected.request() + i).fail(why);
    }
  }

  void readReady(Effect.ReadReady ready) {
    if (take(ready.request()) instanceof Request.Read(var query, var failed)) {
      query.run();
    }
  }

  void transferEnded(Effect.TransferEnded ended) {
    if (take(ended.request()) instanceof Request.Transfer(var to, var result)) {
      switch (ended.outcome()) {
        case LEFT_OFFICE -> result.complete(null);
        case STEPPED_DOWN, TIMED_OUT, CALLED_OFF ->
            result.completeExceptionally(new RaftException.NotHandedOver(ended.outcome()));
      }
    }
  }

  /** Returns the number of commands that are in the log and wait to be applied. */
  int inFlight() {
    return appended.size();
  }

  void applied(Entry entry, ByteString result) {
    appended.applied(entry, result);
  }

  /** Handles a restored snapshot that ends at the index. */
  void restored(long index) {
    appended.coveredThrough(index);
  }

  /**
   * Fails uncommitted requests with an unknown outcome when leadership is lost. Committed ones are
   * still applied and completed.
   */
  void leadershipLost(long commitIndex) {
    var unknown =
        new RaftException.OutcomeUnknown("leadership lost before the entry was committed", null);
    appended.failAfter(commitIndex, unknown);
    // Membership changes that are still in their joint phase.
    List<Request> unfinished =
        pending.values().stream().filter(Request.Place.class::isInstance).toList();
    pending.values().removeAll(unfinished);
    unfinished.forEach(request -> request.fail(unknown));
  }

  /** Fails all pending requests when the member stops. */
  void stopped(String why, Throwable cause) {
    var unknown = new RaftException.OutcomeUnknown(why, cause);
    appended.failAfter(0, unknown);
    proposals.forEach(proposal -> proposal.fail(unknown));
    List<Request> rest = new ArrayList<>(pending.values());
    pending.clear();
    for (Request request : rest) {
      request.fail(
          request instanceof Request.Place ? unknown : new RaftException.Stopped(why, cause));
    }
  }

  private Request take(long number) {
    long proposal = number - firstProposal;
    if (proposal >= 0 && proposal < proposals.size()) {
      return proposals.get((int) proposal);
    }
    return Optional.ofNullable(pending.remove(number))
        .orElseThrow(() -> new IllegalStateException("unknown request id " + number));
  }
}
