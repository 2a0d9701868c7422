package dev.swarmsim.kubernetes.etcd;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The members of etcd as of one entry of its log, and the rules for changing them. The rules are
 * those of etcd 3.6, in {@code etcdserver/server.go} and {@code api/membership/cluster.go}.
 *
 * @param members in the order of their ids
 * @param removed the ids that can never be members again
 */
public record MemberTable(List<EtcdPeer> members, List<Long> removed) {
  /** The default of {@code --max-learners}. */
  private static final int MAX_LEARNERS = 1;

  public MemberTable {
    members =
        members.stream()
            .sorted((one, other) -> Long.compareUnsigned(one.id(), other.id()))
            .toList();
    removed = List.copyOf(removed);
  }

  public Optional<EtcdPeer> member(long id) {
    for (EtcdPeer member : members) {
      if (member.id() == id) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  public List<EtcdPeer> voters() {
    return members.stream().filter(member -> !member.learner()).toList();
  }

  /**
   * Returns why {@code --strict-reconfig-check} keeps a change from being proposed.
   *
   * @param healthy whether the member that checks has been connected to another for 5 s; true for
   *     itself
   * @param connected whether it is connected to another now; true for itself
   */
  public Optional<EtcdError> objection(
      MemberChange.Kind kind,
      EtcdPeer peer,
      Predicate<EtcdPeer> healthy,
      Predicate<EtcdPeer> connected) {
    List<EtcdPeer> voters = voters();
    long started = voters.stream().filter(EtcdPeer::isStarted).count();
    return switch (kind) {
      case ADD -> {
        // The step from one member to two is allowed, although it takes the quorum.
        boolean second = voters.size() == 1 && started == 1;
        if (!peer.learner() && !second && started < majority(voters.size() + 1)) {
          yield Optional.of(EtcdError.NOT_ENOUGH_STARTED);
        }
        yield unless(voters.stream().allMatch(healthy), EtcdError.UNHEALTHY);
      }
      case PROMOTE ->
          unless(started + 1 >= majority(voters.size() + 1), EtcdError.NOT_ENOUGH_STARTED);
      case REMOVE -> objectionToRemoving(peer.id(), healthy, connected);
      case UPDATE, PUBLISH -> Optional.empty();
    };
  }

  private Optional<EtcdError> objectionToRemoving(
      long id, Predicate<EtcdPeer> healthy, Predicate<EtcdPeer> connected) {
    Optional<EtcdPeer> leaving = member(id);
    if (leaving.filter(EtcdPeer::learner).isPresent()) {
      return Optional.empty();
    }
    List<EtcdPeer> voters = voters();
    List<EtcdPeer> staying = voters.stream().filter(voter -> voter.id() != id).toList();
    if (staying.stream().filter(EtcdPeer::isStarted).count() < majority(staying.size())) {
      return Optional.of(EtcdError.NOT_ENOUGH_STARTED);
    } else if (leaving.filter(connected).isEmpty()) {
      // Removing a dead member cannot cost the quorum.
      return Optional.empty();
    }
    long active = voters.stream().filter(healthy).count();
    return unless(active - 1 >= majority(voters.size() - 1), EtcdError.UNHEALTHY);
  }

  private static int majority(int voters) {
    return voters / 2 + 1;
  }

  private static Optional<EtcdError> unless(boolean holds, EtcdError error) {
    return holds ? Optional.empty() : Optional.of(error);
  }

  /** Returns why a committed change has no effect. Every member decides this alike. */
  public Optional<EtcdError> rejection(MemberChange change) {
    EtcdPeer peer = change.peer();
    Optional<EtcdPeer> known = member(peer.id());
    if (removed.contains(peer.id())
        || (known.isEmpty() && change.kind() != MemberChange.Kind.ADD)) {
      return Optional.of(EtcdError.NOT_FOUND);
    }
    boolean urlIsFree =
        members.stream()
            .noneMatch(other -> other.id() != peer.id() && other.peerUrl().equals(peer.peerUrl()));
    int learners = members.size() - voters().size();
    return switch (change.kind()) {
      case ADD ->
          unless(known.isEmpty(), EtcdError.ID_EXISTS)
              .or(() -> unless(urlIsFree, EtcdError.URL_EXISTS))
              .or(() ->
                  unless(!peer.learner() || learners < MAX_LEARNERS, EtcdError.TOO_MANY_LEARNERS));
      case PROMOTE -> unless(known.orElseThrow().learner(), EtcdError.NOT_A_LEARNER);
      case UPDATE -> unless(urlIsFree, EtcdError.URL_EXISTS);
      // etcd panics if two removals at once leave no voter.
      case REMOVE ->
          unless(!voters().equals(known.stream().toList()), EtcdError.NOT_ENOUGH_STARTED);
      case PUBLISH -> Optional.empty();
    };
  }

  /** Returns the table after a change that has no {@link #rejection}. */
  public MemberTable after(MemberChange change) {
    EtcdPeer peer = change.peer();
    var staying = new ArrayList<>(members);
    staying.removeIf(member -> member.id() == peer.id());
    var gone = new ArrayList<>(removed);
    EtcdPeer known = member(peer.id()).orElse(peer);
    switch (change.kind()) {
      case ADD -> staying.add(peer);
      case REMOVE -> gone.add(peer.id());
      case PROMOTE -> staying.add(known.promoted());
      case UPDATE -> staying.add(known.at(peer.peerUrl()));
      case PUBLISH -> staying.add(known.published(peer.name(), peer.clientUrl()));
    }
    return new MemberTable(staying, gone);
  }

  /** Returns the table after {@code --force-new-cluster}, which removes all other members. */
  public MemberTable forcedBy(EtcdPeer survivor) {
    var gone = new ArrayList<>(removed);
    members.stream().map(EtcdPeer::id).filter(id -> id != survivor.id()).forEach(gone::add);
    return new MemberTable(List.of(survivor.promoted()), gone);
  }

  public byte[] encode() {
    return StoreCodec.encode(
        Tree.of("members", members.stream().map(EtcdPeer::toTree).toList(), "removed", removed));
  }

  public static MemberTable decode(byte[] bytes) {
    Tree tree = StoreCodec.tree(bytes);
    return new MemberTable(
        tree.trees("members").stream().map(EtcdPeer::of).toList(),
        tree.get("removed") instanceof List<?> ids
            ? ids.stream().map(Long.class::cast).toList()
            : List.of());
  }
}
