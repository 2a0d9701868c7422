package dev.swarmsim.simulator.advice.swarm.audit;

import static dev.swarmsim.simulator.advice.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.AddressUsage;
import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.AvailableResources;
import dev.swarmsim.scheduler.placement.HostModePort;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.audit.CapacityReport;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.survive.LossOutcome;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.survive.LossModel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts how many more tasks of a service fit, by the scheduler's filters and by addresses. */
final class Headroom {
  /** The count if nothing limits a service. */
  static final long UNLIMITED = CapacityReport.UNLIMITED;

  private final SwarmState state;
  private final Map<String, NodeUsage> usages = new HashMap<>();
  private final Map<String, AddressUsage> addresses;
  private final Map<String, Set<String>> eligibleIds = new HashMap<>();

  /**
   * The number of further replicas.
   *
   * @param limit what allows no more; empty for {@link #UNLIMITED}
   */
  record Fit(long replicas, String limit) {}

  /** The number of further replicas after a failure; negative if tasks stay without a place. */
  record FitAfter(long replicas, Loss<Node> loss) {}

  Headroom(SwarmState state) {
    this.state = state;
    this.addresses = AddressUsage.byNetworkId(state.store());
    state.nodes().forEach(node -> usages.put(node.getId(), state.usage(node)));
  }

  Optional<AddressUsage> addresses(String networkId) {
    return Optional.ofNullable(addresses.get(networkId));
  }

  /** Returns the ids of the networks in which a service's tasks take an address. */
  List<String> networks(Service service) {
    Stream<String> ingress =
        state
            .store()
            .ingress()
            .filter(_ -> Networks.needsIngress(service.getSpec()))
            .map(Network::getId)
            .stream();
    return Stream.concat(Networks.targets(service.getSpec()).stream(), ingress)
        .filter(addresses::containsKey)
        .toList();
  }

  /** Returns the ids of the nodes that could run a service if they had room. */
  Set<String> eligibleIds(Service service) {
    return eligibleIds.computeIfAbsent(service.getId(), _ -> idsFor(service));
  }

  private Set<String> idsFor(Service service) {
    return Shortfalls.eligibleNodes(state, service).stream()
        .map(name -> state.node(name).getId())
        .collect(Collectors.toSet());
  }

  /** Returns the nodes that could run a service if it lacked one of its constraints. */
  Set<String> eligibleIdsWithout(Service service, String constraint) {
    Service.Builder relaxed = service.toBuilder();
    relaxed
        .getSpecBuilder()
        .getTaskBuilder()
        .getPlacementBuilder()
        .clearConstraints()
        .addAllConstraints(
            ServiceTraits.constraints(service).stream()
                .filter(other -> !other.equals(constraint))
                .toList());
    return idsFor(relaxed.build());
  }

  /** Returns how many more tasks fit on one node. */
  long on(Service service, Node node) {
    return on(service, usages.get(node.getId())).replicas();
  }

  private static Fit on(Service service, NodeUsage usage) {
    Resources reserved = service.getSpec().getTask().getReservations();
    AvailableResources left = usage.available();
    Fit fit = slots(service, usage);
    fit = least(fit, times(left.memoryBytes(), reserved.getMemoryBytes()), "memory");
    fit = least(fit, times(left.nanoCpus(), reserved.getNanoCpus()), "CPU");
    for (GenericResource generic : reserved.getGenericList()) {
      fit =
          least(fit, times(left.generic(generic.getKind()), generic.getCount()), generic.getKind());
    }
    return fit;
  }

  /** Returns the limit that does not depend on resources. */
  private static Fit slots(Service service, NodeUsage usage) {
    var fit = new Fit(UNLIMITED, "");
    long max = service.getSpec().getTask().getPlacement().getMaxReplicas();
    if (max > 0) {
      fit = least(fit, max - usage.activeTasksOf(service.getId()), "replicas per node");
    }
    for (HostModePort port :
        HostModePort.of(Task.newBuilder().setEndpoint(service.getEndpoint()).build())) {
      fit = least(fit, usage.usesHostPort(port) ? 0 : 1, "host port " + port);
    }
    return fit;
  }

  private static long times(long available, long needed) {
    return needed <= 0 ? UNLIMITED : available / needed;
  }

  private static Fit least(Fit fit, long replicas, String limit) {
    return Math.max(0, replicas) < fit.replicas() ? new Fit(Math.max(0, replicas), limit) : fit;
  }

  /** Returns whether a node besides these could take another task if it had the resources. */
  boolean hasFreeSlots(Service service, List<Node> lost) {
    Set<String> lostIds = lost.stream().map(Node::getId).collect(Collectors.toSet());
    return eligibleIds(service).stream()
        .anyMatch(id -> !lostIds.contains(id) && slots(service, usages.get(id)).replicas() > 0);
  }

  /** Returns whether memory allows no more of a service's tasks than CPU does. */
  boolean isMemoryScarcer(Service service) {
    Resources reserved = service.getSpec().getTask().getReservations();
    long difference = 0;
    for (String id : eligibleIds(service)) {
      AvailableResources left = usages.get(id).available();
      difference +=
          times(left.nanoCpus(), reserved.getNanoCpus())
              - times(left.memoryBytes(), reserved.getMemoryBytes());
    }
    return difference >= 0;
  }

  /** Returns how many more replicas fit now. */
  Fit now(Service service) {
    long replicas = 0;
    var nodesByLimit = new TreeMap<String, Integer>();
    for (String id : eligibleIds(service)) {
      Fit fit = on(service, usages.get(id));
      replicas += fit.replicas();
      nodesByLimit.merge(fit.limit(), 1, Integer::sum);
    }
    String limit =
        nodesByLimit.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElse("no suitable node");
    var fit = new Fit(Math.min(replicas, UNLIMITED), limit);
    for (String network : networks(service)) {
      fit =
          least(
              fit,
              byAddresses(addresses.get(network).free(), unattached(service, network)),
              "addresses of "
                  + ObjectKind.NETWORK.name(
                      state.store().get(ObjectKind.NETWORK, network).orElseThrow()));
    }
    return fit;
  }

  /** A node's first task in a network takes a second address, for the node's load balancer. */
  private static long byAddresses(long free, long unattachedNodes) {
    return free <= 0 ? free : Math.max(free - unattachedNodes, free / 2);
  }

  private long unattached(Service service, String networkId) {
    return eligibleIds(service).stream()
        .filter(id -> !isAttached(usages.get(id).node(), networkId))
        .count();
  }

  /** Returns whether a node's load balancer has an address in a network. */
  static boolean isAttached(Node node, String networkId) {
    return node.getAttachmentsList().stream()
        .anyMatch(attachment -> attachment.getNetwork().getId().equals(networkId));
  }

  /**
   * Returns, by service id, how many more replicas fit after the failure that leaves the fewest.
   * Failures that cost the quorum are left out, since no task is placed after them.
   */
  Map<String, FitAfter> afterWorst(List<Service> services, List<Loss<Node>> losses) {
    var model = new LossModel(state);
    List<LossModel.Remainder> remainders =
        losses.stream().map(loss -> model.remainder(loss.nodes())).toList();
    List<Map<String, Long>> moved = remainders.stream().map(this::movedByNetwork).toList();
    var worst = new HashMap<String, FitAfter>();
    for (Service service : services) {
      Set<String> eligible = eligibleIds(service);
      long all = eligible.stream().mapToLong(id -> on(service, usages.get(id)).replicas()).sum();
      Map<String, Long> unattached =
          networks(service).stream()
              .distinct()
              .collect(Collectors.toMap(id -> id, id -> unattached(service, id)));
      for (int i = 0; i < losses.size(); i++) {
        LossModel.Remainder remainder = remainders.get(i);
        if (!remainder.outcome().quorum()) {
          continue;
        }
        long replicas = all;
        for (NodeUsage changed : remainder.changed()) {
          if (eligible.contains(changed.id())) {
            boolean lost = changed.node().getStatus().getState() == NodeStatus.State.DOWN;
            replicas +=
                (lost ? 0 : on(service, changed).replicas())
                    - on(service, usages.get(changed.id())).replicas();
          }
        }
        for (Map.Entry<String, Long> network : unattached.entrySet()) {
          long free =
              addresses.get(network.getKey()).free()
                  - moved.get(i).getOrDefault(network.getKey(), 0L);
          replicas = Math.min(replicas, Math.max(0, byAddresses(free, network.getValue())));
        }
        for (LossOutcome.Shortage shortage : remainder.outcome().shortages()) {
          if (shortage.service().equals(name(service))
              && shortage.cause() != HarmCause.RESTART_POLICY) {
            replicas = (long) shortage.running() - shortage.desired();
          }
        }
        worst.merge(
            service.getId(),
            new FitAfter(Math.min(replicas, UNLIMITED), losses.get(i)),
            (old, next) -> next.replicas() < old.replicas() ? next : old);
      }
    }
    return worst;
  }

  /** The tasks of lost nodes keep their addresses, and their replacements take new ones. */
  private Map<String, Long> movedByNetwork(LossModel.Remainder remainder) {
    return remainder.changed().stream()
        .filter(usage -> usage.node().getStatus().getState() == NodeStatus.State.DOWN)
        .flatMap(usage -> state.store().tasksOfNode(usage.id()).stream())
        .filter(task -> task.getSlot() > 0 && SwarmState.isDesired(task))
        .flatMap(task -> task.getNetworksList().stream())
        .collect(
            Collectors.groupingBy(
                attachment -> attachment.getNetwork().getId(), Collectors.counting()));
  }
}
