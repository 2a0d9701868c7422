package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.controller.PodRevisions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.TaskCounts;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Counts the units of a workload one by one, as the truth for the facts that follow changes. */
final class RecountedFacts {
  private RecountedFacts() {}

  static void assertEqual(SimCluster cluster, List<String> workloads) {
    Facts facts = cluster.facts();
    for (String name : workloads) {
      Supplier<String> where = () -> name + " at " + cluster.view().nowNanos() + " ns";
      if (cluster instanceof KubeCluster kube) {
        assertEquals(
            ofPods(kube.software(), name),
            List.of(
                facts.running(Optional.of(name), Optional.empty()),
                facts.ready(name),
                facts.updated(name),
                facts.pending(name),
                facts.unserved(name)),
            where);
      } else if (cluster instanceof SwarmCluster swarm) {
        swarm
            .world()
            .groups()
            .newestState(_ -> true)
            .ifPresent(state -> assertCounts(state.store(), name, where));
      }
    }
  }

  private static List<Integer> ofPods(KubeSoftware cluster, String name) {
    List<Tree> pods =
        cluster.objects().all(ApiKind.POD).stream()
            .filter(pod -> Pods.isActive(pod) && PodHost.belongs(pod, name))
            .toList();
    Predicate<Tree> ready =
        pod ->
            Pods.isReady(pod)
                && cluster
                    .network()
                    .machine(Pods.node(pod))
                    .filter(host -> host.isReady(pod.uid()))
                    .isPresent();
    List<PodHost.Sandbox> sandboxes =
        cluster.infrastructure().names().stream()
            .flatMap(node -> cluster.node(node).host().sandboxes().stream())
            .toList();
    return List.of(
        count(sandboxes, one -> PodHost.belongs(one.pod(), name) && one.runs()),
        count(pods, ready),
        count(pods, ready.and(pod -> PodRevisions.isCurrent(pod, cluster.objects()))),
        count(pods, pod -> Pods.node(pod).isEmpty()),
        count(pods, pod -> !Pods.node(pod).isEmpty() && !pod.has("status.podIP")));
  }

  /** A swarm counts {@code updated} again after each change of machines, which the caller fakes. */
  private static void assertCounts(Store store, String name, Supplier<String> where) {
    for (Service service : store.named(ObjectKind.SERVICE, name).stream().toList()) {
      List<Task> tasks = store.tasksOfService(service.getId());
      Predicate<Task> wanted = task -> task.getDesiredStateValue() <= TaskState.RUNNING_VALUE;
      assertEquals(
          new TaskCounts(
              count(tasks, task -> task.getDesiredState() == TaskState.RUNNING),
              count(tasks, wanted.and(task -> task.getStatus().getState() == TaskState.PENDING)),
              count(tasks, wanted.and(task -> task.getStatus().getState() == TaskState.NEW))),
          store.taskCounts(service.getId()),
          where);
    }
  }

  private static <T> int count(List<T> all, Predicate<T> counts) {
    return (int) all.stream().filter(counts).count();
  }
}
