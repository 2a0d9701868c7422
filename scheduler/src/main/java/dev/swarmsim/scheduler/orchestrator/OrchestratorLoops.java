package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.allocator.Allocator;
import dev.swarmsim.scheduler.leader.ControlLoop;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.scheduler.placement.Placed;
import dev.swarmsim.scheduler.placement.SchedulerLoop;
import java.util.List;
import java.util.function.Consumer;

/** The loops that turn services into running tasks. */
public final class OrchestratorLoops {
  private OrchestratorLoops() {}

  /** Returns all loops, in the order in which SwarmKit's manager starts them. */
  public static List<LoopFactory> all() {
    return all(_ -> {});
  }

  /**
   * Returns all loops, with a placement listener.
   *
   * @param placements receives each placement just before it is proposed; must not write
   */
  public static List<LoopFactory> all(Consumer<Placed> placements) {
    return List.of(
        ServiceOrchestrator::replicated,
        ServiceOrchestrator::global,
        ServiceOrchestrator::replicatedJobs,
        ServiceOrchestrator::globalJobs,
        (transactor, _) -> new ConstraintEnforcer(transactor),
        (transactor, _) -> new TaskReaper(transactor),
        (transactor, _) -> new SchedulerLoop(transactor, placements),
        (transactor, _) -> new Allocator(transactor));
  }

  /**
   * Makes an orchestrator that has not started continue the updates in progress, as if the leader
   * had not changed. A new leader does not wait for the replacements that its predecessor created:
   * it stops their old tasks and takes the next slots.
   */
  public static void resumeUpdates(ControlLoop orchestrator) {
    ((ServiceOrchestrator) orchestrator).resumeUpdates();
  }

  /** Returns whether a loop creates and replaces the tasks of services. */
  public static boolean isOrchestrator(ControlLoop loop) {
    return loop instanceof ServiceOrchestrator;
  }

  /** Returns whether a loop rejects the tasks that their nodes no longer suit. */
  public static boolean isEnforcer(ControlLoop loop) {
    return loop instanceof ConstraintEnforcer;
  }
}
