package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKey;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The vocabulary of scenario files, for the reader, {@code swarmsim list} and the reference page.
 */
public final class ScenarioCatalogue {
  /** The key of a step that runs in the shell of a machine. */
  public static final String SHELL = "shell";

  private static final List<String> COMMAND_OPTIONS =
      List.of("on", "shows", "lacks", "refused", "exit", "as");

  private static final List<ActionEntry> COMMANDS =
      List.of(
          new ActionEntry(
              "docker",
              "runs a docker command on a node, by default on any live manager",
              "{at: 30s, on: m1, docker: service ls, shows: web}",
              COMMAND_OPTIONS,
              Optional.of(Capability.CONTAINERS)),
          new ActionEntry(
              "kubectl",
              "runs a kubectl command against a node's API server, by default that of any live one",
              "{at: 30s, kubectl: get pods, shows: web}",
              COMMAND_OPTIONS,
              Optional.of(Capability.KUBERNETES_API)),
          new ActionEntry(
              "etcdctl",
              "runs etcdctl on a node, against its member of etcd. The words compact, defrag and"
                  + " disarm alone free etcd's space, on all members by default",
              "{at: 30s, on: cp1, etcdctl: member list, shows: cp2}",
              COMMAND_OPTIONS,
              Optional.of(Capability.ETCD_TOOLS)),
          new ActionEntry(
              "etcdutl",
              "runs etcdutl on a node, which restores a snapshot of etcd into a data directory",
              "{at: 30s, on: cp1, etcdutl: snapshot restore a.db --data-dir /var/lib/restored}",
              COMMAND_OPTIONS,
              Optional.of(Capability.ETCD_TOOLS)),
          new ActionEntry(
              "etcd",
              "sets flags in the manifest of etcd on a node, which restarts it",
              "{at: 30s, on: cp1, etcd: --force-new-cluster}",
              COMMAND_OPTIONS,
              Optional.of(Capability.ETCD_TOOLS)),
          new ActionEntry(
              "kubeadm",
              "runs kubeadm join, reset or certs on a node",
              "{at: 30s, on: cp3, kubeadm: reset --force}",
              COMMAND_OPTIONS,
              Optional.of(Capability.ETCD_TOOLS)),
          new ActionEntry(
              SHELL,
              "runs a line or a script in the shell of a machine, as the terminal of the page does",
              "{at: 30s, on: m1, shell: docker node ls | grep -c Ready}",
              COMMAND_OPTIONS,
              Optional.empty()),
          new ActionEntry(
              "explain",
              "explains the state of a task or service, the quorum, the elections, or what disturbs"
                  + " the nodes",
              "{at: 60s, explain: web.3, shows: node w1 is down}",
              List.of("shows"),
              Optional.empty()),
          new ActionEntry(
              "request",
              "opens connections to a published port of a node",
              "{at: 60s, on: w1, request: 8080, times: 6, shows: [web.1, web.2]}",
              List.of("on", "times", "shows", "lacks"),
              Optional.of(Capability.CONTAINERS)),
          new ActionEntry(
              "resolve",
              "resolves a name inside a running container",
              "{at: 60s, on: w1, resolve: tasks.web, from: api, shows: 10.0.1.3}",
              List.of("on", "from", "shows", "lacks"),
              Optional.of(Capability.CONTAINERS)),
          new ActionEntry(
              "shuffle",
              "continues with other random timings, and another order where Docker's is random",
              "{at: 30s, shuffle: 2}",
              List.of(),
              Optional.empty()),
          new ActionEntry(
              "skip",
              "lets the quiet parts of a period pass quickly",
              "{at: 1m, skip: 90d}",
              List.of(),
              Optional.of(Capability.QUIET_TIME)));

  /** The programs of Kubernetes' operators besides kubectl. */
  private static final List<String> TOOLS = List.of("etcdctl", "etcdutl", "etcd", "kubeadm");

  /** The key etcdctl is also a fault, and has one entry for both. */
  private static final List<ActionEntry> ACTIONS =
      Stream.concat(
              COMMANDS.stream(),
              FaultCatalogue.kinds().stream()
                  .filter(kind -> !isTool(kind.name()))
                  .map(ScenarioCatalogue::entry))
          .toList();

  private static final List<String> ACTION_NAMES = ACTIONS.stream().map(ActionEntry::name).toList();

  private static final List<Entry> MARKS =
      List.of(
          new Entry("candidate", "a manager starts an election"),
          new Entry("election", "a manager becomes leader"),
          new Entry("split-vote", "an election has no winner, so a candidate starts another"),
          new Entry("leader-steps-down", "a leader becomes a follower"),
          new Entry("leadership-transferred", "a leader transfers its leadership"),
          new Entry("log-truncated", "a follower drops entries that were not committed"),
          new Entry("snapshot-installed", "a manager receives a snapshot"),
          new Entry("manager-returns", "a manager restarts with an existing log"),
          new Entry("membership-changed", "the set of managers changes"),
          new Entry("node-down", "a node is marked down"),
          new Entry("node-returns", "a node that was marked down reports again"),
          new Entry("eviction", "a task or pod is taken from a node that is lost"),
          new Entry("task-failed", "a task fails or is rejected"),
          new Entry("task-orphaned", "a task is orphaned with its node"),
          new Entry("task-rescheduled", "a slot gets another task"),
          new Entry("task-updated", "an update replaces a task, or a pod of a deployment"),
          new Entry("update-paused", "an update stops because tasks fail"),
          new Entry("update-completed", "an update has reached all tasks"),
          new Entry("rollback", "an update is rolled back"));

  private ScenarioCatalogue() {}

  /** Returns the coverage marks that campaigns count, for {@code sometimes:}. */
  public static List<Entry> marks() {
    return MARKS;
  }

  /**
   * The description of an action.
   *
   * @param name its key
   * @param description one line
   * @param example a step
   * @param options the keys that belong to it, besides {@code at} and {@code id}
   * @param needs what an orchestrator must have for it; empty if every one can run it
   */
  public record ActionEntry(
      String name,
      String description,
      String example,
      List<String> options,
      Optional<Capability> needs) {
    /** Returns whether its value is a command line of a client. */
    boolean isCommand() {
      return options.equals(COMMAND_OPTIONS);
    }
  }

  /**
   * A name and its description.
   *
   * @param name in scenario syntax
   * @param description one line
   */
  public record Entry(String name, String description) {}

  /** Returns whether a program is one of those that need {@link Capability#ETCD_TOOLS}. */
  public static boolean isTool(String program) {
    return TOOLS.contains(program);
  }

  /** Returns all commands and faults. */
  public static List<ActionEntry> actions() {
    return ACTIONS;
  }

  /** Returns all commands and faults, and the step for the client of a plug-in. */
  static List<ActionEntry> actions(OrchestratorProfile orchestrator) {
    String client = orchestrator.client();
    if (ACTION_NAMES.contains(client)) {
      return ACTIONS;
    }
    var own =
        new ActionEntry(client, "runs a command on a node", "", COMMAND_OPTIONS, Optional.empty());
    return Stream.concat(Stream.of(own), ACTIONS.stream()).toList();
  }

  /** Returns what an orchestrator must have for an action; empty if every one can run it. */
  public static Optional<Capability> needs(Action action) {
    return switch (action) {
      case Action.Command command when command.isDocker() -> Optional.of(Capability.CONTAINERS);
      case Action.Request request -> Optional.of(Capability.CONTAINERS);
      case Action.Resolve lookup -> Optional.of(Capability.CONTAINERS);
      case Action.Command command when command.program().equals("kubectl") ->
          Optional.of(Capability.KUBERNETES_API);
      case Action.Command command when isTool(command.program()) ->
          Optional.of(Capability.ETCD_TOOLS);
      case Action.Skip skip -> Optional.of(Capability.QUIET_TIME);
      case NodeFault.WithProcess fault when fault.only().isPresent() ->
          Optional.of(Capability.SEVERAL_PROCESSES);
      case Fault fault -> FaultCatalogue.kindOf(fault).needs();
      default -> Optional.empty();
    };
  }

  private static ActionEntry entry(FaultKind<?> kind) {
    var options = new ArrayList<>(kind.options().stream().map(FaultKey::name).toList());
    if (kind.has(FaultKind.Trait.LASTS)) {
      options.add("for");
    }
    return new ActionEntry(
        kind.name(),
        kind.help(),
        "{at: 30s, " + kind.example().substring(1),
        List.copyOf(options),
        kind.needs());
  }

  /** Returns the forms of targets. */
  public static List<Entry> targets() {
    var entries = new ArrayList<Entry>();
    entries.add(
        new Entry(
            "m1, w1, n1", "a manager, worker or spare node by its name; Kubernetes calls m1 cp1"));
    Arrays.stream(Target.Group.values())
        .forEach(group -> entries.add(new Entry(group.toString(), group.description())));
    entries.add(
        new Entry(
            "control-planes, a-live-control-plane",
            "on Kubernetes, other names for managers and a-live-manager"));
    entries.add(new Entry("worker-of web.1", "the node on which a task runs"));
    entries.add(
        new Entry("worker-of prod/web.1", "the node of a pod in a namespace, on Kubernetes"));
    entries.add(new Entry("label zone=a", "all nodes with a label"));
    entries.add(
        new Entry("[leader, w1]", "several of these; random choices never pick a node twice"));
    return List.copyOf(entries);
  }

  /** Returns the facts that conditions can use. */
  public static List<Entry> facts() {
    return List.of(
        new Entry("leader", "the manager that leads in the highest term, or none"),
        new Entry("leader exists", "whether some manager leads"),
        new Entry("leaders", "how many managers act as leader, in any term"),
        new Entry("candidates", "how many running managers are candidates"),
        new Entry("term", "the highest term that any manager has reached"),
        new Entry("managers, workers", "how many the swarm has, dead ones included"),
        new Entry("up(managers), up(workers)", "how many of them are up"),
        new Entry("control-planes", "another name for managers, also in up() and reachable()"),
        new Entry("up(m1)", "whether a node is up"),
        new Entry(
            "reachable(managers)",
            "the most running managers that one of them reaches, itself included"),
        new Entry("quorum(5)", "the quorum of that many managers under the quorum rule"),
        new Entry(
            "writable",
            "whether the present leader would commit a write before its client times out"),
        new Entry("running(web)", "running containers of a service, known to a manager or not"),
        new Entry("running(web on w1)", "running containers of a service on a node"),
        new Entry("running(on w1)", "running containers on a node"),
        new Entry("ready(web)", "running replicas that pass their health check or readiness probe"),
        new Entry("updated(web)", "ready replicas that have the newest specification"),
        new Entry("replicas(web)", "how many tasks a service should have; 0 if it does not exist"),
        new Entry("pending(web)", "how many tasks of a service wait for a node"),
        new Entry(
            "new(web)",
            "how many tasks of a service wait for addresses or ports; Docker does not report this"),
        new Entry(
            "answers(8080)",
            "how many nodes respond on a published TCP port, whichever task is next"),
        new Entry("answers(8080 on w1)", "1 if that node responds on the port, else 0"),
        new Entry("node(w1)", "ready, down, unknown, disconnected, or none outside a swarm"),
        new Entry("role(w1)", "manager, worker, or none outside a swarm"),
        new Entry("time", "the time since the start, as in time > 30s"));
  }

  public static List<String> actionNames() {
    return ACTION_NAMES;
  }

  /** Returns whether some action takes this key. */
  public static boolean isOption(String key) {
    return actions().stream().anyMatch(entry -> entry.options().contains(key));
  }
}
