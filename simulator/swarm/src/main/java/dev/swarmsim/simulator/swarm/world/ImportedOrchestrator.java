package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.leader.ControlLoop;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.orchestrator.OrchestratorLoops;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An orchestrator that ignores the first registration of imported nodes, which does not happen in
 * the real swarm. As in SwarmKit, any node event replaces the node's outdated global tasks, so an
 * update that is paused or half done would otherwise complete at the start. The first leader also
 * resumes the updates in progress, since the real leader has not changed. The constraint enforcer
 * is wrapped too: it counts the reservations of pending global tasks, and would reject tasks that
 * the real swarm leaves alone.
 */
record ImportedOrchestrator(ControlLoop loop, Transactor transactor) implements ControlLoop {
  /** Wraps the factory's loops if they are orchestrators or the constraint enforcer. */
  static LoopFactory wrapping(LoopFactory factory) {
    return (transactor, random) -> {
      ControlLoop loop = factory.make(transactor, random);
      return OrchestratorLoops.isOrchestrator(loop) || OrchestratorLoops.isEnforcer(loop)
          ? new ImportedOrchestrator(loop, transactor)
          : loop;
    };
  }

  /** An imported node has no root digest until its agent has registered. */
  static boolean isFirstRegistration(StoreEvent<Node> event) {
    Optional<Node> before =
        event
            .before()
            .filter(
                node -> node.hasDescription() && node.getDescription().getRootDigest().isEmpty());
    return before.isPresent()
        && event.after().isPresent()
        && before.get().getSpec().equals(event.after().get().getSpec())
        && Stream.of(before.get(), event.after().get())
            .noneMatch(node -> node.getStatus().getState() == NodeStatus.State.DOWN);
  }

  @Override
  public void committed(long nowNanos, List<StoreEvent<?>> events) {
    loop.committed(
        nowNanos,
        events.stream()
            .filter(event ->
                event
                    .about(ObjectKind.NODE)
                    .filter(ImportedOrchestrator::isFirstRegistration)
                    .isEmpty())
            .toList());
  }

  @Override
  public void start(long nowNanos) {
    if (transactor.view().all(ObjectKind.NODE).stream()
        .allMatch(node -> node.getDescription().getRootDigest().isEmpty())) {
      if (OrchestratorLoops.isEnforcer(loop)) {
        return;
      }
      OrchestratorLoops.resumeUpdates(loop);
    }
    loop.start(nowNanos);
  }

  @Override
  public void wake(long nowNanos) {
    loop.wake(nowNanos);
  }

  @Override
  public long deadlineNanos() {
    return loop.deadlineNanos();
  }
}
