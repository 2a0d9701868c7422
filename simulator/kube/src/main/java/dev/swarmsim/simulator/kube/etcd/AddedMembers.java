package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.object.Times;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The ids of the members that were added to a running cluster.
 *
 * <p>Such an id is a hash of the peer URL and the second of the request, as in etcd. A session,
 * link or scenario of another version can therefore have another id for the same member.
 */
public final class AddedMembers {
  /** A replay waits for up to two minutes at a write, so this allows for several such waits. */
  private static final int MAX_SHIFT_SECONDS = 600;

  private static final int MAX_KEPT = 100;

  private record Addition(EtcdPeer peer, long second) {}

  private final Deque<Addition> additions = new ArrayDeque<>();

  /** Returns the id of a member that is added at a time. */
  public static long id(String peerUrl, long nanos) {
    return EtcdUrls.id(peerUrl + nanos / Times.SECOND);
  }

  void applied(MemberChange change, long nanos) {
    if (change.kind() == MemberChange.Kind.ADD) {
      additions.add(new Addition(change.peer(), nanos / Times.SECOND));
    }
    if (additions.size() > MAX_KEPT) {
      additions.remove();
    }
  }

  /** Returns the member that has had an id, or would have got it at the nearest other time. */
  public Optional<EtcdPeer> meantBy(long id) {
    for (Addition addition : additions) {
      if (addition.peer().id() == id) {
        return Optional.of(addition.peer());
      }
    }
    for (int shift = 0; shift <= MAX_SHIFT_SECONDS; shift++) {
      for (Addition addition : additions) {
        String url = addition.peer().peerUrl();
        if (id(url, (addition.second() - shift) * Times.SECOND) == id
            || id(url, (addition.second() + shift) * Times.SECOND) == id) {
          return Optional.of(addition.peer());
        }
      }
    }
    return Optional.empty();
  }
}
