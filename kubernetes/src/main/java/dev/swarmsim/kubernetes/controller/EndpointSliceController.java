package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Lists the pods of a service in endpoint slices. A service that loses its selector keeps them. */
final class EndpointSliceController implements Controller {
  private final SliceWriter slices = new SliceWriter("endpointslice-controller.k8s.io");

  @Override
  public String name() {
    return "endpoint-slice-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    ServiceBackends.enqueue(change, enqueue);
    slices.changed(change, enqueue);
    if (change.kind() == ApiKind.NODE && change.before().isEmpty()) {
      change
          .objects()
          .podsOn(change.after().name())
          .forEach(pod -> ServiceBackends.enqueueServices(pod, change.objects(), enqueue));
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    Tree service = plan.objects().find(ApiKind.SERVICE, key).orElse(Tree.EMPTY);
    if (!ServiceBackends.hasBackends(service)) {
      return;
    }
    var byPorts = new LinkedHashMap<List<Tree>, List<Tree>>();
    for (Tree pod : ServiceBackends.pods(service, plan)) {
      Optional<Tree> node = plan.objects().find(ApiKind.NODE, "", Pods.node(pod));
      if (node.isPresent() || ServiceBackends.publishesAll(service)) {
        byPorts
            .computeIfAbsent(ServiceBackends.ports(service, pod), _ -> new ArrayList<>())
            .add(endpoint(service, pod, node.orElse(Tree.EMPTY)));
      }
    }
    slices.write(
        service.with("metadata.labels", ServiceBackends.labels(service)),
        byPorts.isEmpty() ? Map.of(List.of(), List.of()) : byPorts,
        plan);
  }

  private static Tree endpoint(Tree service, Tree pod, Tree node) {
    return ServiceBackends.endpoint(service, pod)
        .put("addresses", List.of(pod.text("status.podIP")))
        .put("zone", node.labels().get(Nodes.ZONE))
        .put(
            "conditions",
            Tree.of(
                "ready", ServiceBackends.isReady(service, pod),
                "serving", Pods.isReady(pod),
                "terminating", pod.isDeleting()));
  }
}
