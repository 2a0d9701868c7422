package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Observes the tasks that start only after a run has ended: whether they find a node, and their
 * data.
 *
 * @param lost further nodes that are down, by name. With any, they are all that has changed
 */
public record NextTasks(SwarmState before, SwarmState after, Collection<String> lost) {
  /** Returns what the next tasks will lack. */
  public List<Observation> observations() {
    var seen = new ArrayList<Observation>();
    for (Service service : onPausedNodes()) {
      if (nodesFor(service).isEmpty()) {
        seen.add(withoutNode(service, "its node is paused, and no active node suits it"));
      }
    }
    for (Service old : before.intermittent()) {
      after
          .store()
          .get(ObjectKind.SERVICE, old.getId())
          .ifPresent(service -> seen.addAll(ofIntermittent(old, service)));
    }
    return seen;
  }

  /**
   * Only on a paused node can a running task lack a successor: any other passes on its place, and
   * Docker keeps the networks, secrets and configs that are in use.
   */
  private List<Service> onPausedNodes() {
    var ids = new TreeSet<String>();
    for (Node node : after.nodes()) {
      if (node.getSpec().getAvailability() == NodeSpec.Availability.PAUSE) {
        after.store().tasksOfNode(node.getId()).forEach(task -> ids.add(task.getServiceId()));
      }
    }
    return ids.stream()
        .flatMap(id -> after.store().get(ObjectKind.SERVICE, id).stream())
        .filter(service -> after.isSteady(service) && !after.running(service).isEmpty())
        .toList();
  }

  private List<Observation> ofIntermittent(Service old, Service service) {
    boolean isStopped = service.getSpec().hasReplicated() && after.desired(service) == 0;
    if (isStopped || (!lost.isEmpty() && !hasUsedLostNode(old))) {
      return List.of();
    }
    List<String> nodes = nodesFor(service);
    if (nodes.isEmpty()) {
      return before.isPeriodic(old)
          ? List.of(withoutNode(service, "no available node suits it"))
          : List.of();
    }
    var data = new SwarmData(before);
    Optional<Task> last = data.lastWriter(old);
    if (last.isEmpty()) {
      return List.of();
    }
    // Only what the event changes counts, and so neither an earlier update nor an earlier drain.
    String home = before.name(last.get().getNodeId());
    boolean mustMove =
        service.getSpec().hasReplicated()
            && !nodes.contains(home)
            && Shortfalls.eligibleNodes(before, old).contains(home);
    Task previous = last.get().toBuilder().setSpec(old.getSpec().getTask()).build();
    Task.Builder next = previous.toBuilder().setSpec(service.getSpec().getTask());
    if (mustMove) {
      next.setNodeId(after.node(nodes.getFirst()).getId());
    }
    return data.resumed(old, previous, List.of(next.build()));
  }

  private boolean hasUsedLostNode(Service service) {
    return before.store().tasksOfService(service.getId()).stream()
        .anyMatch(task -> lost.contains(before.name(task.getNodeId())));
  }

  private List<String> nodesFor(Service service) {
    return Shortfalls.eligibleNodes(after, service).stream()
        .filter(node -> !lost.contains(node))
        .toList();
  }

  private Observation withoutNode(Service service, String why) {
    Optional<Service> old = before.store().get(ObjectKind.SERVICE, service.getId());
    boolean workedBefore = old.isEmpty() || !Shortfalls.eligibleNodes(before, old.get()).isEmpty();
    return new Observation.FailedStart(
        SwarmState.subject(service), "task", workedBefore, Harm.Reason.of(HarmCause.NO_PLACE, why));
  }
}
