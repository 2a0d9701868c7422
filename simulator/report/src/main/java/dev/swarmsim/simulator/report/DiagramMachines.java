package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.disk.DiskFaultState;
import dev.swarmsim.simulator.machine.net.LinkId;
import dev.swarmsim.simulator.machine.net.LinkSet;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.diagram.DiagramWorkloads;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** Writes the rows about machines, links and containers: the facts, whatever managers report. */
final class DiagramMachines {
  private static final long POLL_NANOS = 1_000_000_000;

  /** Machines and containers polled per virtual second; a larger world is polled less often. */
  private static final int POLLED_PER_SECOND = 500;

  /** A machine with more containers is not read again for each task that it reports. */
  private static final int FEW_CONTAINERS = 100;

  /**
   * With more containers in the cluster, the reports of a machine are collected before it is read.
   */
  private static final int MANY_CONTAINERS = 2_000;

  private final Set<String> unread = new TreeSet<>();
  private long unreadDueNanos = Long.MAX_VALUE;
  private final DiagramRows rows;
  private final ClusterView look;
  private final Facts facts;
  private final DiagramWorkloads workloads;
  private final Runnable readAllContainers;
  private final Map<String, List<String>> containers = new HashMap<>();

  /** By machine, for those that have any. */
  private final Map<String, Map<Integer, String>> unlistedPorts = new TreeMap<>();

  private LinkSet slow;
  private WorldChange last = WorldChange.NONE;

  /** Only links of managers are written, so they are written again if the managers change. */
  private List<String> liveManagers = List.of();

  private long nextPollNanos;
  private int containerCount;

  DiagramMachines(DiagramRows rows, ClusterView look, Facts facts, DiagramWorkloads workloads) {
    this.facts = facts;
    this.workloads = workloads;
    this.rows = rows;
    this.look = look;
    this.readAllContainers =
        look.faults()
            .infrastructure()
            .changes()
            .ifChanged(
                EnumSet.of(WorldPart.MACHINES, WorldPart.CONTAINERS),
                () -> look.names().forEach(this::readContainers));
    this.slow = slowLinks().none();
    rows.set("names", "", look.names());
  }

  void changed(WorldChange change) {
    // A small world is read whole: containers of a stopped daemon end without a change of its
    // state.
    boolean few = change.machines().size() <= POLLED_PER_SECOND;
    for (String name : few ? change.machines().keySet() : change.changedSince(last)) {
      WorldChange.MachineState state = change.machines().get(name);
      rows.set(
          "machine",
          name,
          state == WorldChange.MachineState.WITHOUT_ENGINE ? "killed" : NodeStates.word(state));
      if (state != WorldChange.MachineState.UP) {
        readContainers(name);
      }
    }
    List<String> live = look.liveMembers();
    boolean sameManagers = !few && live.equals(liveManagers);
    if (!sameManagers || !change.cut().equals(last.cut())) {
      writeLinks("cut", change.cut().isEmpty(), change::isCut);
    }
    if (!sameManagers || !slowLinks().hasSameLinks(slow)) {
      writeSlowLinks();
    }
    liveManagers = live;
    last = change;
    pollSoon();
  }

  /** Called for each log line of a fault, because a delay causes no {@link WorldChange}. */
  @SuppressWarnings("ReferenceEquality") // The world returns the same set until a link changes.
  void readSlowLinks() {
    if (slowLinks() != slow) {
      writeSlowLinks();
    }
  }

  /** Writes the faults of the disks that hold a Raft log. */
  void readDisks(List<String> voters) {
    var faulty = new TreeMap<String, String>();
    for (String name : voters) {
      // A joining manager may have advertised an address instead of its name.
      if (last.machines().containsKey(name)) {
        diskFault(name).ifPresent(word -> faulty.put(name, word));
      }
    }
    rows.retain("disk", faulty.keySet());
    faulty.forEach((name, word) -> rows.set("disk", name, word));
  }

  private Optional<String> diskFault(String name) {
    DiskFaultState disk = look.faults().infrastructure().machine(name).disk().faults();
    if (disk.stalled()) {
      return Optional.of("stalled");
    } else if (disk.failsNextCall()) {
      return Optional.of("failing");
    } else if (disk.limited()) {
      return Optional.of("full");
    }
    return disk.isSlow() ? Optional.of("slow") : Optional.empty();
  }

  private void writeSlowLinks() {
    slow = slowLinks();
    writeLinks("slow", slow.isEmpty(), (from, to) -> slow.contains(new LinkId(from, to)));
  }

  private LinkSet slowLinks() {
    return look.faults().links().slowLinks();
  }

  /** Omits links between workers: the diagram does not draw them, and their number is quadratic. */
  private void writeLinks(String kind, boolean none, BiPredicate<String, String> contains) {
    var targets = new TreeMap<String, List<String>>();
    if (!none) {
      List<String> all = look.names().stream().sorted().toList();
      List<String> managers = all.stream().filter(look::holdsMember).toList();
      for (String from : all) {
        for (String to : look.holdsMember(from) ? all : managers) {
          if (contains.test(from, to)) {
            targets.computeIfAbsent(from, _ -> new ArrayList<>()).add(to);
          }
        }
      }
    }
    rows.retain(kind, targets.keySet());
    targets.forEach((from, to) -> rows.set(kind, from, to));
  }

  /** Called when a machine has reported the start or end of a task. */
  void reported(String name) {
    if (!containers.containsKey(name) || containers.get(name).size() > FEW_CONTAINERS) {
      pollSoon();
    } else if (containerCount <= MANY_CONTAINERS) {
      readContainers(name);
    } else {
      unreadDueNanos = Math.min(unreadDueNanos, look.nowNanos() + POLL_NANOS / 5);
      unread.add(name);
    }
  }

  boolean hasUnreadDue(long timeNanos) {
    return timeNanos >= unreadDueNanos;
  }

  /** Reads the machines whose reports were collected. */
  void readUnread() {
    unread.forEach(this::readContainers);
    unread.clear();
    unreadDueNanos = Long.MAX_VALUE;
  }

  /** Called when a container has started or ended. A small world is read at its next event. */
  void containersChanged() {
    if (containerCount + containers.size() <= FEW_CONTAINERS) {
      nextPollNanos = look.nowNanos();
    } else {
      pollSoon();
    }
  }

  void pollSoon() {
    nextPollNanos = Math.min(nextPollNanos, look.nowNanos() + POLL_NANOS / 5);
  }

  long nextPollNanos() {
    return nextPollNanos;
  }

  boolean isPollDue(long timeNanos) {
    return timeNanos >= nextPollNanos;
  }

  /** Reads all containers, because without a quorum no commit reports their changes. */
  void poll() {
    readAllContainers.run();
    long size = containers.size() + (long) containerCount;
    nextPollNanos = look.nowNanos() + POLL_NANOS * (1 + size / POLLED_PER_SECOND);
  }

  /** Returns the open ports that the managers do not know, for each machine that has any. */
  Map<String, Map<Integer, String>> unlistedPorts() {
    return unlistedPorts;
  }

  private void readUnlisted(String name) {
    List<String> standalone = look.standaloneContainers(name);
    boolean listed = facts.node(name) != Facts.NodeState.NONE;
    var ports = new TreeMap<Integer, String>();
    if (!listed || !standalone.isEmpty()) {
      ports.putAll(look.openPorts(name));
      ports.values().removeIf(owner -> listed && !standalone.contains(owner));
    }
    unlistedPorts.compute(name, (_, _) -> ports.isEmpty() ? null : ports);
    if (!standalone.isEmpty()) {
      rows.set("standalone", name, standalone);
    } else if (rows.has("standalone", name)) {
      rows.remove("standalone", name);
    }
  }

  private void readContainers(String name) {
    readUnlisted(name);
    List<String> now = look.runningUnits(name);
    List<String> before = Objects.requireNonNullElse(containers.put(name, now), List.of());
    if (now.equals(before)) {
      return;
    }
    containerCount += now.size() - before.size();
    before.forEach(task -> workloads.container(task, -1));
    now.forEach(task -> workloads.container(task, 1));
    var counts = new TreeMap<String, Integer>();
    now.forEach(task -> counts.merge(task, 1, Integer::sum));
    before.stream()
        .filter(task -> !counts.containsKey(task))
        .forEach(task -> rows.remove("containers", name + " " + task));
    counts.forEach((task, count) -> rows.set("containers", name + " " + task, count));
  }
}
