package dev.swarmsim.simulator.check;

import dev.swarmsim.simulator.machine.check.GroupLinks;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.check.RaftRule;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.StepReaders;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Registry of all checks, and dispatcher of events to those that a scenario enables.
 *
 * <p>Each Raft group has its own check instances. A swarm has one group until {@code
 * --force-new-cluster} creates another.
 */
public final class Checks {
  /**
   * A row of the registry.
   *
   * @param name the name in scenarios and reports; must equal {@link Check#name}
   * @param about one-line description for {@code swarmsim list checks}
   */
  public record Kind(String name, String about, Check.Factory factory) {}

  /** The checks of Swarm's objects, in report order. Add a row here to register a new check. */
  private static final List<Kind> OF_SWARM =
      List.of(
          new Kind(
              "acknowledged-writes-last",
              "acknowledged writes survive crashes and elections",
              AcknowledgedWritesLast::new),
          new Kind(
              "applied-once",
              "an acknowledged request is applied exactly once, even if it was retried",
              AppliedOnce::new),
          new Kind(
              "task-lifecycle",
              "a task's states only go forward, and it never changes its node",
              TaskLifecycle::new),
          new Kind(
              "task-transitions",
              "a task's observed state changes only as the task model allows, and an assigned task"
                  + " has a node",
              TaskTransitions::new),
          new Kind(
              "tasks-have-services",
              "tasks are only created for existing services",
              TasksHaveServices::new),
          new Kind(
              "one-task-per-slot",
              "a slot, or a node of a global service, has at most one desired task",
              OneTaskPerSlot::new),
          new Kind(
              "services-are-whole",
              "no service has too few or too many desired tasks for more than a minute",
              ServicesAreWhole::new),
          new Kind(
              "no-overcommit",
              "the reservations on a node fit into it whenever a task is assigned",
              NoOvercommit::new),
          new Kind(
              "unique-ports",
              "a host port is unique on its node, an ingress port in the swarm",
              UniquePorts::new),
          new Kind(
              "unique-addresses",
              "an address of a network belongs to one owner",
              UniqueAddresses::new),
          new Kind(
              "history-limit",
              "a slot keeps no more tasks than the history limit",
              HistoryLimit::new),
          new Kind(
              "agents-in-session",
              "a node is marked down only after its heartbeat timeout; stale sessions are rejected",
              AgentsInSession::new),
          new Kind(
              MemberOwner.CHECK,
              "a running manager's Raft member belongs to that node",
              (_, _) -> () -> MemberOwner.CHECK));

  /** The built-in checks, in report order: Raft's, then Swarm's. */
  public static final List<Kind> ALL =
      Stream.concat(Stream.of(RaftRule.values()).map(Checks::row), OF_SWARM.stream()).toList();

  private static final class Group {
    private final SharedHistory history = new SharedHistory();
    private final StepReaders<StepCheck> ofSteps = new StepReaders<>();
    private final List<Check> checks = new ArrayList<>();
  }

  /** In order of creation. */
  private final Map<String, Group> groups = new LinkedHashMap<>();

  /** The group of the member that started last on each node. */
  private final Map<String, String> groupByNode = new HashMap<>();

  private final List<Kind> kinds;
  private final List<String> enabled;
  private final Consumer<Violation> violations;

  // The group of the last event, which is almost always that of the next.
  private String lastName;
  private Group lastGroup;

  /**
   * Creates the checks of a run.
   *
   * @param names the checks to enable; state-machine-safety always runs, because it records the
   *     committed history for the other checks, but it is reported only if named
   * @param violations receives each violation of an enabled check
   */
  public Checks(Collection<String> names, Consumer<Violation> violations) {
    this(names, CustomChecks.installed(), violations);
  }

  /** Creates the checks of a run, where {@code names} may also name the given custom checks. */
  public Checks(Collection<String> names, List<Kind> custom, Consumer<Violation> violations) {
    this.enabled = List.copyOf(names);
    this.kinds =
        Stream.concat(ALL.stream(), custom.stream())
            .filter(
                kind -> names.contains(kind.name()) || kind.name().equals("state-machine-safety"))
            // It records the committed history, so it must run first.
            .sorted((a, b) -> Boolean.compare(first(b), first(a)))
            .toList();
    this.violations =
        violation -> {
          if (names.contains(violation.check())) {
            violations.accept(violation);
          }
        };
  }

  /** The group's {@link RaftChecks} dispatch to a rule, so its {@link Check} has only a name. */
  private static Kind row(RaftRule rule) {
    return new Kind(
        rule.checkName(),
        rule.about(),
        (shared, violations) -> {
          shared
              .raftChecks()
              .enable(
                  rule,
                  failure ->
                      violations.accept(
                          new Violation(failure.check(), failure.timeNanos(), failure.text())));
          return rule::checkName;
        });
  }

  private static boolean first(Kind kind) {
    return kind.name().equals("state-machine-safety");
  }

  /** Returns the built-in checks and those on the class path. */
  public static List<Kind> available() {
    return Stream.concat(ALL.stream(), CustomChecks.installed().stream()).toList();
  }

  /** Returns the names of all {@linkplain #available available} checks. */
  public static List<String> names() {
    return available().stream().map(Kind::name).toList();
  }

  /** Returns the names of the enabled checks, in the order in which they were given. */
  public List<String> enabled() {
    return enabled;
  }

  /** Dispatches the start of a member. */
  public void started(MemberStart start) {
    groupByNode.put(start.node(), start.group());
    Group group = groups.computeIfAbsent(start.group(), _ -> newGroup());
    group
        .history
        .raftChecks()
        .started(new RaftStart(start.timeNanos(), start.node(), start.durable()));
    group.checks.forEach(check -> check.started(start));
  }

  /** Dispatches a Raft step to each {@link StepCheck} that reads its kind. */
  public void stepped(MemberStep step) {
    Group group = group(step.group());

    List<StepCheck> readers =
        group.ofSteps.of(group.history.raftChecks().stepped(step.withoutGroup()));
    for (int i = 0; i < readers.size(); i++) {
      readers.get(i).stepped(step);
    }
  }

  /** Returns a group; null if none of its members has started. */
  private Group group(String name) {
    if (lastGroup == null || !name.equals(lastName)) {
      lastName = name;
      lastGroup = groups.get(name);
    }
    return lastGroup;
  }

  /**
   * Records that a member's writes up to {@code number} are durable, even if it is never notified.
   */
  public void synced(String group, String node, long number) {
    group(group).history.raftChecks().synced(node, number);
  }

  /** Dispatches a transaction when the first manager applies it. */
  public void committed(String groupName, StoreCommit commit) {
    for (Check check : group(groupName).checks) {
      check.committed(commit);
    }
  }

  /** Dispatches a skip of quiet time. */
  public void skipped(long fromNanos, long toNanos) {
    groups.values().forEach(group -> group.history.raftChecks().skipped(fromNanos, toNanos));
  }

  /** Checks that a manager runs its own Raft member. */
  public void owned(MemberOwner owner) {
    owner.check(violations);
  }

  /** Checks a container's addresses and host ports. */
  public void attached(ContainerAttachment attachment) {
    EndpointConflicts.check(attachment, violations);
  }

  /** Dispatches the result of a control operation. */
  public void controlled(ControlCall call) {
    Group group = group(call.group());
    if (group != null) {
      for (Check check : group.checks) {
        check.controlled(call);
      }
    }
  }

  /** Dispatches a message between a leader and an agent. */
  public void talked(AgentTalk talk) {
    Group group = group(talk.group());
    if (group != null) {
      for (Check check : group.checks) {
        check.talked(talk);
      }
    }
  }

  /**
   * Dispatches a connectivity change or the end of the run. Each group sees only its own managers.
   */
  public void worldChanged(Connectivity connectivity) {
    groups.forEach((name, group) -> {
      var own =
          new GroupConnectivity(
              connectivity, node -> groups.size() == 1 || name.equals(groupByNode.get(node)));
      group.history.raftChecks().changed(own);
      group.checks.forEach(check -> check.worldChanged(own));
    });
  }

  /** Connectivity restricted to the managers of one Raft group. */
  private record GroupConnectivity(Connectivity world, Predicate<String> inGroup)
      implements Connectivity, GroupLinks {
    @Override
    public List<String> liveMembers() {
      return liveManagers();
    }

    @Override
    public boolean connected(String one, String other) {
      return world.connected(one, other);
    }

    @Override
    public long nowNanos() {
      return world.nowNanos();
    }

    @Override
    public long obstructedNanos(String from, String to) {
      return world.certificateRejectedNanos(from, to);
    }

    @Override
    public List<String> liveManagers() {
      return world.liveManagers().stream().filter(inGroup).toList();
    }

    @Override
    public boolean reaches(String from, String to) {
      return world.reaches(from, to);
    }
  }

  private Group newGroup() {
    var group = new Group();
    for (Kind kind : kinds) {
      Check check = kind.factory().make(group.history, violations);
      // Violations are filtered by name, so a mismatch would silently discard them.
      if (!check.name().equals(kind.name())) {
        throw new IllegalStateException(
            "check \"%s\" is registered as \"%s\" in Checks.ALL; use the same name in both"
                .formatted(check.name(), kind.name()));
      }
      group.checks.add(check);
      if (check instanceof StepCheck steps) {
        group.ofSteps.add(steps, steps.readsSteps().stream().map(StepKind::trait).toList());
      }
    }
    return group;
  }
}
