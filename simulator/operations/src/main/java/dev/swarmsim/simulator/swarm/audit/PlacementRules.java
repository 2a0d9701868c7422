package dev.swarmsim.simulator.swarm.audit;

import static dev.swarmsim.simulator.swarm.audit.DockerRemedies.ofStack;
import static dev.swarmsim.simulator.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.audit.Remedy;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.harm.Cause;
import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.text.Prose;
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
    String volumes = Prose.list(SwarmState.localVolumes(service));
    Node drained = places.getFirst();
    WeaknessTrial trial =
        WeaknessTrial.command(
            "drain " + state.name(drained),
            state.name(drained) + " is drained",
            List.of("node", "update", "--availability", "drain", state.reference(drained)),
            run ->
                run.harmed(service, Harm.Kind.DATA_LEFT).stream()
                    .flatMap(impact -> impact.started().stream())
                    .map(Task::getNodeId)
                    .filter(id -> places.stream().noneMatch(node -> node.getId().equals(id)))
                    .findFirst()
                    .map(
                        id ->
                            "a task starts on %s, without the data of %s"
                                .formatted(state.name(id), state.name(drained))));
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

  /** Returns whether a new task of a service can start on a node that lacks its local volume. */
  static boolean mayLeaveData(AuditedSwarm swarm, Service service) {
    return swarm.runs(service)
        && service.getSpec().hasReplicated()
        && !SwarmState.localVolumes(service).isEmpty()
        && !swarm.places(service).containsAll(swarm.eligible(service));
  }

  static Optional<Weakness> singlePlace(AuditedSwarm swarm, Service service) {
    return confinement(swarm, service)
        .map(
            loss -> {
              List<String> constraints = ServiceTraits.constraints(service);

              return new Weakness(
                  SwarmRule.SINGLE_PLACE,
                  ServiceTraits.writesMounts(service) || !AuditedSwarm.isNode(loss)
                      ? Severity.MEDIUM
                      : Severity.HIGH,
                  name(service),
                  "%s can run %s %s alone: %s."
                      .formatted(
                          name(service),
                          AuditedSwarm.isNode(loss) ? "on" : "in",
                          loss.name(),
                          constraints.isEmpty()
                              ? "no other node is active and has its platform and plugins"
                              : String.join(", ", constraints)),
                  WeaknessTrial.powerCut(loss, run -> run.shortage(service)),
                  () -> PlacementRemedies.morePlaces(swarm, service, loss.nodes()),
                  ServiceTraits.needsData(service)
                      ? "If the program must stay with its data, replicate or back up the data, and"
                          + " waive this."
                      : "Or add a node on which the program can run.");
            });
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
    return swarm
        .setback(service, Cause.NO_ROOM)
        .filter(
            setback ->
                service.getSpec().hasReplicated()
                    && !setback.loss().nodes().containsAll(swarm.eligible(service)))
        .filter(setback -> swarm.headroom().hasFreeSlots(service, setback.loss().nodes()))
        .map(
            setback ->
                new Weakness(
                    SwarmRule.NO_ROOM,
                    AuditedSwarm.isNode(setback.loss()) || setback.shortage().running() == 0
                        ? Severity.HIGH
                        : Severity.MEDIUM,
                    name(service),
                    "Without %s, the other nodes have no room for the reservations of %s."
                        .formatted(setback.loss().name(), name(service)),
                    WeaknessTrial.powerCut(setback.loss(), run -> run.shortage(service)),
                    () -> PlacementRemedies.moreRoom(swarm, service),
                    "Or add a node."));
  }

  static Optional<Weakness> notSpread(AuditedSwarm swarm, Service service) {
    int tasks = swarm.state().running(service).size();
    if (tasks < 2 || !SwarmState.localVolumes(service).isEmpty()) {
      return Optional.empty();
    }
    return commonPlace(swarm, service)
        .map(
            loss ->
                new Weakness(
                    SwarmRule.NOT_SPREAD,
                    Severity.MEDIUM,
                    name(service),
                    "All %s tasks of %s run %s %s, although the service may run elsewhere."
                        .formatted(
                            tasks,
                            name(service),
                            AuditedSwarm.isNode(loss) ? "on" : "in",
                            loss.name()),
                    WeaknessTrial.powerCut(loss, run -> run.gap(service)),
                    () -> PlacementRemedies.spread(swarm, service),
                    ""));
  }

  static Optional<Weakness> singleReplica(AuditedSwarm swarm, Service service) {
    if (swarm.state().desired(service) != 1 || !ServiceTraits.isStatelessServer(service)) {
      return Optional.empty();
    }
    return commonPlace(swarm, service)
        .map(
            loss ->
                new Weakness(
                    SwarmRule.SINGLE_REPLICA,
                    Severity.MEDIUM,
                    name(service),
                    name(service)
                        + (ServiceTraits.isBehindTraefik(service)
                            ? " is behind Traefik"
                            : " publishes a port")
                        + " and has one replica.",
                    WeaknessTrial.powerCut(loss, run -> run.gap(service)),
                    () -> {
                      Remedy scale =
                          DockerRemedies.scale(service, 2)
                              .provided(
                                  PlacementRemedies.sentences(
                                      "Two copies of the program must be able to run side by side.",
                                      PlacementRemedies.volumeCondition(service)));
                      return Stream.concat(
                              Stream.of(scale),
                              PlacementRemedies.zonePreference(swarm, service)
                                  .map(
                                      first ->
                                          first.then(
                                              scale.inSource(
                                                  ofStack(
                                                      service,
                                                      scale.source() + ", and " + first.source()))))
                                  .stream())
                          .toList();
                    },
                    ""));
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
