package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.check.GroupLinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The streams between the running members of etcd. Real members keep one open to every peer; ours
 * send only Raft's messages, so the streams are derived from processes, links and certificates.
 */
public final class PeerLinks {
  /** etcd's {@code HealthInterval}: a peer counts as healthy after so long. */
  private static final long HEALTHY_NANOS = 5 * Times.SECOND;

  private record Pair(EtcdMember one, EtcdMember other) {}

  private final EtcdGroups world;
  private final BiPredicate<String, String> network;

  /** Since when each stream has been open; never iterated. */
  private Map<Pair, Long> openNanos = Map.of();

  PeerLinks(EtcdGroups world, BiPredicate<String, String> network) {
    this.world = world;
    this.network = network;
  }

  void update() {
    var open = new HashMap<Pair, Long>();
    List<EtcdMember> live = world.pods().stream().flatMap(pod -> pod.live().stream()).toList();
    for (EtcdMember one : live) {
      for (EtcdMember other : live) {
        if (one != other
            && reaches(one.machine(), other.machine())
            && reaches(other.machine(), one.machine())) {
          var pair = new Pair(one, other);
          open.put(pair, openNanos.getOrDefault(pair, world.infrastructure().nowNanos()));
        }
      }
    }
    openNanos = open;
    world.infrastructure().changes().report(WorldPart.MACHINES);
  }

  /** Returns whether messages pass from the etcd of one machine to that of another. */
  public boolean reaches(String from, String to) {
    return network.test(from, to) && trusts(from, to);
  }

  /** Returns whether they pass in both directions, and no member is at another URL than its own. */
  public boolean connects(String one, String other) {
    return reaches(one, other) && reaches(other, one) && isFindable(one) && isFindable(other);
  }

  private boolean isFindable(String machine) {
    return world.find(machine).flatMap(EtcdPod::live).map(EtcdMember::isFindable).orElse(true);
  }

  /** Only a handshake checks certificates, so an open stream outlasts them. */
  boolean trusts(String one, String other) {
    if (hasValidCertificates(one) && hasValidCertificates(other)) {
      return true;
    }
    Optional<EtcdMember> first = world.find(one).flatMap(EtcdPod::started);
    Optional<EtcdMember> second = world.find(other).flatMap(EtcdPod::started);
    return first.isPresent()
        && second.isPresent()
        && openNanos.containsKey(new Pair(first.get(), second.get()));
  }

  private boolean hasValidCertificates(String machine) {
    return world.find(machine).map(pod -> pod.certificates().areValid()).orElse(true);
  }

  /** Returns whether a member has a stream to a peer; true for itself. */
  public boolean isConnected(EtcdMember member, EtcdPeer peer) {
    return isOpenFor(0, member, peer);
  }

  /** Like {@link #isConnected}, for a stream that has lasted for 5 s. */
  boolean isHealthy(EtcdMember member, EtcdPeer peer) {
    return isOpenFor(HEALTHY_NANOS, member, peer);
  }

  private boolean isOpenFor(long nanos, EtcdMember member, EtcdPeer peer) {
    return peer.id() == member.id()
        || world
            .live(member.group())
            .filter(other -> other.id() == peer.id())
            .map(other -> openNanos.get(new Pair(member, other)))
            .anyMatch(since -> since != null && world.infrastructure().nowNanos() - since >= nanos);
  }

  /** Returns what the checks of a group see. */
  GroupLinks of(EtcdGroup group) {
    return new GroupLinks() {
      @Override
      public long nowNanos() {
        return world.infrastructure().nowNanos();
      }

      @Override
      public List<String> liveMembers() {
        return world.live(group).filter(EtcdMember::isFindable).map(EtcdMember::machine).toList();
      }

      @Override
      public boolean reaches(String from, String to) {
        return PeerLinks.this.reaches(from, to);
      }

      @Override
      public long obstructedNanos(String from, String to) {
        return world.infrastructure().network().obstructedNanos(from, to);
      }
    };
  }
}
