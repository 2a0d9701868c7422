package dev.swarmsim.simulator.advice.swarm.audit;

import static dev.swarmsim.simulator.advice.swarm.audit.DockerRemedies.ofStack;
import static dev.swarmsim.simulator.advice.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.NodeFault;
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
      for (Node node : places) {
        String reference = swarm.state().reference(node);
        labelling.add(List.of("node", "update", "--label-add", label + "=true", reference));
      }
      constraint = "node.labels." + label + "==true";
    }
    return new Remedy(labelling, "", "")
        .then(
            DockerRemedies.update(service, "--constraint-add", constraint)
                .inSource(
                    ofStack(service, "add " + constraint + " to deploy.placement.constraints")));
  }

  /**
   * Returns remedies that restart a service, after a constraint that keeps it on its nodes if it
   * must not move.
   */
  static List<Remedy> inPlace(AuditedSwarm swarm, Service service, List<Remedy> remedies) {
    if (!PlacementRules.mustNotMove(swarm, service)) {
      return remedies;
    }
    Remedy pin = pin(swarm, service);
    return remedies.stream()
        .map(remedy -> pin.then(remedy).inSource(joined(", and ", pin.source(), remedy.source())))
        .toList();
  }

  /** Lets a service run on other nodes than the given ones. */
  static List<Remedy> morePlaces(AuditedSwarm swarm, Service service, List<Node> confined) {
    List<String> constraints = ServiceTraits.constraints(service);
    // A service that needs a manager's API would not work without this constraint.
    List<String> removable =
        constraints.stream()
            .filter(text ->
                !text.strip().startsWith("node.role") && !text.strip().startsWith("node.platform"))
            .toList();
    String binds =
        ServiceTraits.binds(service).isEmpty()
            ? ""
            : "The sources of the bind mounts must exist on the other nodes.";
    if (!confined.isEmpty() && ServiceTraits.needsData(service)) {
      if (removable.isEmpty()
          || !ServiceTraits.binds(service).stream().allMatch(Mount::getReadOnly)) {
        return List.of();
      }
      Remedy shared = shareVolumes(swarm, service, removable);
      return List.of(shared.provided(sentences(shared.condition(), binds)));
    }
    var remedies = new ArrayList<Remedy>();
    for (String constraint : constraints) {
      label(swarm, service, constraint, confined).ifPresent(remedies::add);
    }
    remedies.addAll(activation(swarm));
    if (!removable.isEmpty()) {
      remedies.add(
          DockerRemedies.update(service, removals(removable))
              .provided("The program must work on other nodes.")
              .inSource(ofStack(service, "remove the constraint " + String.join(", ", removable))));
    }
    remedies.replaceAll(
        remedy -> remedy.provided(sentences(remedy.condition(), binds, volumeCondition(service))));
    // Tasks that run stay where they are, unless they are restarted.
    if (swarm.state().running(service).size() < 2) {
      return List.copyOf(remedies);
    }
    Remedy spread = spread(swarm, service).getFirst();
    remedies.replaceAll(remedy -> {
      String source = joined(", and ", remedy.source(), spread.source());
      return remedy.then(spread).provided(remedy.condition()).inSource(ofStack(service, source));
    });
    return List.copyOf(remedies);
  }

  /** Gives the label of a constraint to one more node, in another zone if possible. */
  private static Optional<Remedy> label(
      AuditedSwarm swarm, Service service, String constraint, List<Node> confined) {
    Matcher label = LABEL.matcher(constraint);
    if (!label.matches() || swarm.labels().contains(label.group(1))) {
      return Optional.empty();
    }
    Set<String> otherwiseEligible = swarm.headroom().eligibleIdsWithout(service, constraint);
    List<Loss<Node>> used =
        swarm.zones().stream()
            .filter(zone -> !Collections.disjoint(zone.nodes(), confined))
            .toList();
    Comparator<Node> fitness =
        Comparator.comparing((Node node) -> otherwiseEligible.contains(node.getId()))
            .thenComparing(node -> used.stream().noneMatch(zone -> zone.nodes().contains(node)))
            .thenComparingLong(node -> swarm.state().usage(node).available().memoryBytes());
    return swarm.liveNodes().stream()
        .filter(node -> isActive(node) && !confined.contains(node))
        .filter(node -> !node.getSpec().getAnnotations().containsLabels(label.group(1)))
        .max(fitness)
        .map(node -> addLabel(swarm.state(), node, label.group(1) + "=" + label.group(2)));
  }

  private static Remedy addLabel(SwarmState state, Node node, String label) {
    return Remedy.of("node", "update", "--label-add", label, state.reference(node))
        .provided(
            "The label must be true of %s; any other node that deserves the label does as well."
                .formatted(state.name(node)));
  }

  private static boolean isActive(Node node) {
    return node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
  }

  private static List<String> removals(List<String> constraints) {
    return constraints.stream().flatMap(text -> Stream.of("--constraint-rm", text)).toList();
  }

  /** Returns the condition for starting a task on another node; empty without local volumes. */
  static String volumeCondition(Service service) {
    List<String> volumes =
        SwarmState.localMounts(service).stream().map(Mount::getSource).distinct().toList();
    return volumes.isEmpty()
        ? ""
        : "The data of "
            + Prose.list(volumes)
            + " must be on the other nodes too, because Docker creates a missing volume without"
            + " it.";
  }

  private static String sentences(String... parts) {
    return joined(" ", parts);
  }

  private static String joined(String separator, String... parts) {
    return Stream.of(parts).filter(text -> !text.isEmpty()).collect(Collectors.joining(separator));
  }

  private static Remedy shareVolumes(
      AuditedSwarm swarm, Service service, List<String> constraints) {
    List<Mount> mounts = SwarmState.localMounts(service);
    Remedy remedy =
        DockerRemedies.update(
            service,
            Stream.concat(
                    mounts.stream().flatMap(mount -> Stream.of("--mount-add", onNfs(mount))),
                    removals(constraints).stream())
                .toList());
    if (mounts.isEmpty()) {
      return remedy
          .provided("The service's volumes must be reachable from other nodes.")
          .inSource(ofStack(service, "remove the constraint " + String.join(", ", constraints)));
    }
    List<String> volumes = mounts.stream().map(Mount::getSource).toList();
    List<String> others =
        swarm.state().services().stream()
            .filter(other -> !other.getId().equals(service.getId()))
            .filter(other ->
                SwarmState.localMounts(other).stream()
                    .map(Mount::getSource)
                    .anyMatch(volumes::contains))
            .map(ServiceTraits::name)
            .toList();
    return remedy
        .asMigration()
        .provided(
            sentences(
                "Put in your NFS-SERVER and EXPORT, and copy the data there first.",
                others.isEmpty()
                    ? ""
                    : "Also change "
                        + Prose.list(others)
                        + ", which would otherwise keep using the old volume."))
        .inSource(
            ofStack(
                service,
                "give the volume a new name and these driver_opts, and remove the constraint"));
  }

  /** Returns the value of --mount-add, which replaces a mount with all its options. */
  private static String onNfs(Mount mount) {
    String subpath = mount.getVolume().getSubpath();
    return "source=%s-shared,target=%s".formatted(mount.getSource(), mount.getTarget())
        + (mount.getReadOnly() ? ",readonly" : "")
        + (mount.getVolume().getNoCopy() ? ",volume-nocopy" : "")
        + (subpath.isEmpty() ? "" : ",volume-subpath=" + subpath)
        + ",volume-opt=type=nfs,volume-opt=o=addr=NFS-SERVER,volume-opt=device=:/EXPORT/"
        + mount.getSource();
  }

  private static List<Remedy> activation(AuditedSwarm swarm) {
    List<Node> idle =
        swarm.liveNodes().stream()
            .filter(node -> !isActive(node) && !SwarmState.isManager(node))
            .toList();
    if (idle.isEmpty()) {
      return List.of();
    }
    var commands = new ArrayList<List<String>>();
    for (Node node : idle) {
      commands.add(
          List.of("node", "update", "--availability", "active", swarm.state().reference(node)));
    }
    return List.of(
        new Remedy(commands, "The maintenance of " + swarm.names(idle) + " must be over.", ""));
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

  /** Scales a service to two replicas, if necessary in different zones. */
  static List<Remedy> secondReplica(AuditedSwarm swarm, Service service) {
    String condition = "Two replicas of the program must be able to run side by side.";
    Remedy scale =
        DockerRemedies.scale(service, 2).provided(sentences(condition, volumeCondition(service)));
    Optional<Remedy> preference = zonePreference(swarm, service);
    if (preference.isEmpty()) {
      return List.of(scale);
    }
    String source = ofStack(service, scale.source() + ", and " + preference.get().source());
    return List.of(scale, preference.get().then(scale.inSource(source)));
  }

  /** Restarts the tasks, so that the scheduler spreads them. */
  static List<Remedy> spread(AuditedSwarm swarm, Service service) {
    Remedy force = DockerRemedies.update(service, "--force").provided(volumeCondition(service));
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
        .filter(_ -> service.getSpec().getTask().getPlacement().getSpreadCount() == 0)
        .findFirst()
        .map(PlacementRemedies::descriptor)
        .map(label ->
            DockerRemedies.update(service, "--placement-pref-add", "spread=" + label)
                .inSource(
                    ofStack(service, "add spread: " + label + " to deploy.placement.preferences")));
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
