package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.simulator.kube.plane.StoreHistory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Creates the data of a member: for a new cluster, a join, a restore or a forced cluster. It
 * follows {@code etcdserver/bootstrap.go} and {@code etcdutl} 3.6, and throws their errors as
 * {@link EtcdException}.
 */
final class EtcdBootstrap {
  /** What makes several members begin the same log. */
  private record Beginning(Optional<DatabaseCopy> copy, long bump, long clusterId) {}

  /** A group, and those of its first members that have no data yet. */
  private record Forming(EtcdGroup group, DurableState first, Set<Long> missing) {}

  private final EtcdGroups world;

  /** Never iterated. */
  private final Map<Beginning, Forming> forming = new HashMap<>();

  EtcdBootstrap(EtcdGroups world) {
    this.world = world;
  }

  /** With kubeadm the first member begins alone, so its id decides that of the cluster. */
  void form(List<String> machines) {
    var peers = new ArrayList<EtcdPeer>();
    var cluster = new StringJoiner(",");
    for (String machine : machines) {
      String url = world.urls().peerUrl(machine);
      long id = EtcdUrls.id(url + (peers.isEmpty() ? EtcdFlags.DEFAULT_TOKEN : "joined"));
      peers.add(
          new EtcdPeer(
              world.nextNumber(), id, url, machine, world.urls().clientUrl(machine), false));
      cluster.add(machine + "=" + url);
      EtcdPod pod = world.pod(machine);
      pod.install(
          peers.size() == 1 ? pod.defaultFlags() : pod.defaultFlags().joining(cluster.toString()));
    }
    var table = new MemberTable(peers, List.of());
    EtcdGroup group = world.add(world.events().shown(), clusterId(peers.subList(0, 1)), table);
    DurableState first = DurableState.founding(configuration(table));
    for (EtcdPeer peer : peers) {
      world.pod(peer.name()).create(EtcdFlags.DEFAULT_DATA_DIR, group, peer, first);
    }
  }

  private static long clusterId(List<EtcdPeer> members) {
    return EtcdUrls.id(members.stream().map(EtcdPeer::hexId).sorted().toList().toString());
  }

  private Configuration configuration(MemberTable table) {
    return Configuration.of(table.members().stream().map(world.urls()::raftMember).toList());
  }

  /** Gives a pod the data for a start with an empty directory. */
  DataDirectory blank(EtcdPod pod, EtcdFlags flags) {
    if (flags.text(EtcdFlags.STATE).equals("existing")) {
      return join(pod, flags);
    }
    long id = EtcdUrls.id(ownUrl(flags) + flags.text(EtcdFlags.TOKEN));
    if (peerOf(pod, flags)
        .flatMap(peer -> peer.table().member(id))
        .filter(known -> !known.clientUrl().isEmpty())
        .isPresent()) {
      throw new EtcdException(
          "member %s has already been bootstrapped".formatted(Long.toHexString(id)));
    }
    return found(
        pod, flags, Optional.empty(), 0, "the start of etcd without data on " + pod.machine());
  }

  private String ownUrl(EtcdFlags flags) {
    String url =
        world.urls().cluster(flags.text(EtcdFlags.CLUSTER)).get(flags.text(EtcdFlags.NAME));
    if (url == null) {
      throw new EtcdException(
          "couldn't find local name \"%s\" in the initial cluster configuration"
              .formatted(flags.text(EtcdFlags.NAME)));
    }
    return url;
  }

  /** Returns the member that responds to a new one's question for the members. */
  private Optional<EtcdMember> peerOf(EtcdPod pod, EtcdFlags flags) {
    return world.urls().cluster(flags.text(EtcdFlags.CLUSTER)).values().stream()
        .flatMap(url ->
            world.urls().peerMachine(url).flatMap(world::find).flatMap(EtcdPod::live).stream())
        .filter(peer -> world.links().reaches(pod.machine(), peer.machine()))
        .filter(peer -> world.links().reaches(peer.machine(), pod.machine()))
        .filter(peer -> peer.appliedIndex() > 0)
        .findFirst();
  }

  private DataDirectory join(EtcdPod pod, EtcdFlags flags) {
    String ownUrl = ownUrl(flags);
    EtcdMember peer =
        peerOf(pod, flags)
            .orElseThrow(() ->
                new EtcdException(
                    "cannot fetch cluster info from peer urls: could not retrieve cluster"
                        + " information from the given URLs"));
    Collection<String> given = world.urls().cluster(flags.text(EtcdFlags.CLUSTER)).values();
    List<EtcdPeer> members = peer.table().members();
    if (members.size() != given.size()) {
      throw new EtcdException("error validating peerURLs: member count is unequal");
    }
    for (EtcdPeer member : members) {
      if (!given.contains(member.peerUrl())) {
        throw new EtcdException(
            "error validating peerURLs: PeerURLs: no match found for existing member (%s, [%s])"
                .formatted(member.hexId(), member.peerUrl()));
      }
    }
    EtcdPeer self =
        members.stream()
            .filter(member -> member.peerUrl().equals(ownUrl))
            .findFirst()
            .orElseThrow();
    return pod.create(flags.text(EtcdFlags.DATA_DIR), peer.group(), self, DurableState.EMPTY);
  }

  /**
   * Gives a pod the data of a first member of a cluster. Members with the same copy and the same
   * flags begin the same group.
   *
   * @param copy empty for a store without keys
   */
  DataDirectory found(
      EtcdPod pod, EtcdFlags flags, Optional<DatabaseCopy> copy, long bump, String origin) {
    String ownUrl = ownUrl(flags);
    String advertised = world.urls().canonical(flags.text(EtcdFlags.PEER_URL));
    if (!ownUrl.equals(advertised)) {
      throw new EtcdException(
          "--initial-cluster has %s=%s but missing from --initial-advertise-peer-urls=%s"
              .formatted(flags.text(EtcdFlags.NAME), ownUrl, advertised));
    }
    String token = flags.text(EtcdFlags.TOKEN);
    var peers = new ArrayList<EtcdPeer>();
    world
        .urls()
        .cluster(flags.text(EtcdFlags.CLUSTER))
        .forEach((name, url) ->
            peers.add(
                new EtcdPeer(world.nextNumber(), EtcdUrls.id(url + token), url, name, "", false)));
    long id = EtcdUrls.id(ownUrl + token);
    var beginning = new Beginning(copy, bump, clusterId(peers));
    Forming known = forming.get(beginning);
    if (known == null || !known.missing().contains(id)) {
      copy.ifPresent(saved -> verify(pod, saved.history(), saved.store()));
      known = begin(beginning, new MemberTable(peers, List.of()), origin);
      forming.put(beginning, known);
    }
    known.missing().remove(id);
    EtcdPeer self = known.group().firstTable().member(id).orElseThrow();
    return pod.create(flags.text(EtcdFlags.DATA_DIR), known.group(), self, known.first());
  }

  private Forming begin(Beginning beginning, MemberTable table, String origin) {
    RevisionStore saved = beginning.copy().map(DatabaseCopy::store).orElseGet(RevisionStore::new);
    RevisionStore store = beginning.bump() == 0 ? saved : saved.bumped(beginning.bump());
    EtcdGroup group =
        world.add(
            history(origin, beginning.copy().map(DatabaseCopy::history), saved.revision(), store),
            beginning.clusterId(),
            table);
    var missing = new TreeSet<Long>();
    table.members().forEach(member -> missing.add(member.id()));
    return new Forming(
        group, logOf(new EtcdState(store, table), new LogPosition(missing.size(), 1)), missing);
  }

  /** Lets the checks of a history see the keys that another one takes from it. */
  private static void verify(EtcdPod pod, StoreHistory parent, RevisionStore store) {
    parent.check(check -> check.loaded(pod.machine(), store.revision(), store.entries()));
  }

  private StoreHistory history(
      String origin, Optional<StoreHistory> parent, long forkRevision, RevisionStore store) {
    if (world.all().size() >= EtcdGroups.MAX_GROUPS) {
      throw EtcdException.lacking(
          "swarmsim simulates at most %d restored or forced clusters in one run"
              .formatted(EtcdGroups.MAX_GROUPS));
    }
    return world.events().begin(origin, parent, forkRevision, store);
  }

  DurableState logOf(EtcdState state, LogPosition last) {
    return new DurableState(
        new HardState(last.term(), Optional.empty(), last.index()),
        Optional.of(new Snapshot(last, configuration(state.table()), state.encode())),
        List.of());
  }

  /**
   * Gives a pod the data for {@code --force-new-cluster}: it drops the entries that it does not
   * know to be committed, and removes all other members. Its own id and the cluster's stay.
   */
  DataDirectory forced(EtcdPod pod, EtcdFlags flags, DataDirectory data, String origin) {
    DataDirectory.Committed committed = data.read();
    MemberTable table = committed.state().table();
    Optional<EtcdPeer> self = table.member(data.self().id());
    if (table.removed().contains(data.self().id())) {
      throw new EtcdException(EtcdMember.REMOVED);
    } else if (self.filter(EtcdPeer::learner).isPresent()) {
      throw new EtcdException("panic: removed all voters");
    }
    RevisionStore store = committed.state().store();
    verify(pod, data.group().history(), store);
    MemberTable alone = table.forcedBy(self.orElse(data.self()).numbered(world.nextNumber()));
    StoreHistory history =
        history(origin, Optional.of(data.group().history()), store.revision(), store);
    EtcdGroup group = world.add(history, data.group().clusterId(), alone);
    // etcd appends one entry for each member that it removes.
    var last =
        new LogPosition(
            committed.last().index() + table.members().size(),
            Math.max(1, committed.last().term()));
    DataDirectory forced =
        pod.create(
            flags.text(EtcdFlags.DATA_DIR),
            group,
            alone.members().getFirst(),
            logOf(new EtcdState(store, alone), last));
    forced.formerPeers(
        Stream.concat(data.formerPeers().stream(), table.members().stream()).distinct().toList());
    return forced;
  }
}
