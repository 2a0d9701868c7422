package dev.swarmsim.simulator.runner.diagnosis;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.reason.Diagnosis;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.runner.meter.Visitors;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Expression;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds why each fact has its present value, in a cluster of any orchestrator. */
public final class FactReasons {
  /** What a container does because of its image or its settings. */
  private static final Set<Kind> OF_TEMPLATE =
      EnumSet.of(Kind.EXITED, Kind.CANNOT_START, Kind.NOT_READY);

  private final SimCluster cluster;
  private final ClusterView view;
  private final Facts facts;
  private final LeaderLoss leaderLoss;

  /** Creates one that does not know how the latest leader has lost its leadership. */
  public FactReasons(SimCluster cluster) {
    this(cluster, new LeaderLoss(cluster.view()));
  }

  FactReasons(SimCluster cluster, LeaderLoss leaderLoss) {
    this.cluster = cluster;
    this.view = cluster.view();
    this.facts = cluster.facts();
    this.leaderLoss = leaderLoss;
  }

  /** Returns the reasons of those facts that decide a condition. */
  List<FactReason> of(Condition condition) {
    var decisive = new LinkedHashSet<Fact>();
    addDecisive(condition.expression(), decisive);
    return decisive.stream().flatMap(fact -> of(fact).stream()).toList();
  }

  /**
   * Of {@code a and b}, or of {@code a or b}, only a side that has the value of the whole counts.
   */
  private void addDecisive(Expression expression, Set<Fact> decisive) {
    if (expression instanceof Expression.Not not) {
      addDecisive(not.operand(), decisive);
    } else if (expression instanceof Expression.Both both) {
      for (Expression side : List.of(both.left(), both.right())) {
        if (side.value(facts).equals(both.value(facts))) {
          addDecisive(side, decisive);
        }
      }
    } else {
      expression.addFacts(decisive);
    }
  }

  /** Returns the reasons of one fact. For a shortfall, the one that has to end first is first. */
  public List<FactReason> of(Fact fact) {
    return switch (fact) {
      case Fact.Plain plain -> ofPlain(plain);
      case Fact.Up(var node) ->
          List.of(
              facts.up(node)
                  ? Kind.NODE_UP.of(machine(node))
                  : ofProcesses(machine(node)).orElse(Kind.PROCESS_DOWN.of(node)));
      case Fact.State(var node) -> ofNodeState(machine(node));
      case Fact.Role role -> ofLastingObstacle();
      case Fact.Running(var workload, var node) ->
          node.isPresent()
              ? ofUnitsOn(machine(node.get()), workload)
              : workload.map(this::ofWorkload).orElse(List.of());
      case Fact.Replicas(var workload) -> only(Kind.NO_WORKLOAD, ofWorkload(workload));
      case Fact.Ready(var workload) ->
          ofWorkload(workload, Diagnosis.Goal.READY, facts.ready(workload));
      case Fact.Updated(var workload) ->
          ofWorkload(workload, Diagnosis.Goal.UPDATED, facts.updated(workload));
      case Fact.Pending(var workload) -> ofWorkload(workload);
      case Fact.New(var workload) -> ofWorkload(workload);
      case Fact.Answers(int port, var node) ->
          ofPort(port, node.map(name -> List.of(machine(name))).orElse(view.names()));
    };
  }

  private List<FactReason> ofPlain(Fact.Plain fact) {
    return switch (fact) {
      case TIME, MANAGERS, WORKERS -> List.of();
      case WRITABLE -> facts.writable() ? commits() : ofWrites();
      case LEADER, LEADERS -> ofLeadership();
      case CANDIDATES, TERM -> ofElections();
      case MANAGERS_UP -> ofEach(nodes(true), this::ofMember);
      case WORKERS_UP ->
          ofEach(nodes(false), node -> facts.up(node) ? Optional.empty() : ofProcesses(node));
      case MANAGERS_REACHABLE ->
          facts.leader().isEmpty()
              ? ofWrites()
              : ofEach(nodes(true), node -> ofMember(node).or(() -> ofLink(node)));
    };
  }

  // ---- Raft

  /** Returns what stops writes, and what has led to it; empty if the cluster is writable. */
  List<FactReason> ofWrites() {
    var reasons = new ArrayList<FactReason>();
    cluster
        .writeObstacle()
        .ifPresent(obstacle -> {
          reasons.add(obstacle);
          if (obstacle.kind() == Kind.MEMBERS_DOWN) {
            reasons.addAll(ofEach(obstacle.names(), this::ofNode));
          } else if (obstacle.kind() == Kind.NO_LEADER) {
            leaderLoss.latest().ifPresent(reasons::add);
            reasons.addAll(ofEach(view.liveMembers(), cluster.diagnosis()::ofNode));
          }
        });
    return reasons;
  }

  /** An election only delays what the cluster does next. */
  private List<FactReason> ofLastingObstacle() {
    Optional<FactReason> obstacle =
        cluster.writeObstacle().filter(found -> found.kind() != Kind.NO_LEADER);
    if (obstacle.isEmpty()) {
      return List.of();
    }
    return List.of(Kind.FROZEN.of().quoting(obstacle.get().clause(cluster.orchestrator().words())));
  }

  private List<FactReason> commits() {
    return facts.leader().map(Kind.COMMITS::of).stream().toList();
  }

  private List<FactReason> ofLeadership() {
    if (facts.leader().isEmpty()) {
      return ofWrites();
    }
    return leaderLoss.latest().map(List::of).orElseGet(this::commits);
  }

  private List<FactReason> ofElections() {
    var candidates = new ArrayList<>(view.liveMembers());
    candidates.removeIf(
        node -> view.member(node).filter(raft -> raft.role() == Effect.Role.CANDIDATE).isEmpty());
    if (candidates.isEmpty() || !facts.writable()) {
      return ofLeadership();
    }
    var reasons = new ArrayList<>(ofEach(candidates, this::ofContact));
    reasons.add(Kind.CAMPAIGNING.of(candidates));
    return reasons;
  }

  // ---- Nodes

  private Optional<FactReason> ofProcesses(String node) {
    SimMachine machine = cluster.infrastructure().machine(node);
    if (!machine.powered()) {
      return Optional.of(Kind.MACHINE_OFF.of(node));
    }
    List<String> stopped =
        cluster.infrastructure().node(node).programs().stream()
            .filter(program -> machine.process(program).isEmpty())
            .toList();
    if (!stopped.isEmpty()) {
      return Optional.of(Kind.PROCESS_DOWN.of(node).quoting(some(node, stopped)));
    }
    List<String> paused =
        machine.processes().stream().filter(SimProcess::paused).map(SimProcess::name).toList();
    return paused.isEmpty()
        ? Optional.empty()
        : Optional.of(Kind.PROCESS_PAUSED.of(node).quoting(some(node, paused)));
  }

  /** Names programs, unless they are all that a node has. */
  private String some(String node, List<String> programs) {
    return programs.containsAll(cluster.infrastructure().node(node).programs())
        ? ""
        : String.join(", ", programs);
  }

  private Optional<FactReason> ofMember(String node) {
    return view.liveMembers().contains(node) ? Optional.empty() : ofNode(node);
  }

  Optional<FactReason> ofNode(String node) {
    return ofProcesses(node).or(() -> cluster.diagnosis().ofNode(node));
  }

  /** Returns why a node has no contact with the leader. */
  Optional<FactReason> ofContact(String node) {
    return ofNode(node).or(() -> ofLink(node));
  }

  private Optional<FactReason> ofLink(String node) {
    String leader = facts.leader().orElse(node);
    boolean reached = leader.equals(node) || view.connected(node, leader);
    return reached ? Optional.empty() : Optional.of(Kind.NODE_CUT_OFF.of(node));
  }

  private List<FactReason> ofNodeState(String node) {
    var reasons = new ArrayList<>(ofLastingObstacle());
    Optional<FactReason> contact = ofContact(node);
    contact.ifPresent(reasons::add);
    Facts.NodeState state = facts.node(node);
    if (state == Facts.NodeState.READY) {
      reasons.add((contact.isPresent() ? Kind.UNNOTICED : Kind.NODE_UP).of(node));
    } else if (reasons.isEmpty() && state != Facts.NodeState.NONE) {
      reasons.add(Kind.UNREPORTED.of(node));
    }
    return reasons;
  }

  // ---- Workloads

  private List<FactReason> ofWorkload(String workload) {
    return ofWorkload(
        workload, Diagnosis.Goal.RUNNING, facts.running(Optional.of(workload), Optional.empty()));
  }

  private List<FactReason> ofWorkload(String workload, Diagnosis.Goal goal, int count) {
    boolean known = facts.known(new Fact.Replicas(workload)).isPresent();
    int surplus = known ? count - facts.replicas(workload) : 0;
    List<FactReason> missing =
        goal == Diagnosis.Goal.RUNNING
            ? cluster.diagnosis().ofMissingUnits(workload)
            : cluster.diagnosis().ofShortfall(workload, goal);
    var reasons = new ArrayList<>(ofLastingObstacle());
    if (surplus > 0) {
      reasons.add(ofSurplus(workload));
    } else if (!missing.isEmpty()) {
      boolean local =
          cluster.diagnosis().restartsInPlace()
              && missing.stream().allMatch(one -> one.kind() == Kind.EXITED);
      return withRelease(FactReason.decisive(missing, local ? List.of() : reasons), workload);
    } else if (surplus < 0) {
      reasons.add(Kind.NOT_CREATED.of(workload));
    } else if (known) {
      return List.of(Kind.AS_SPECIFIED.of(workload));
    }
    return List.copyOf(reasons);
  }

  /** Names the release beside the first reason that it may have caused. */
  private List<FactReason> withRelease(List<FactReason> reasons, String workload) {
    var named = new ArrayList<>(reasons);
    for (FactReason reason : reasons) {
      boolean unexplainedStop = reason.kind() == Kind.REPLACING && reason.quote().isEmpty();
      if (unexplainedStop || OF_TEMPLATE.contains(reason.kind())) {
        String start = reason.quote().isEmpty() ? "" : reason.quote() + "; ";
        cluster
            .diagnosis()
            .latestRelease(workload)
            .ifPresent(
                release -> named.set(reasons.indexOf(reason), reason.quoting(start + release)));
        break;
      }
    }
    return named;
  }

  private FactReason ofSurplus(String workload) {
    var givenUp = new ArrayList<>(view.names());
    givenUp.removeIf(node ->
        facts.node(node) == Facts.NodeState.READY
            || facts.running(Optional.of(workload), Optional.of(node)) == 0);
    return givenUp.isEmpty() ? Kind.OVERLAP.of(workload) : Kind.STRAY.of(givenUp);
  }

  private List<FactReason> ofUnitsOn(String node, Optional<String> workload) {
    Optional<FactReason> held =
        ofContact(node).or(() -> cluster.diagnosis().ofBlockedDrain(node, workload));
    if (held.isPresent()) {
      return List.of(held.get());
    }
    List<FactReason> ofAll = workload.map(this::ofWorkload).orElse(List.of());
    return only(Kind.AS_SPECIFIED, ofAll).isEmpty() ? ofAll : List.of(Kind.PLACED.of());
  }

  private List<FactReason> ofPort(int port, List<String> nodes) {
    var reasons = new ArrayList<FactReason>();
    for (String node : nodes) {
      if (facts.answers(port, Optional.of(node)) == 0) {
        reasons.add(new Visitors(cluster).whyUnserved(node, port));
      }
    }
    return reasons.isEmpty() ? List.of(Kind.SERVED.of()) : reasons;
  }

  /** Returns the machine that a condition means, such as cp1 for m1. */
  private String machine(String name) {
    return view.names().contains(name) ? name : cluster.orchestrator().nodeName(name);
  }

  private List<String> nodes(boolean managers) {
    return view.names().stream().filter(node -> view.holdsMember(node) == managers).toList();
  }

  private static List<FactReason> ofEach(
      List<String> nodes, Function<String, Optional<FactReason>> reason) {
    return nodes.stream().flatMap(node -> reason.apply(node).stream()).toList();
  }

  private static List<FactReason> only(Kind kind, List<FactReason> reasons) {
    return reasons.stream().filter(reason -> reason.kind() == kind).toList();
  }
}
