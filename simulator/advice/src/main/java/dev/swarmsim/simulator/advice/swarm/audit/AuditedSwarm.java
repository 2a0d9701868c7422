package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.survive.LossOutcome;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.advice.swarm.survive.LossModel;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.RootExpiry;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A swarm as the rules read it, with what several of them compute. Not thread-safe. */
final class AuditedSwarm {
  /** The subject of a weakness of the whole swarm. */
  static final String SUBJECT = "swarm";

  private final SwarmState state;
  private final long nowNanos;
  private final List<String> labels;
  private final Optional<Duration> rootValidity;
  private final boolean knowsServices;
  private final Headroom headroom;
  private final List<Loss<Node>> zones;
  private final Map<String, List<Setback>> setbacks = new HashMap<>();

  /** A failure that keeps the quorum, and leaves a service short. */
  record Setback(Loss<Node> loss, LossOutcome.Shortage shortage) {}

  /**
   * @param labels the labels whose nodes fail together
   */
  AuditedSwarm(Rehearsal swarm, List<String> labels) {
    this.state = swarm.state();
    this.nowNanos = swarm.nowNanos();
    this.labels = labels;
    this.rootValidity =
        SwarmFile.of(swarm.scenario())
            .filter(_ -> !swarm.hasRotatedRoot())
            .flatMap(RootExpiry::remaining);
    Unknowns unknowns = Unknowns.of(swarm.scenario());
    this.knowsServices =
        !unknowns.has(ImportGap.SERVICE_SETTINGS) && !unknowns.has(ImportGap.OTHER_NODES);
    this.headroom = new Headroom(state);
    List<Loss<Node>> losses = Losses.singles(state, labels);
    // A label that has the same value everywhere separates nothing.
    this.zones =
        losses.stream()
            .filter(loss -> !isNode(loss) && loss.nodes().size() < liveNodes().size())
            .toList();
    var model = new LossModel(state);
    for (Loss<Node> loss : losses) {
      swarm.checkCancelled();
      LossOutcome outcome = model.outcomes(loss.nodes()).getFirst();
      if (outcome.quorum()) {
        outcome
            .shortages()
            .forEach(shortage ->
                setbacks
                    .computeIfAbsent(shortage.service(), _ -> new ArrayList<>())
                    .add(new Setback(loss, shortage)));
      }
    }
  }

  static boolean isNode(Loss<Node> loss) {
    return loss.unit().equals(Loss.NODE);
  }

  SwarmState state() {
    return state;
  }

  long nowNanos() {
    return nowNanos;
  }

  List<String> labels() {
    return labels;
  }

  /** Returns how long the root certificate is still valid, if the import found it near its end. */
  Optional<Duration> rootValidity() {
    return rootValidity;
  }

  /** Returns whether the settings of services were imported, and not just assumed. */
  boolean knowsServices() {
    return knowsServices;
  }

  Headroom headroom() {
    return headroom;
  }

  /** Returns the groups of nodes that fail together. */
  List<Loss<Node>> zones() {
    return zones;
  }

  List<Node> liveNodes() {
    return state.nodes().stream().filter(state::isUp).toList();
  }

  /** Returns the failure of each node and of each zone. */
  List<Loss<Node>> failures() {
    return Stream.concat(liveNodes().stream().map(this::lossOf), zones.stream()).toList();
  }

  Loss<Node> lossOf(Node node) {
    return new Loss<>(Loss.NODE, List.of(state.name(node)), List.of(node));
  }

  /** Applies a rule to each service that is not a job. */
  Stream<Weakness> each(BiFunction<AuditedSwarm, Service, Optional<Weakness>> rule) {
    return state.services().stream()
        .filter(service -> !service.hasJobStatus())
        .flatMap(service -> rule.apply(this, service).stream());
  }

  /** Returns whether a service has tasks that keep running. */
  boolean runs(Service service) {
    return state.isSteady(service) && !state.running(service).isEmpty();
  }

  /** Returns the nodes on which a service runs. */
  List<Node> places(Service service) {
    Set<String> ids =
        state.running(service).stream().map(Task::getNodeId).collect(Collectors.toSet());
    return state.nodes().stream().filter(node -> ids.contains(node.getId())).toList();
  }

  /** Returns the nodes that could run a service if they had room. */
  List<Node> eligible(Service service) {
    Set<String> ids = headroom.eligibleIds(service);
    return state.nodes().stream().filter(node -> ids.contains(node.getId())).toList();
  }

  /** Returns the smallest failure that takes all of these nodes, if the swarm has others. */
  Optional<Loss<Node>> covering(List<Node> nodes) {
    if (nodes.isEmpty() || liveNodes().size() == 1) {
      return Optional.empty();
    }
    return nodes.size() == 1
        ? Optional.of(lossOf(nodes.getFirst()))
        : zones.stream()
            .filter(zone -> zone.nodes().containsAll(nodes))
            .min(Comparator.comparingInt(zone -> zone.nodes().size()));
  }

  /** Returns the smallest and then worst failure that leaves a service short with this cause. */
  Optional<Setback> setback(Service service, HarmCause cause) {
    return setbacks.getOrDefault(ObjectKind.SERVICE.name(service), List.of()).stream()
        .filter(one -> one.shortage().cause() == cause)
        .min(
            Comparator.comparing((Setback one) -> !isNode(one.loss()))
                .thenComparingInt(one -> one.shortage().running()));
  }

  String names(List<Node> nodes) {
    return Prose.list(nodes.stream().map(state::name).toList());
  }
}
