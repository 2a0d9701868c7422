package dev.swarmsim.scheduler.orchestrator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Random operations and faults on the control loops. The invariants always hold. After healing,
 * every service converges or has a reason why it does not.
 */
class OrchestratorProperties {
  private static final int STEPS = Integer.getInteger("swarmsim.orchestrator.steps", 60);

  @Property(tries = 40, seed = "20260101")
  void afterAllFaultsEveryServiceConvergesOrHasAReason(@ForAll long seed) {
    TestCluster cluster = TestCluster.led();
    CommitInvariants.watch(cluster);
    Disturbances disturbances = new Disturbances(cluster, new SplittableRandom(seed));

    for (int step = 0; step < STEPS; step++) {
      disturbances.step();
    }
    disturbances.heal();
    completeJobs(cluster, disturbances.services());
    cluster.run(600);

    for (String id : disturbances.services()) {
      Service service = cluster.service(id);
      assertTrue(
          ServiceDiagnosis.isWhole(cluster, service)
              || !ServiceDiagnosis.why(cluster, service).isEmpty(),
          () -> describe(cluster, service));
    }
    for (Task task : cluster.view().all(ObjectKind.TASK)) {
      assertTrue(disturbances.services().contains(task.getServiceId()), task::toString);
    }
  }

  @Property(tries = 20, seed = "20260102")
  void updateAfterAllFaultsLeavesOnlyUnschedulableTasks(@ForAll long seed) {
    TestCluster cluster = TestCluster.led();
    CommitInvariants.watch(cluster);
    Disturbances disturbances = new Disturbances(cluster, new SplittableRandom(seed));
    for (int step = 0; step < STEPS; step++) {
      disturbances.step();
    }

    disturbances.heal();
    for (String id : disturbances.services()) {
      cluster.update(
          id,
          spec -> {
            spec.getTaskBuilder()
                .setForceUpdate(spec.getTask().getForceUpdate() + 1)
                .getRestartBuilder()
                .setCondition(RestartPolicy.Condition.ANY)
                .setMaxAttempts(0);
            // Each of these alone may keep a new task from its place for good.
            spec.clearEndpoint();
            spec.getTaskBuilder().clearReservations().clearPlacement();
          });
    }
    completeJobs(cluster, disturbances.services());
    cluster.run(600);

    for (String id : disturbances.services()) {
      Service service = cluster.service(id);
      assertTrue(ServiceDiagnosis.isWhole(cluster, service), () -> describe(cluster, service));
    }
  }

  @Property(tries = 5, seed = "20260103")
  void sameFaultsGiveTheSameStore(@ForAll long seed) {
    assertEquals(tasksAfterFaults(seed), tasksAfterFaults(seed));
  }

  private static List<Task> tasksAfterFaults(long seed) {
    TestCluster cluster = TestCluster.led();
    Disturbances disturbances = new Disturbances(cluster, new SplittableRandom(seed));
    for (int step = 0; step < STEPS; step++) {
      disturbances.step();
    }
    return cluster.view().all(ObjectKind.TASK);
  }

  /** Completes the tasks of jobs, one after the other. */
  private static void completeJobs(TestCluster cluster, List<String> services) {
    for (int round = 0; round < 40; round++) {
      for (String id : services) {
        if (cluster.service(id).hasJobStatus()) {
          cluster.running(id).stream().findFirst().ifPresent(cluster::complete);
        }
      }
      cluster.run(3);
    }
  }

  private static String describe(TestCluster cluster, Service service) {
    return "%s%nhas %s".formatted(service, cluster.tasks(service.getId()));
  }
}
