package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reduces a large cluster to what work on one node can affect. A namespace that it cannot affect
 * keeps its pods, which take room, and loses its workloads and routes.
 */
final class NodeSurroundings {
  private static final Set<ApiKind> DROPPED =
      EnumSet.of(
          ApiKind.DEPLOYMENT,
          ApiKind.REPLICA_SET,
          ApiKind.STATEFUL_SET,
          ApiKind.CONTROLLER_REVISION,
          ApiKind.SERVICE,
          ApiKind.INGRESS,
          ApiKind.BUDGET,
          ApiKind.AUTOSCALER);

  private NodeSurroundings() {}

  /**
   * Returns the reduced cluster. The dropped objects count as not saved, so an answer that needs
   * one is undecided.
   */
  static ClusterCapture of(ClusterCapture capture, Tree node) {
    if (mayPreempt(capture, node)) {
      return capture;
    }
    Map<String, Tree> nodes =
        capture.all(ApiKind.NODE).stream().collect(Collectors.toMap(Tree::name, one -> one));
    var kept = new TreeSet<>(List.of("default"));
    capture.all(ApiKind.POD).stream()
        .filter(pod ->
            !Pods.isFinished(pod)
                && (Pods.node(pod).equals(node.name())
                    || !Pods.isReady(pod)
                    || PlacementModel.mayLoseItsPlace(
                        pod, nodes.getOrDefault(Pods.node(pod), Tree.EMPTY))))
        .forEach(pod -> kept.add(pod.namespace()));
    Stream.of(ApiKind.DAEMON_SET, ApiKind.CRON_JOB)
        .flatMap(kind -> capture.all(kind).stream())
        .forEach(one -> kept.add(one.namespace()));
    StartingObjects.FOREIGN.stream()
        .flatMap(kind -> capture.all(kind).stream())
        .flatMap(one -> one.trees("webhooks").stream())
        .forEach(hook -> kept.add(hook.text("clientConfig.service.namespace")));
    var objects = new TreeMap<>(capture.objects());
    var partial = new TreeMap<>(capture.partial());
    DROPPED.stream()
        .filter(objects::containsKey)
        .forEach(kind -> {
          objects.put(
              kind,
              capture.all(kind).stream().filter(one -> kept.contains(one.namespace())).toList());
          partial.put(
              kind,
              kept.stream()
                  .filter(name -> capture.knows(kind, name))
                  .collect(Collectors.toCollection(TreeSet::new)));
        });
    return new ClusterCapture(
        capture.captured(),
        capture.version(),
        capture.hidden(),
        objects,
        capture.unread(),
        partial,
        capture.down(),
        capture.notes(),
        capture.custom());
  }

  private static boolean mayPreempt(ClusterCapture capture, Tree node) {
    List<Tree> pods = capture.all(ApiKind.POD);
    long lowest = pods.stream().mapToLong(pod -> pod.number("spec.priority")).min().orElse(0);
    Predicate<Tree> moves =
        pod -> Pods.node(pod).equals(node.name()) && !ApiKind.DAEMON_SET.controls(pod);
    if (pods.stream().filter(moves).allMatch(pod -> pod.number("spec.priority") == lowest)) {
      return false;
    }
    var objects = new ObjectCache();
    capture.objects().forEach(objects::mirror);
    return lowest < 0 || !new PlacementModel(objects).without(List.of(node), moves, List::isEmpty);
  }
}
