package dev.swarmsim.simulator.swarm.audit;

import static dev.swarmsim.simulator.swarm.audit.DockerRemedies.ofStack;
import static dev.swarmsim.simulator.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.simulator.audit.Remedy;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.swarm.rehearsal.SwarmState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fixes that change where a service can run. */
final class PlacementRemedies {
  private static final Pattern LABEL =
      Pattern.compile("\\s*node\\.labels\\.(\\S+?)\\s*==\\s*(.*\\S)\\s*");
  private static final List<Integer> RESERVED_PERCENTS = List.of(75, 50, 25);
  private static final long MIB = 1 << 20;
  private static final long MIN_MEMORY_MIB = 6;
  private static final long CENTI_CPU = 10_000_000;

  private PlacementRemedies() {}

  /** Confines a service to the nodes on which it runs. */
  static Remedy pin(AuditedSwarm swarm, Service service) {
    List<Node> places = swarm.places(service);
    var labelling = new ArrayList<List<String>>();
    String constraint;
    if (places.size() == 1) {
      Node node = places.getFirst();
      String reference = swarm.state().reference(node);
      constraint = (reference.equals(node.getId()) ? "node.id==" : "node.hostname==") + reference;
    } else {
      String label = name(service) + ".data";
      places.forEach(
          node ->
              labelling.add(
                  List.of(
                      "node",
                      "update",
                      "--label-add",
                      label + "=true",
                      swarm.state().reference(node))));
      constraint = "node.labels." + label + "==true";
    }
    return new Remedy(labelling, "", "")
        .then(
            DockerRemedies.update(service, "--constraint-add", constraint)
                .inSource(
                    ofStack(service, "add " + constraint + " to deploy.placement.constraints")));
  }

  /** Lets a service run on other nodes than the given ones. */
  static List<Remedy> morePlaces(AuditedSwarm swarm, Service service, List<Node> confined) {
    List<String> constraints = ServiceTraits.constraints(service);
    // A service that needs a manager's API would not work without this constraint.
    List<String> removable =
        constraints.stream()
            .filter(
                text ->
                    !text.strip().startsWith("node.role")
                        && !text.strip().startsWith("node.platform"))
            .toList();
    if (!confined.isEmpty() && ServiceTraits.writesMounts(service)) {
      return ServiceTraits.binds(service).stream().allMatch(Mount::getReadOnly)
              && !removable.isEmpty()
          ? List.of(shareVolumes(service, removable))
          : List.of();
    }
    String binds =
        ServiceTraits.binds(service).isEmpty()
            ? ""
            : " The sources of its bind mounts must exist there.";
    var remedies = new ArrayList<Remedy>();
    for (String constraint : constraints) {
      Matcher label = LABEL.matcher(constraint);
      if (label.matches()) {
        Set<String> otherwiseEligible = swarm.headroom().eligibleIdsWithout(service, constraint);
        swarm.liveNodes().stream()
            .filter(
                node ->
                    node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE
                        && !confined.contains(node))
            .filter(
                node ->
                    !node.getSpec().getAnnotations().containsLabels(label.group(1))
                        && !swarm.labels().contains(label.group(1)))
            .max(
                Comparator.comparing((Node node) -> otherwiseEligible.contains(node.getId()))
                    .thenComparing(
                        node ->
                            swarm.zones().stream()
                                .noneMatch(
                                    zone ->
                                        zone.nodes().contains(node)
                                            && !Collections.disjoint(zone.nodes(), confined)))
                    .thenComparingLong(node -> swarm.state().usage(node).available().memoryBytes()))
            .ifPresent(
                node ->
                    remedies.add(
                        Remedy.of(
                                "node",
                                "update",
                                "--label-add",
                                label.group(1) + "=" + label.group(2),
                                swarm.state().reference(node))
                            .provided(
                                "The label must be true of "
                                    + swarm.state().name(node)
                                    + "; any other node that deserves the label does as well."
                                    + binds)));
      }
    }
    remedies.addAll(activation(swarm));
    if (!removable.isEmpty()) {
      remedies.add(
          DockerRemedies.update(service, removals(removable))
              .provided("The program must work on other nodes." + binds)
              .inSource(ofStack(service, "remove the constraint " + String.join(", ", removable))));
    }
    // Tasks that run stay where they are, unless they are restarted.
    if (swarm.state().running(service).size() < 2) {
      return remedies;
    }
    Remedy spread = spread(swarm, service).getFirst();
    return remedies.stream()
        .map(
            remedy ->
                remedy
                    .then(spread)
                    .provided(remedy.condition())
                    .inSource(
                        ofStack(
                            service,
                            Stream.of(remedy.source(), spread.source())
                                .filter(text -> !text.isEmpty())
                                .collect(Collectors.joining(", and ")))))
        .toList();
  }

  private static List<String> removals(List<String> constraints) {
    return constraints.stream().flatMap(text -> Stream.of("--constraint-rm", text)).toList();
  }

  private static Remedy shareVolumes(Service service, List<String> constraints) {
    var options = new ArrayList<String>();
    for (Mount mount : ServiceTraits.container(service).getMountsList()) {
      if (SwarmState.localVolumes(service).contains(mount.getSource())) {
        options.add("--mount-add");
        options.add(
            "source=%1$s-shared,target=%2$s,volume-opt=type=nfs,volume-opt=o=addr=NFS-SERVER,volume-opt=device=:/EXPORT/%1$s"
                .formatted(mount.getSource(), mount.getTarget()));
      }
    }
    Remedy remedy =
        DockerRemedies.update(
            service, Stream.concat(options.stream(), removals(constraints).stream()).toList());
    return options.isEmpty()
        ? remedy
            .provided("The service's volumes must be reachable from other nodes.")
            .inSource(ofStack(service, "remove the constraint " + String.join(", ", constraints)))
        : remedy
            .provided("Put in your NFS-SERVER and EXPORT, and copy the data there first.")
            .inSource(
                ofStack(
                    service,
                    "give the volume a new name and these driver_opts, and remove the constraint"));
  }

  private static List<Remedy> activation(AuditedSwarm swarm) {
    List<Node> idle =
        swarm.liveNodes().stream()
            .filter(
                node ->
                    node.getSpec().getAvailability() != NodeSpec.Availability.ACTIVE
                        && !SwarmState.isManager(node))
            .toList();
    return idle.isEmpty()
        ? List.of()
        : List.of(
            new Remedy(
                idle.stream()
                    .map(
                        node ->
                            List.of(
                                "node",
                                "update",
                                "--availability",
                                "active",
                                swarm.state().reference(node)))
                    .toList(),
                "The maintenance of " + swarm.names(idle) + " must be over.",
                ""));
  }

  /** Activates idle workers, or lowers the reservation of the scarcer resource step by step. */
  static List<Remedy> moreRoom(AuditedSwarm swarm, Service service) {
    var remedies = new ArrayList<>(activation(swarm));
    Resources reserved = service.getSpec().getTask().getReservations();
    boolean memory = swarm.headroom().isMemoryScarcer(service);
    for (int percent : RESERVED_PERCENTS) {
      long mebibytes = reserved.getMemoryBytes() / MIB * percent / 100;
      long nanoCpus = reserved.getNanoCpus() / CENTI_CPU * percent / 100 * CENTI_CPU;
      if (memory ? mebibytes >= MIN_MEMORY_MIB : nanoCpus > 0) {
        String value = memory ? mebibytes + "M" : NodeFault.Shrink.decimal(nanoCpus);
        remedies.add(
            DockerRemedies.update(service, memory ? "--reserve-memory" : "--reserve-cpu", value)
                .provided("A task must really need no more; see docker stats.")
                .inSource(
                    ofStack(
                        service,
                        "set deploy.resources.reservations."
                            + (memory ? "memory: " : "cpus: ")
                            + value)));
      }
    }
    return remedies;
  }

  /** Restarts the tasks, so that the scheduler spreads them. */
  static List<Remedy> spread(AuditedSwarm swarm, Service service) {
    Remedy force = DockerRemedies.update(service, "--force");
    return Stream.concat(
            zonePreference(swarm, service)
                .map(first -> first.then(force.inSource(ofStack(service, first.source()))))
                .stream(),
            Stream.of(force))
        .toList();
  }

  /** Adds a preference for spreading over zones, if there are any and the service has none. */
  static Optional<Remedy> zonePreference(AuditedSwarm swarm, Service service) {
    return swarm.zones().stream()
        .filter(zone -> service.getSpec().getTask().getPlacement().getSpreadCount() == 0)
        .findFirst()
        .map(PlacementRemedies::descriptor)
        .map(
            label ->
                DockerRemedies.update(service, "--placement-pref-add", "spread=" + label)
                    .inSource(
                        ofStack(
                            service, "add spread: " + label + " to deploy.placement.preferences")));
  }

  private static String descriptor(Loss<Node> zone) {
    Node node = zone.nodes().getFirst();
    if (node.getSpec().getAnnotations().containsLabels(zone.unit())) {
      return "node.labels." + zone.unit();
    }
    return node.getDescription().containsEngineLabels(zone.unit())
        ? "engine.labels." + zone.unit()
        : zone.unit();
  }
}
