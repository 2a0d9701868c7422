package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.admission.Directory;
import dev.swarmsim.raft.admission.Introduction;
import dev.swarmsim.raft.admission.PendingAdmission;
import dev.swarmsim.raft.admission.Roster;
import dev.swarmsim.raft.transport.RaftEnvelope;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Passes a message to the core only if its sender and this member are admitted to one group, and
 * this member has stored each directory that the sender knows. So a member that has counted a vote
 * or an acknowledgement, or has learned of one, knows the directory that gave it.
 *
 * <p>A member with an empty directory asks the others until {@link PendingAdmission} admits it, or
 * one of them knows it with another directory. Confined to the event loop.
 */
final class AdmissionGate {
  /** The member around the gate. */
  interface Host {
    void transmit(MemberId to, Message message);

    /** Passes a message to the core. */
    void deliver(PeerMessage message);

    /** Starts the core. */
    void admitted();

    /** Stores a roster, and then runs {@code done} on the event loop. */
    void store(Roster roster, Runnable done);
  }

  // These only carry an introduction. They are Raft messages of a term that has always passed, so a
  // release before 0.7.0 replies to the first with its own term, and drops the second.
  private static final Message QUESTION = new Message.PreVoteRequest(0, LogPosition.ORIGIN);
  private static final Message RESPONSE = new Message.PreVoteReply(0, false);

  /** More wait for the disk only if it has stalled; Raft repeats what is dropped. */
  private static final int MAX_HELD_MESSAGES = 256;

  private final RaftNode raft;
  private final Host host;
  private final MemberEvents events;
  private final boolean founder;
  private final long waitEndNanos;
  private final PendingAdmission admission;

  /** The members that this one asks until it is admitted. */
  private final SortedSet<MemberId> contacts = new TreeSet<>();

  /** The members that need no introduction. Never iterated. */
  private final Set<MemberId> introduced = new HashSet<>();

  /** Of the rosters since the start, which the current one includes. Never iterated. */
  private final Set<Long> earlierDigests = new HashSet<>();

  private final ArrayDeque<PeerMessage> held = new ArrayDeque<>();
  private Roster roster;
  private OptionalLong digest;
  private boolean storing;

  /**
   * Creates the gate of a member that has not taken its first step.
   *
   * @param roster as it is on the disk
   * @param waitNanos how long a founder waits for members that have not responded
   */
  AdmissionGate(
      RaftNode raft,
      Roster roster,
      Configuration founders,
      long waitNanos,
      Host host,
      MemberEvents events) {
    this.raft = raft;
    this.host = host;
    this.events = events;
    this.founder = !founders.voters().isEmpty();
    this.waitEndNanos = events.nowNanos() + waitNanos;
    this.admission = new PendingAdmission(roster, founders);
    this.roster = roster;
    this.digest = OptionalLong.of(roster.digest());
    founders.voters().forEach(member -> contacts.add(member.id()));
    contacts.remove(raft.id());
  }

  /** Returns whether the core may run. */
  boolean isOpen() {
    return roster.admitted();
  }

  /** Returns the requests of a leader, and fails those that would add a lost member again. */
  List<Request> admit(List<Request> batch) {
    List<Request> admitted = batch;
    for (Request request : batch) {
      // Only the change is of interest here, and not the number of the request.
      if (request instanceof Request.Place place
          && place.input().apply(0) instanceof Input.Change(var _, var change)
          && lostMemberIn(change).isPresent()) {
        request.fail(
            new RaftException.Refused(
                Effect.Refusal.INVALID_CHANGE,
                "member %s has lost its log, and its id stays taken; add it under a new id"
                    .formatted(lostMemberIn(change).orElseThrow())));
        admitted = admitted.stream().filter(other -> !other.equals(request)).toList();
      }
    }
    return admitted;
  }

  private Optional<MemberId> lostMemberIn(MembershipChange change) {
    return switch (change) {
      case MembershipChange.AddVoter(var member) -> ifLost(member.id());
      case MembershipChange.AddLearner(var member) -> ifLost(member.id());
      case MembershipChange.Together together ->
          together.changes().stream().flatMap(one -> lostMemberIn(one).stream()).findFirst();
      case MembershipChange.Remove _, MembershipChange.LeaveJoint _ -> Optional.empty();
    };
  }

  /** One that is still a member may have got its directory back. */
  private Optional<MemberId> ifLost(MemberId id) {
    boolean lost = roster.isLost(id) && raft.configuration().member(id).isEmpty();
    return lost ? Optional.of(id) : Optional.empty();
  }

  /** Adds the roster's digest to an outgoing message, and an introduction if that is needed. */
  PeerMessage outgoing(RaftEnvelope envelope, int version) {
    boolean introduces = isHandshake(envelope.message()) || !introduced.contains(envelope.to());
    return new PeerMessage(
        envelope,
        version,
        digest,
        introduces
            ? Optional.of(new Introduction(roster, raft.log().last(), raft.configuration()))
            : Optional.empty());
  }

  /** Asks the others again while this member is not admitted. Call it periodically. */
  void poll() {
    if (isOpen() || storing) {
      return;
    }
    contacts.forEach(member -> host.transmit(member, QUESTION));
    if (hasWaited() && !admission.awaited().isEmpty()) {
      events.awaitsAdmission(admission.awaited());
    }
    admitIfProven(() -> {});
  }

  /**
   * Handles an incoming message.
   *
   * @throws LostLogException if it shows that this member must stop
   */
  void received(PeerMessage received) {
    if (storing) {
      if (held.size() < MAX_HELD_MESSAGES) {
        held.add(received);
      }
    } else if (!isOpen()) {
      receivedWhileEmpty(received);
    } else if (received.rosterDigest().isEmpty()) {
      receivedFromEarlierRelease(received);
    } else {
      receivedWhileAdmitted(received);
    }
  }

  // ---- An admitted member

  private void receivedWhileAdmitted(PeerMessage received) {
    boolean sameRoster = received.rosterDigest().equals(digest);
    if (sameRoster) {
      introduced.add(received.from());
    } else {
      introduced.remove(received.from());
    }
    if (received.introduction().isPresent()) {
      compareRosters(received, received.introduction().get().roster());
    } else if (sameRoster || earlierDigests.contains(received.rosterDigest().getAsLong())) {
      host.deliver(received);
    } else {
      host.transmit(received.from(), QUESTION);
    }
  }

  private void compareRosters(PeerMessage received, Roster theirs) {
    if (!theirs.admitted()) {
      if (roster.contradicts(theirs.own())) {
        events.lostPeer(received.from());
      }
      // Further directories prove nothing new, and a restart loop would fill the roster with them.
      boolean known = roster.isLost(received.from());
      store(known ? roster : roster.with(List.of(theirs.own())), () -> respond(received));
    } else if (!roster.sharesGroupWith(theirs)) {
      if (yieldsTo(theirs, received.message() instanceof Message.Heartbeat)) {
        throw LostLogException.otherGroup(raft.id(), received.from());
      }
      events.foreignPeer(received.from());
      respond(received);
    } else if (isHandshake(received.message())) {
      store(roster.merged(theirs), () -> respond(received));
    } else {
      store(roster.merged(theirs), () -> host.deliver(received));
    }
  }

  /**
   * Decides which member stops when two groups meet. If only one knows the other with another
   * directory, it has the older history. If both do, or neither, the leader's group continues.
   */
  private boolean yieldsTo(Roster theirs, boolean leads) {
    boolean thisIsReplaced = theirs.contradicts(roster.own());
    boolean otherIsReplaced = roster.contradicts(theirs.own());
    return thisIsReplaced == otherIsReplaced ? leads : thisIsReplaced;
  }

  private void receivedFromEarlierRelease(PeerMessage received) {
    MemberId from = received.from();
    introduced.add(from);
    if (roster.lists(from)) {
      host.deliver(received);
    } else {
      store(
          roster.with(List.of(new Directory(from, Directory.NO_ID))), () -> host.deliver(received));
    }
  }

  // ---- A member with an empty directory

  private void receivedWhileEmpty(PeerMessage received) {
    MemberId from = received.from();
    if (received.rosterDigest().isEmpty()) {
      noteEarlierRelease(from, received.message());
    } else if (received.introduction().isPresent()) {
      Introduction theirs = received.introduction().get();
      if (theirs.roster().contradicts(roster.own())) {
        // Stored, so that no restart lets this directory found a group with another empty one.
        store(
            roster.with(theirs.roster().directories()),
            () -> {
              throw LostLogException.otherDirectory(raft.id());
            });
        return;
      }
      admission.add(from, theirs);
      theirs.configuration().members().forEach(member -> contact(member.id()));
    }
    contact(from);
    if (received.message().equals(QUESTION)) {
      respond(received);
    }
    admitIfProven(() -> received(received));
  }

  private void noteEarlierRelease(MemberId from, Message message) {
    // A pre-vote request names a term that has not begun.
    if (founder
        && LogStore.hasTakenPart(message.term())
        && !(message instanceof Message.PreVoteRequest)) {
      throw LostLogException.earlierRelease(raft.id(), from);
    }
    boolean leads =
        message instanceof Message.Heartbeat || message instanceof Message.AppendRequest;
    admission.addEarlierRelease(from, leads);
  }

  private void contact(MemberId member) {
    if (!member.equals(raft.id()) && contacts.add(member)) {
      host.transmit(member, QUESTION);
    }
  }

  private void admitIfProven(Runnable then) {
    Optional<Roster> admitted = admission.result(hasWaited());
    if (admitted.isPresent()) {
      store(
          admitted.get(),
          () -> {
            // Empty members may be waiting for this one.
            contacts.forEach(member -> host.transmit(member, RESPONSE));
            host.admitted();
            then.run();
          });
    }
  }

  private boolean hasWaited() {
    return events.nowNanos() - waitEndNanos >= 0;
  }

  // ---- Both

  private void respond(PeerMessage received) {
    if (!received.message().equals(RESPONSE)) {
      host.transmit(received.from(), RESPONSE);
    }
  }

  private static boolean isHandshake(Message message) {
    return message.term() == 0 && (message.equals(QUESTION) || message.equals(RESPONSE));
  }

  /** Runs {@code then} once the roster is durable. Later messages wait, to keep their order. */
  private void store(Roster next, Runnable then) {
    if (next.equals(roster)) {
      then.run();
      return;
    }
    storing = true;
    host.store(
        next,
        () -> {
          if (isOpen()) {
            earlierDigests.add(digest.getAsLong());
          }
          roster = next;
          digest = OptionalLong.of(next.digest());
          introduced.clear();
          storing = false;
          then.run();
          while (!storing && !held.isEmpty()) {
            received(held.remove());
          }
        });
  }
}
