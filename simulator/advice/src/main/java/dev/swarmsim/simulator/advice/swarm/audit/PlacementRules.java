package dev.swarmsim.simulator.advice.swarm.audit;

import static dev.swarmsim.simulator.advice.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmData;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.NodeContents;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds services that depend on one node or zone, or have no room after its failure. */
final class PlacementRules {
  private PlacementRules() {}

  static Optional<Weakness> dataLeftBehind(AuditedSwarm swarm, Service service) {
    if (!mayLeaveData(swarm, service)) {
      return Optional.empty();
    }
    SwarmState state = swarm.state();
    List<Node> places = swarm.places(service);
    String volumes = Prose.list(new SwarmData(swarm.state()).localVolumes(service));
    Node drained = places.getFirst();
    Weakness.Trial trial =
        Event.drain(state.name(drained), drained.getId()).shows(run -> moved(run, service, places));
    return Optional.of(
        new Weakness(
            SwarmRule.DATA_LEFT_BEHIND,
            Severity.CRITICAL,
            name(service),
            "%s writes to the local volume %s on %s, but a failure, drain or update can move the task to another node."
                .formatted(name(service), volumes, swarm.names(places)),
            trial,
            () -> List.of(PlacementRemedies.pin(swarm, service)),
            "Or use shared storage. If the data can be lost, waive this."));
  }

  private static Optional<String> moved(Aftermath run, Service service, List<Node> places) {
    var state = (SwarmState) run.before();
    String drained = state.name(places.getFirst());
    return run.harmed(SwarmState.subject(service), Harm.Kind.DATA_LEFT).stream()
        .flatMap(impact -> Impact.of(impact).started().stream())
        .map(Task::getNodeId)
        .filter(id -> places.stream().noneMatch(node -> node.getId().equals(id)))
        .findFirst()
        .map(id -> "a task starts on " + state.name(id) + ", without the data of " + drained);
  }

  /** Returns whether a new task of a service can start on a node that lacks its local volume. */
  static boolean mayLeaveData(AuditedSwarm swarm, Service service) {
    return swarm.runs(service)
        && service.getSpec().hasReplicated()
        && !new SwarmData(swarm.state()).localVolumes(service).isEmpty()
        && !swarm.places(service).containsAll(swarm.eligible(service));
  }

  /**
   * Returns whether a restart can take a service to a node that may lack its data, its image or a
   * path.
   */
  static boolean mustNotMove(AuditedSwarm swarm, Service service) {
    var elsewhere = new ArrayList<>(swarm.eligible(service));
    elsewhere.removeAll(swarm.places(service));
    if (!swarm.runs(service) || !service.getSpec().hasReplicated() || elsewhere.isEmpty()) {
      return false;
    }
    Task task = swarm.state().running(service).getFirst();
    NodeContents contents = swarm.state().unknowns().contents();
    if (contents.restricts(task.getSpec())
        && !elsewhere.stream().allMatch(node -> contents.suffices(task.getSpec(), node.getId()))) {
      return true;
    }
    return new SwarmData(swarm.state())
        .ofMove(service, elsewhere.getFirst()).stream()
            .anyMatch(harm -> harm.is(Harm.Kind.DATA_LEFT));
  }

  static Optional<Weakness> singlePlace(AuditedSwarm swarm, Service service) {
    return confinement(swarm, service).map(loss -> confined(swarm, service, loss));
  }

  private static Weakness confined(AuditedSwarm swarm, Service service, Loss<Node> loss) {
    List<String> constraints = ServiceTraits.constraints(service);
    String why =
        constraints.isEmpty()
            ? "no other node is active and has its platform and plugins"
            : String.join(", ", constraints);
    String text = "%s can run %s alone: %s.".formatted(name(service), at(loss), why);
    boolean lesser = ServiceTraits.writesMounts(service) || !AuditedSwarm.isNode(loss);
    Severity severity = lesser ? Severity.MEDIUM : Severity.HIGH;
    Weakness.Trial trial = shortage(loss, service);
    return new Weakness(SwarmRule.SINGLE_PLACE, severity, name(service), text, trial)
        .curedBy(() -> PlacementRemedies.morePlaces(swarm, service, loss.nodes()))
        .advising(
            ServiceTraits.needsData(service)
                ? "If the program must stay with its data, replicate or back up the data, and"
                    + " waive this."
                : "Or add a node on which the program can run.");
  }

  /** A service that needs the only manager is part of the finding about the quorum. */
  private static Optional<Loss<Node>> confinement(AuditedSwarm swarm, Service service) {
    boolean needsManager =
        ServiceTraits.constraints(service).stream()
            .map(text -> text.replace(" ", ""))
            .toList()
            .equals(List.of("node.role==manager"));
    if (!swarm.runs(service) || (needsManager && swarm.state().managers().size() == 1)) {
      return Optional.empty();
    }
    return swarm.covering(
        Stream.concat(swarm.eligible(service).stream(), swarm.places(service).stream())
            .distinct()
            .toList());
  }

  static Optional<Weakness> noRoom(AuditedSwarm swarm, Service service) {
    Optional<AuditedSwarm.Setback> setback = swarm.setback(service, HarmCause.NO_ROOM);
    if (setback.isEmpty() || !service.getSpec().hasReplicated()) {
      return Optional.empty();
    }
    Loss<Node> loss = setback.get().loss();
    if (loss.nodes().containsAll(swarm.eligible(service))
        || !swarm.headroom().hasFreeSlots(service, loss.nodes())) {
      return Optional.empty();
    }
    boolean severe = AuditedSwarm.isNode(loss) || setback.get().shortage().running() == 0;
    Severity severity = severe ? Severity.HIGH : Severity.MEDIUM;
    String text =
        "Without %s, the other nodes have no room for the reservations of %s."
            .formatted(loss.name(), name(service));
    return Optional.of(
        new Weakness(SwarmRule.NO_ROOM, severity, name(service), text, shortage(loss, service))
            .curedBy(() -> PlacementRemedies.moreRoom(swarm, service))
            .advising("Or add a node."));
  }

  static Optional<Weakness> notSpread(AuditedSwarm swarm, Service service) {
    int tasks = swarm.state().running(service).size();
    if (tasks < 2 || !new SwarmData(swarm.state()).localVolumes(service).isEmpty()) {
      return Optional.empty();
    }
    Optional<Loss<Node>> place = commonPlace(swarm, service);
    if (place.isEmpty()) {
      return Optional.empty();
    }
    Weakness.Trial trial = gap(place.get(), service);
    String text =
        "All %s tasks of %s run %s, although the service may run elsewhere."
            .formatted(tasks, name(service), at(place.get()));
    var weakness = new Weakness(SwarmRule.NOT_SPREAD, Severity.MEDIUM, name(service), text, trial);
    return Optional.of(weakness.curedBy(() -> PlacementRemedies.spread(swarm, service)));
  }

  static Optional<Weakness> singleReplica(AuditedSwarm swarm, Service service) {
    if (swarm.state().desired(service) != 1 || !ServiceTraits.isStatelessServer(service)) {
      return Optional.empty();
    }
    Optional<Loss<Node>> place = commonPlace(swarm, service);
    if (place.isEmpty()) {
      return Optional.empty();
    }
    Weakness.Trial trial = gap(place.get(), service);
    String entrance =
        ServiceTraits.isBehindTraefik(service) ? " is behind Traefik" : " publishes a port";
    String text = name(service) + entrance + " and has one replica.";
    var weakness =
        new Weakness(SwarmRule.SINGLE_REPLICA, Severity.MEDIUM, name(service), text, trial);
    return Optional.of(weakness.curedBy(() -> PlacementRemedies.secondReplica(swarm, service)));
  }

  static Weakness.Trial shortage(Loss<Node> loss, Service service) {
    return Event.loss(loss, Node::getId).shows(run -> run.shortage(SwarmState.subject(service)));
  }

  private static Weakness.Trial gap(Loss<Node> loss, Service service) {
    return Event.loss(loss, Node::getId).shows(run -> run.gap(SwarmState.subject(service)));
  }

  private static String at(Loss<Node> loss) {
    return (AuditedSwarm.isNode(loss) ? "on " : "in ") + loss.name();
  }

  /**
   * Returns the failure that takes all tasks of a replicated service, which could run elsewhere.
   */
  private static Optional<Loss<Node>> commonPlace(AuditedSwarm swarm, Service service) {
    return swarm.runs(service) && service.getSpec().hasReplicated()
        ? swarm
            .covering(swarm.places(service))
            .filter(loss -> !loss.nodes().containsAll(swarm.eligible(service)))
        : Optional.empty();
  }
}
