package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.kube.plane.PlaneEvents;
import dev.swarmsim.simulator.kube.plane.StoreHistory;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.scenario.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All of etcd in one world: its groups, the pod on each machine, and the links between those. */
public final class EtcdGroups {
  /** Each group keeps its objects for the checks, so their number is limited. */
  public static final int MAX_GROUPS = 100;

  private static final int DEFAULT_SNAPSHOT_EVERY = Settings.docker().snapshotEvery();

  private final Infrastructure infrastructure;
  private final PlaneEvents events;
  private final RaftMembers members;
  private final Consumer<CheckFailure> failures;
  private final Supplier<List<String>> controlPlanes;
  private final EtcdUrls urls;
  private final int snapshotEvery;
  private final RaftConfig config;
  private final PeerLinks links;
  private final EtcdBootstrap bootstrap = new EtcdBootstrap(this);
  private final AddedMembers added = new AddedMembers();
  private final SnapshotFiles snapshots = new SnapshotFiles();
  private final List<EtcdGroup> groups = new ArrayList<>();
  private final Map<String, EtcdPod> pods = new LinkedHashMap<>();
  private final DirectoryCopies copies = new DirectoryCopies();
  private Optional<Function<String, HostFiles>> machineFiles = Optional.empty();
  private Runnable onRoleChange = () -> {};
  private long lastNumber;
  private long writesWithoutSpace;

  /**
   * Creates a world without a group.
   *
   * @param network whether the network passes packets between the peer ports of two machines
   */
  public EtcdGroups(
      Infrastructure infrastructure,
      Settings settings,
      RaftMembers members,
      PlaneEvents events,
      BiPredicate<String, String> network,
      Supplier<List<String>> controlPlanes,
      Consumer<CheckFailure> failures) {
    this.infrastructure = infrastructure;
    this.events = events;
    this.members = members;
    this.controlPlanes = controlPlanes;
    this.failures = failures;
    this.urls = new EtcdUrls(infrastructure);
    this.snapshotEvery = settings.snapshotEvery();
    this.links = new PeerLinks(this, network);
    this.config =
        settings
            .ofEtcd()
            .but()
            .maxMessageBytes(2 << 20)
            .entriesForSlowFollowers(snapshotEvery / 2)
            // etcd has its own rule for this, which can be switched off.
            .guardRemovals(false)
            .build();
  }

  /** Makes data directories and snapshots files of their machines. Call it before {@link #form}. */
  public void keepDataIn(Function<String, HostFiles> files) {
    machineFiles = Optional.of(files);
  }

  DataDirectories directoriesOf(EtcdPod pod) {
    return machineFiles
        .<DataDirectories>map(files -> new EtcdFiles(this, pod, files.apply(pod.machine())))
        .orElseGet(DataDirectories.ByName::new);
  }

  DirectoryCopies copies() {
    return copies;
  }

  /** Sets the listener that is called when a member gets another role or leader. */
  public void onRoleChange(Runnable listener) {
    onRoleChange = listener;
  }

  void roleChanged() {
    onRoleChange.run();
  }

  /** Returns whether a member can confirm a read with a quorum, as its health checks do. */
  public boolean confirmsReads(EtcdMember member) {
    Optional<EtcdMember> leader =
        leaderOf(member.group())
            .filter(one -> member.raft().leader().equals(Optional.of(one.raft().id())));
    if (leader.isEmpty()
        || !member.isReady()
        || member.isLearner()
        || !responds(leader.get(), member)) {
      return false;
    }
    List<EtcdPeer> voters = leader.get().table().voters();
    long responding =
        live(member.group())
            .filter(one -> voters.stream().anyMatch(voter -> voter.id() == one.id()))
            .filter(one -> responds(leader.get(), one))
            .count();
    return responds(leader.get(), leader.get())
        && responding >= config.quorumRule().quorum(voters.size());
  }

  private boolean responds(EtcdMember leader, EtcdMember member) {
    return !member.isPaused()
        && !infrastructure.machine(member.machine()).disk().faults().stalled()
        && (leader == member
            || (member.isFindable()
                && links.reaches(leader.machine(), member.machine())
                && links.reaches(member.machine(), leader.machine())));
  }

  /** Gives machines the members that {@code kubeadm init} and {@code join} would leave on them. */
  public void form(List<String> machines) {
    bootstrap.form(machines);
  }

  /** Lets the first group begin with these keys. Call it before any member starts. */
  public void beginWith(List<StoreTransaction.Put> puts, String machine) {
    EtcdGroup first = groups.getFirst();
    first.beginWith(puts);
    first
        .firstState()
        .store()
        .entries()
        .forEach(change -> events.applied(first.history(), machine, change));
  }

  EtcdGroup add(StoreHistory history, long clusterId, MemberTable table) {
    // Each member adds its own election timeout when it starts.
    var group = new EtcdGroup(history, clusterId, table, RaftChecks.all(0, failures));
    groups.add(group);
    return group;
  }

  List<EtcdGroup> all() {
    return Collections.unmodifiableList(groups);
  }

  /** Returns whether a restore, a forced start or an empty one has ever begun another group. */
  public boolean areSeveral() {
    return groups.size() > 1;
  }

  /** Returns the group whose objects the cluster shows. */
  public EtcdGroup shown() {
    return groups.get(events.shown().number() - 1);
  }

  /**
   * Turns to a group that commits for an API server, if the shown one has no leader or no API
   * server. Of two that work, one with the cluster's data comes before one that began empty, and
   * then the newer one.
   */
  void committed(EtcdGroup group) {
    EtcdGroup shown = shown();
    if (group == shown || !hasServer(group)) {
      return;
    }
    boolean preferred =
        group.history().beganEmpty() == shown.history().beganEmpty()
            ? group.history().number() > shown.history().number()
            : shown.history().beganEmpty();
    // An election is no reason to turn to a group without the data.
    boolean lost =
        group.history().beganEmpty()
            ? live(shown).count() <= shown.table().voters().size() / 2
            : leaderOf(shown).isEmpty();
    if (preferred || lost || !hasServer(shown)) {
      events.show(group.history());
    }
  }

  /** An API server uses only the member on its own machine. */
  private boolean hasServer(EtcdGroup group) {
    return controlPlanes.get().stream()
        .anyMatch(name -> pod(name).group().equals(Optional.of(group)));
  }

  /** Returns whether a machine's etcd belongs to another group, which no API server uses. */
  public boolean isStray(String machine) {
    return otherGroup(machine).filter(group -> !hasServer(group)).isPresent();
  }

  /** Like {@link #isStray}, or its group began empty and the cluster shows another. */
  public boolean isOutsider(String machine) {
    return otherGroup(machine)
        .filter(group -> group.history().beganEmpty() || !hasServer(group))
        .isPresent();
  }

  private Optional<EtcdGroup> otherGroup(String machine) {
    return groups.size() == 1
        ? Optional.empty()
        : find(machine).flatMap(EtcdPod::group).filter(group -> group != shown());
  }

  /** Returns the leader of a group with the highest term, unless it is paused. */
  public Optional<EtcdMember> leaderOf(EtcdGroup group) {
    return live(group)
        .filter(member -> member.raft().role() == Effect.Role.LEADER)
        .max(Comparator.comparingLong(member -> member.raft().term()));
  }

  /**
   * Returns a test of whether the members that a leader reaches have all entries applied so far.
   */
  public BooleanSupplier caughtUp() {
    var behind = new LinkedHashMap<EtcdMember, Long>();
    for (EtcdGroup group : groups) {
      long index = live(group).mapToLong(EtcdMember::appliedIndex).max().orElse(0);
      live(group).filter(this::isReachedByLeader).forEach(member -> behind.put(member, index));
    }
    return () ->
        behind.entrySet().stream().allMatch(one -> one.getKey().appliedIndex() >= one.getValue());
  }

  private boolean isReachedByLeader(EtcdMember member) {
    return leaderOf(member.group())
        .flatMap(leader ->
            leader.table().member(member.id()).filter(peer -> links.isConnected(leader, peer)))
        .isPresent();
  }

  /** Returns the members of a group that run and are not paused. */
  Stream<EtcdMember> live(EtcdGroup group) {
    return pods.values().stream()
        .flatMap(pod -> pod.live().stream())
        .filter(member -> member.group() == group);
  }

  /** Returns etcd on a machine, which may have neither a manifest nor data. */
  public EtcdPod pod(String machine) {
    return pods.computeIfAbsent(machine, name -> new EtcdPod(this, name));
  }

  /** Like {@link #pod}; empty if nothing has ever used etcd on that machine. */
  public Optional<EtcdPod> find(String machine) {
    return Optional.ofNullable(pods.get(machine));
  }

  /** Returns the pods that have been asked for, in that order. */
  public Collection<EtcdPod> pods() {
    return Collections.unmodifiableCollection(pods.values());
  }

  /** Names the directories of all machines that have objects of the cluster, the latest first. */
  public List<String> copiesOfCluster() {
    return pods.values().stream()
        .flatMap(EtcdPod::copiesOfCluster)
        .sorted(
            Comparator.comparingInt(EtcdPod.Copy::history)
                .thenComparingLong(EtcdPod.Copy::appliedIndex)
                .reversed())
        .map(EtcdPod.Copy::name)
        .toList();
  }

  /** Returns the snapshots and copied databases among the files of a machine. */
  public List<StoredDatabase> copiesIn(FileStore files) {
    return EtcdFiles.copiesIn(this, files);
  }

  /** Returns a group by the number of its history. */
  public EtcdGroup group(long number) {
    return groups.get((int) number - 1);
  }

  /** Notifies the links and the checks that machines, processes or links have changed. */
  public void changed() {
    links.update();
    groups.forEach(group -> group.checks().changed(links.of(group)));
  }

  public void skipped(long fromNanos, long toNanos) {
    groups.forEach(group -> group.checks().skipped(fromNanos, toNanos));
  }

  public PeerLinks links() {
    return links;
  }

  public EtcdUrls urls() {
    return urls;
  }

  public AddedMembers added() {
    return added;
  }

  public SnapshotFiles snapshots() {
    return snapshots;
  }

  public Infrastructure infrastructure() {
    return infrastructure;
  }

  /** Returns the configuration of a member whose flags have not been changed. */
  public RaftConfig config() {
    return config;
  }

  /** Returns an id for Raft that no member of any group has had. */
  public long nextNumber() {
    return ++lastNumber;
  }

  EtcdBootstrap bootstrap() {
    return bootstrap;
  }

  PlaneEvents events() {
    return events;
  }

  RaftMembers members() {
    return members;
  }

  /**
   * Returns the number of entries between snapshots. A snapshot costs as much as the store is
   * large, so by default a large store has them less often.
   */
  int snapshotEvery(int keys) {
    return snapshotEvery == DEFAULT_SNAPSHOT_EVERY
        ? Math.max(snapshotEvery, 3 * keys)
        : snapshotEvery;
  }

  /** Returns how many writes have failed for lack of space. */
  public long writesWithoutSpace() {
    return writesWithoutSpace;
  }

  void countWriteWithoutSpace() {
    writesWithoutSpace++;
  }
}
