package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.FieldManagers;

/** The subresource {@code scale}: a view of the replicas of a workload. */
public final class Scales {
  private Scales() {}

  /**
   * Returns the scale that a request names, or throws the {@link ApiError} that the server would.
   */
  public static Tree read(ObjectCache objects, ApiRequest request) {
    RequestKind kind = RequestKind.of(request, objects);
    if (!kind.resource().subresources().contains("scale")) {
      throw ApiError.noSuchResource();
    }
    return of(kind, ObjectLists.get(objects, request));
  }

  static Tree of(RequestKind kind, Tree workload) {
    long replicas = workload.number(kind.replicasPath());
    Tree metadata =
        workload
            .tree("metadata")
            .mapValues((key, value) ->
                key.matches("name|namespace|uid|resourceVersion|creationTimestamp") ? value : null);
    return Tree.of(
        "apiVersion",
        "autoscaling/v1",
        "kind",
        "Scale",
        "metadata",
        metadata,
        "spec",
        Tree.of("replicas", replicas == 0 ? null : replicas),
        "status",
        Tree.of(
            "replicas",
            workload.number(
                kind.custom()
                    .map(type -> type.scalePath("statusReplicas"))
                    .orElse("status.replicas")),
            "selector",
            kind.custom().isPresent()
                ? workload.text(kind.custom().get().scalePath("labelSelector"), null)
                : Selector.ofWorkload(workload).toString()));
  }

  static Tree applied(RequestKind kind, Tree workload, Tree scale) {
    return workload
        .with(kind.replicasPath(), scale.number("spec.replicas"))
        .with(FieldManagers.PATH, scale.at(FieldManagers.PATH));
  }

  static void check(Tree scale) {
    if (scale.number("spec.replicas") < 0) {
      var errors = new FieldErrors();
      errors.invalid(
          "spec.replicas", scale.at("spec.replicas"), "must be greater than or equal to 0");
      errors.throwFor("autoscaling", "Scale", scale.name());
    }
  }
}
