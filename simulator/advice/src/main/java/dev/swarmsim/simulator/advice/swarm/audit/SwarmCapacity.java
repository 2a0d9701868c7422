package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.simulator.advice.audit.CapacityReport;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes the capacity of a swarm. */
final class SwarmCapacity {
  private static final CapacityReport.Words WORDS =
      new CapacityReport.Words(
          "service", "tasks", "reserve", "reserved", "reservations", "any number");

  private SwarmCapacity() {}

  static CapacityReport of(AuditedSwarm swarm) {
    SwarmState state = swarm.state();
    List<Service> replicated =
        state.services().stream().filter(service -> service.getSpec().hasReplicated()).toList();
    Map<String, Headroom.FitAfter> after =
        swarm.headroom().afterWorst(replicated, swarm.failures());
    var fits = new ArrayList<CapacityReport.WorkloadFit>();
    for (Service service : replicated) {
      Headroom.Fit now = swarm.headroom().now(service);
      fits.add(
          new CapacityReport.WorkloadFit(
              ServiceTraits.name(service),
              state.desired(service),
              now.replicas(),
              now.limit(),
              Optional.ofNullable(after.get(service.getId()))
                  .map(worst ->
                      new CapacityReport.AfterLoss(worst.loss().name(), worst.replicas()))));
    }
    long unreserved =
        state.services().stream()
            .map(service -> service.getSpec().getTask().getReservations())
            .filter(reserved -> reserved.getMemoryBytes() == 0 && reserved.getNanoCpus() == 0)
            .count();
    return new CapacityReport(
        WORDS,
        swarm.liveNodes().stream().map(node -> load(state, node)).toList(),
        fits,
        unreserved,
        state.services().size(),
        replicated.stream()
            .filter(service -> PlacementRules.mayLeaveData(swarm, service))
            .map(ServiceTraits::name)
            .toList());
  }

  private static CapacityReport.NodeShare load(SwarmState state, Node node) {
    NodeUsage usage = state.usage(node);
    Resources total = node.getDescription().getResources();
    NodeSpec.Availability availability = node.getSpec().getAvailability();
    return new CapacityReport.NodeShare(
        state.name(node),
        availability == NodeSpec.Availability.ACTIVE ? "" : Prose.word(availability),
        usage.activeTasks(),
        total.getMemoryBytes(),
        total.getMemoryBytes() - usage.available().memoryBytes(),
        total.getNanoCpus(),
        total.getNanoCpus() - usage.available().nanoCpus());
  }
}
