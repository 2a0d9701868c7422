package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.agent.AgentState;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.WriteJournal;
import dev.swarmsim.simulator.swarm.world.manager.MemberOpener;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import dev.swarmsim.simulator.swarm.world.node.NodeCertificate;
import dev.swarmsim.simulator.swarm.world.node.RaftGroups;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Copies and restores a manager's {@code /var/lib/docker/swarm}: its Raft log, identity,
 * certificate and tasks.
 *
 * <p>The log keeps the manager's IP address, so one that is restored on another machine cannot be
 * reached (moby issue 34306). A restored log begins a new Raft group; see {@link
 * RaftGroups#areSeparated}. But a copy that returns to its machine before its member has run again
 * has forgotten nothing, so that member stays in its group.
 */
final class Backups {
  /**
   * One backup.
   *
   * @param address the manager's address in the simulated network
   * @param ip its IP address in the Raft membership
   * @param commit the last entry that its member knew to be committed
   * @param starts how often its member had started; -1 if it was running
   * @param later the objects that have changed since, such as "service web", each with what
   *     happened to it
   */
  record Copy(
      String name,
      String address,
      String ip,
      int port,
      SavedNode node,
      NodeCertificate certificate,
      String rootDigest,
      Optional<AgentState> tasks,
      DurableState log,
      long commit,
      int starts,
      SortedMap<String, String> later) {}

  /**
   * A restore.
   *
   * @param lost the changes that the backup lacks, such as "service web was created"
   */
  record Restored(Copy copy, List<String> lost) {}

  private record Copied(String what, int entries) implements FaultEffect {
    @Override
    public String describe() {
      return "%s, with a log of length %s".formatted(what, entries);
    }
  }

  private final Infrastructure infrastructure;
  private final Machines machines;
  private final RaftGroups groups;
  private final SortedMap<String, Copy> copies = new TreeMap<>();
  private final Set<String> inFiles = new TreeSet<>();
  private final SortedMap<String, Restored> restoredOn = new TreeMap<>();

  Backups(Infrastructure infrastructure, Machines machines, RaftGroups groups) {
    this.infrastructure = infrastructure;
    this.machines = machines;
    this.groups = groups;
  }

  /** Returns the latest restore of each machine. */
  SortedMap<String, Restored> restored() {
    return Collections.unmodifiableSortedMap(restoredOn);
  }

  void keptInFiles(String name) {
    inFiles.add(name);
  }

  boolean anyInFiles() {
    return !inFiles.isEmpty();
  }

  Optional<Copy> find(String name) {
    return Optional.ofNullable(copies.get(name));
  }

  /** Returns the backups that lie outside the machines. */
  List<Copy> named() {
    return copies.values().stream().filter(copy -> !inFiles.contains(copy.name())).toList();
  }

  void backUp(String hostname, String name, Injection injection) {
    Machine machine = machines.named(hostname);
    Optional<SavedNode> node =
        machine.saved().filter(saved -> saved.manager() && saved.raftId() != 0);
    if (!machine.powered() || node.isEmpty()) {
      injection.miss(
          hostname,
          hostname
              + (machine.powered()
                  ? " is not a manager; only managers store the swarm's state"
                  : " is off; restart it first"));
      return;
    }
    try {
      DurableState log =
          MemberOpener.copy(
              machine,
              new MemberId(node.get().raftId()),
              infrastructure.randomNow("backup", hostname));
      copies.put(
          name,
          new Copy(
              name,
              machine.address(),
              machine.ip().registered(),
              machine.port(),
              node.get(),
              machine.certificate().orElseThrow(),
              machine.rootDigest(),
              machine.agentState(),
              log,
              Math.max(machine.commit().index(), log.hardState().commit()),
              machine.daemon().isPresent() ? -1 : groups.starts(new MemberId(node.get().raftId())),
              new TreeMap<>()));
      report(injection, "the swarm state of %s is saved as \"%s\"".formatted(hostname, name), log);
    } catch (CorruptLogException | DiskException e) {
      injection.miss(
          hostname, "the Raft log of %s cannot be read: %s".formatted(hostname, e.getMessage()));
    }
  }

  private static void report(Injection injection, String what, DurableState log) {
    injection.log(what);
    injection.add(new Copied(what, log.entries().size()));
  }

  void restore(String hostname, String name, Injection injection) {
    Machine machine = machines.named(hostname);
    Copy copy = copies.get(name);
    Optional<String> obstacle = obstacle(machine, name);
    if (obstacle.isPresent()) {
      injection.miss(hostname, obstacle.get());
      return;
    }
    Optional<SimProcess> daemon = machine.daemon();
    daemon.ifPresent(process -> infrastructure.kill(hostname, process));
    machine.containers().forgetTasks();
    machine.saved(Optional.empty());
    try {
      install(copy, machine);
      if (!isCurrent(copy, machine)) {
        List<String> lost =
            copy.later().entrySet().stream()
                .map(change -> change.getKey() + " was " + change.getValue())
                .toList();
        restoredOn.put(hostname, new Restored(copy, lost));
      }
      report(
          injection, "\"%s\" replaces the swarm state of %s".formatted(name, hostname), copy.log());
    } catch (DiskException e) {
      injection.miss(
          hostname,
          "the disk of %s failed, and it has no swarm state now: %s"
              .formatted(hostname, e.getMessage()));
    }
    if (daemon.isPresent()) {
      infrastructure.start(hostname, NodeSoftware.Start.AFTER_KILL);
    }
    infrastructure.changed();
  }

  private Optional<String> obstacle(Machine machine, String name) {
    Copy copy = copies.get(name);
    if (copy == null) {
      return Optional.of(
          "there is no backup \"%s\"; %s"
              .formatted(
                  name,
                  copies.isEmpty()
                      ? "make one with the step \"backup\""
                      : "the backups are: " + String.join(", ", copies.keySet())));
    }
    if (!machine.powered()) {
      return Optional.of(machine.hostname() + " is off; restart or replace it first");
    }
    Machine origin = machines.at(copy.address());
    return Optional.of(
            "the simulated nodes know that address as %1$s; to keep it, replace %1$s and restore the backup there"
                .formatted(origin.hostname()))
        .filter(_ -> origin != machine && machine.ip().has(copy.ip()));
  }

  boolean isCurrent(Copy copy, Machine machine) {
    return machines.at(copy.address()) == machine
        && copy.starts() == groups.starts(new MemberId(copy.node().raftId()));
  }

  private void install(Copy copy, Machine machine) {
    var id = new MemberId(copy.node().raftId());
    machine.listensOn(copy.port());
    MemberOpener.replace(machine, id, moved(copy.log(), id, machine.address()));
    List<Peer> managers =
        copy.node().managers().stream()
            .map(peer ->
                peer.getAddress().equals(copy.address())
                    ? peer.toBuilder().setAddress(machine.address()).build()
                    : peer)
            .toList();
    String group = isCurrent(copy, machine) ? copy.node().group() : groups.restore(id);
    if (!group.equals(copy.node().group())) {
      groups.forked(group, copy.node().group(), copy.commit());
    }
    machine.saved(Optional.of(copy.node().withMember(id.value(), group).withManagers(managers)));
    machine.commit().append(copy.commit());
    machine.commit().flush();
    machine.certificate(copy.certificate());
    machine.rootDigest(copy.rootDigest());
    copy.tasks().ifPresent(machine::agentState);
    machine.ip().restore(copy.ip());
  }

  /** Gives a member another address in the simulated network, which routes by host name. */
  private static DurableState moved(DurableState log, MemberId id, String address) {
    UnaryOperator<List<Member>> members =
        all ->
            all.stream()
                .map(member ->
                    member.id().equals(id) ? new Member(id, address, member.name()) : member)
                .toList();
    UnaryOperator<Configuration> change =
        old ->
            new Configuration(
                members.apply(old.voters()),
                members.apply(old.outgoing()),
                members.apply(old.learners()),
                members.apply(old.demoted()),
                old.leavesItself());
    return new DurableState(
        log.hardState(),
        log.snapshot()
            .map(old -> new Snapshot(old.last(), change.apply(old.configuration()), old.data())),
        log.entries().stream()
            .map(entry ->
                entry.payload() instanceof Entry.Membership(var old)
                    ? new Entry(
                        entry.index(), entry.term(), new Entry.Membership(change.apply(old)))
                    : entry)
            .toList());
  }

  /** Notes the changes of a transaction in the journal, and for each backup that lacks it. */
  void committed(String group, StoreCommit commit) {
    var version = new DataVersion(QuorumMember.number(group), commit.index());
    commit.events().forEach(event -> journal(event, version));
    for (Copy copy : copies.values()) {
      if (commit.index() > copy.commit()
          && commit.store().get(ObjectKind.CLUSTER, copy.node().clusterId()).isPresent()) {
        commit.events().forEach(event -> note(event, copy.later()));
      }
    }
  }

  /** Nodes, tasks and Docker's own networks come and go without a user's write. */
  private <T> void journal(StoreEvent<T> event, DataVersion version) {
    T object = event.object();
    if (event.kind() == ObjectKind.TASK
        || object instanceof Node
        || object instanceof Cluster
        || (object instanceof Network network
            && (network.getSpec().getIngress() || Networks.isPredefined(network)))) {
      return;
    }
    String name = event.kind().noun() + " " + event.kind().name(object);
    if (event.after().isEmpty()) {
      groups.journal().wrote(version, name, WriteJournal.Verb.REMOVED);
    } else if (event.before().isEmpty()) {
      groups.journal().wrote(version, name, WriteJournal.Verb.CREATED);
    } else if (!settings(event.before().get()).equals(settings(object))) {
      groups.journal().wrote(version, name, WriteJournal.Verb.CHANGED);
    }
  }

  private static <T> void note(StoreEvent<T> event, Map<String, String> later) {
    if (event.kind() == ObjectKind.TASK) {
      return;
    }
    T object = event.object();
    // A node reports its host name only after it was created.
    String name =
        object instanceof Node node
            ? node.getDescription().getHostname()
            : event.kind().name(object);
    String key = event.kind().noun() + " " + name;
    boolean named =
        object instanceof Node
            && event
                .before()
                .filter(old -> ((Node) old).getDescription().getHostname().isEmpty())
                .isPresent();
    if (name.isEmpty()) {
      return;
    }
    if (event.after().isEmpty()) {
      later.compute(key, (_, earlier) -> "created".equals(earlier) ? null : "removed");
    } else if (event.before().isEmpty() || named) {
      later.merge(key, "created", (_, _) -> "replaced");
    } else if (!settings(event.before().get()).equals(settings(object))) {
      later.putIfAbsent(key, "changed");
    }
  }

  /** Returns the part of an object that users change. */
  private static Object settings(Object object) {
    return switch (object) {
      case Service service -> service.getSpec();
      case Node node -> node.getSpec();
      case Cluster cluster -> cluster.getSpec();
      default -> "";
    };
  }
}
