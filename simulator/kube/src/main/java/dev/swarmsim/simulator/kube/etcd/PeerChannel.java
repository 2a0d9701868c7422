package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogView;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One member's messages to and from its peers. It adds and checks the ids as {@code rafthttp} does,
 * so that members of different clusters, and removed ones, are kept out.
 */
final class PeerChannel {
  private final EtcdGroups world;
  private final EtcdMember member;
  private final DataDirectory data;
  private final MessagePort port;

  /** The address of each member that has written, for one that does not know its peers yet. */
  private final Map<MemberId, String> senders = new TreeMap<>();

  /** The machines whose rejection has been logged. */
  private final Set<String> reported = new TreeSet<>();

  PeerChannel(EtcdGroups world, EtcdMember member, DataDirectory data, MessagePort port) {
    this.data = data;
    this.world = world;
    this.member = member;
    this.port = port;
  }

  void send(MemberId to, KubeMessage.Peer body) {
    Optional<Member> known = member.raft().configuration().member(to);
    String address = known.isPresent() ? known.get().address() : senders.get(to);
    long id = 0;
    for (EtcdPeer peer : member.table().members()) {
      id = peer.number() == to.value() ? peer.id() : id;
    }
    // An address with a scheme is a URL that no machine has.
    if (address != null && address.indexOf('/') >= 0 && hasBeenCorrected(to)) {
      address = senders.get(to);
    }
    if (address != null && address.indexOf('/') < 0) {
      send(address, id, body);
    }
  }

  /** A real member that joins has the present URLs from its start, and none from an old log. */
  private boolean hasBeenCorrected(MemberId peer) {
    return member.group().table().members().stream()
        .anyMatch(one ->
            one.number() == peer.value() && world.urls().peerMachine(one.peerUrl()).isPresent());
  }

  void send(String address, long to, KubeMessage.Peer body) {
    EtcdGroup group = member.group();
    port.send(
        address,
        new KubeMessage.ToPeer(group.clusterId(), group.history().number(), member.id(), to, body));
  }

  /**
   * Sends {@link KubeMessage.Dial} to each peer, so that a removed member learns of its removal.
   */
  void dial(List<EtcdPeer> peers) {
    for (EtcdPeer peer : peers) {
      if (peer.id() != member.id()) {
        world
            .urls()
            .peerMachine(peer.peerUrl())
            .ifPresent(machine ->
                send(machine + ":" + MessagePort.ETCD, peer.id(), new KubeMessage.Dial()));
      }
    }
  }

  /** Returns whether the member should process a message. If not, reacts to it as etcd does. */
  boolean accepts(String from, KubeMessage.ToPeer message) {
    String machine = from.substring(0, from.lastIndexOf(':'));
    boolean sameLog = message.history() == member.group().history().number();
    if (!world.links().trusts(machine, member.machine())) {
      report(machine, "a certificate has expired");
    } else if (message.cluster() != member.group().clusterId()) {
      report(machine, "cluster ID mismatch");
    } else if (message.body() instanceof KubeMessage.Gone) {
      if (message.to() == member.id()) {
        if (sameLog && member.isReady() && holdsOwnRemoval()) {
          data.markRemoved();
        }
        member.exit(EtcdMember.REMOVED);
      }
    } else if (member.table().removed().contains(message.from())
        && !(sameLog && mustStillLead(message))) {
      send(from, message.from(), new KubeMessage.Gone());
    } else if (!sameLog) {
      meetOtherLog(machine, message);
    } else if (message.body() instanceof KubeMessage.Raft(var envelope)) {
      senders.put(envelope.from(), from);
      return envelope.to().equals(member.raft().id()) && fitsLog(envelope.message());
    } else {
      return true;
    }
    return false;
  }

  /**
   * Returns whether its removal is in its log, but not applied. A real leader announces the commit
   * before it drops the member, which therefore applies it; ours has dropped the member by then.
   */
  private boolean holdsOwnRemoval() {
    LogView log = member.raft().log();
    for (long index = member.appliedIndex() + 1; index <= log.lastIndex(); index++) {
      if (log.entryAt(index).payload() instanceof Entry.Command(var command)
          && MemberChange.beginsWith(command.byteAt(0))) {
        MemberChange change = MemberChange.decode(command.toByteArray());
        if (change.kind() == MemberChange.Kind.REMOVE && change.peer().id() == member.id()) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * A leader that removes itself has to replicate that to Raft's membership; see {@link
   * MemberUpkeep}.
   */
  private boolean mustStillLead(KubeMessage.ToPeer message) {
    return message.body() instanceof KubeMessage.Raft(var envelope)
        && member.raft().configuration().member(envelope.from()).isPresent();
  }

  /**
   * A member that has lost its data gets a heartbeat for entries that it once had, unless there has
   * been an election since. Until it has seen a heartbeat, it takes no entries.
   */
  private boolean fitsLog(Message message) {
    if (!member.isBlank()) {
      return true;
    } else if (message instanceof Message.Heartbeat heartbeat && heartbeat.commit() > 0) {
      panic(heartbeat.commit());
      return false;
    }
    return message instanceof Message.Heartbeat
        || member.raft().leader().isPresent()
        || message instanceof Message.PreVoteRequest
        || message instanceof Message.VoteRequest;
  }

  /**
   * The same ids with another log: a restore or an empty start has kept the token. A real member
   * panics at the old leader's heartbeat. In other cases the logs may mix, which is not simulated.
   */
  private void meetOtherLog(String machine, KubeMessage.ToPeer message) {
    if (message.to() != member.id()
        || !(message.body() instanceof KubeMessage.Raft(var envelope))) {
      return;
    }
    Message received = envelope.message();
    if (received instanceof Message.Heartbeat heartbeat
        && heartbeat.term() >= member.raft().term()
        && heartbeat.commit() > member.raft().log().lastIndex()) {
      panic(heartbeat.commit());
    } else if ((received instanceof Message.Heartbeat
            || member.table().member(message.from()).isPresent())
        && reported.add(machine)) {
      world
          .infrastructure()
          .addFinding(
              "etcd on %s and on %s have the same cluster ID, but different data. Real members would mix it, which swarmsim does not simulate: it keeps them apart. Restore one snapshot on all members, with a new token, unless one only has a wrong --data-dir: then correct that"
                  .formatted(member.machine(), machine));
    }
  }

  private void panic(long commit) {
    member.exit(
        "panic: tocommit(%d) is out of range [lastIndex(%d)]. Was the raft log corrupted, truncated, or lost?"
            .formatted(commit, member.raft().log().lastIndex()));
  }

  private void report(String machine, String reason) {
    if (reported.add(machine)) {
      world
          .infrastructure()
          .log("etcd on %s rejects %s: %s".formatted(member.machine(), machine, reason));
    }
  }
}
