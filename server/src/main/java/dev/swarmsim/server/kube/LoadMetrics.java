package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.controller.PodUsage;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.Collection;
import java.util.List;

/**
 * The API of {@code kubectl top}: the load that annotations give to pods, and its sum on each node.
 */
final class LoadMetrics {
  private final ObjectCache objects;
  private final PodUsage usage;
  private final long nowNanos;

  LoadMetrics(ObjectCache objects, long nowNanos) {
    this.objects = objects;
    this.usage = new PodUsage(objects);
    this.nowNanos = nowNanos;
  }

  HttpResponse respond(HttpRequest http, ResourcePath path) {
    ResourceName resource = path.resource();
    if (!http.method().equals("GET") || http.flag("watch")) {
      throw ApiError.methodNotAllowed();
    }
    boolean pods = resource.namespaced();
    List<Tree> items =
        objects
            .matching(
                ObjectFilter.of(RequestBodies.read(http, path, pods ? ApiKind.POD : ApiKind.NODE)))
            .filter(one -> pods ? PodUsage.isMeasured(one) : Conditions.holds(one, "Ready"))
            .map(one ->
                Tree.of(
                    "kind",
                    resource.kind(),
                    "apiVersion",
                    resource.apiVersion(),
                    "metadata",
                    one.tree("metadata")
                        .mapValues(
                            (key, value) -> key.matches("name|namespace|labels") ? value : null),
                    "timestamp",
                    Times.format(nowNanos),
                    "window",
                    "15s",
                    pods ? "containers" : "usage",
                    pods ? containers(one) : sum(objects.podsOn(one.name()))))
            .toList();
    return ResponseFormat.json(
        ApiResult.ok(
            path.name().isEmpty()
                ? Tree.of(
                    "kind",
                    resource.kind() + "List",
                    "apiVersion",
                    resource.apiVersion(),
                    "metadata",
                    Tree.EMPTY,
                    "items",
                    items)
                : items.stream()
                    .findFirst()
                    .orElseThrow(() -> ApiError.notFound(resource, path.name()))));
  }

  private List<Tree> containers(Tree pod) {
    List<Tree> all = pod.trees("spec.containers");
    return all.stream()
        .map(one ->
            Tree.of(
                "name",
                one.text("name"),
                "usage",
                sum(one.equals(all.getFirst()) ? List.of(pod) : List.of())))
        .toList();
  }

  private Tree sum(Collection<Tree> pods) {
    List<Tree> measured = pods.stream().filter(PodUsage::isMeasured).toList();
    return Tree.of(
        "cpu",
        Quantity.ofMillis(measured.stream().mapToLong(pod -> usage.millis(pod, "cpu")).sum())
            .toString(),
        "memory",
        Quantity.ofBytes(
                measured.stream().mapToLong(pod -> usage.millis(pod, "memory") / 1000).sum())
            .toString());
  }
}
