package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.imported.LastManifest;

/**
 * A request by which kubectl has tried to change an object.
 *
 * @param before the object when the request arrived; empty if there was none
 */
public record UserWrite(ApiRequest request, Tree before, ApiResult result) {
  /** Returns whether it is the eviction of a pod. */
  public boolean isEviction() {
    return request.subresource().equals("eviction");
  }

  /** Returns the name of its object, which the server may have generated. */
  public String name() {
    if (!request.name().isEmpty()) {
      return request.name();
    }
    return result.succeeded() ? result.body().name() : request.tree().name();
  }

  /** Returns the name of its object after the namespace, if it has one. */
  public String label() {
    return request.namespace().isEmpty() ? name() : request.namespace() + "/" + name();
  }

  /**
   * Returns whether it has patched an object and left it as it was. On the copy, kubectl sends such
   * a patch for each object with a hidden value.
   */
  boolean changesNothing() {
    return request.verb() == ApiRequest.Verb.PATCH
        && request.subresource().isEmpty()
        && result.succeeded()
        && content(before).equals(content(result.body()));
  }

  private static Tree content(Tree object) {
    return object
        .withAnnotation(LastManifest.ANNOTATION, null)
        .edit(
            "metadata",
            metadata ->
                metadata.mapValues((key, value) ->
                    key.matches("resourceVersion|generation|managedFields") ? null : value))
        .put("apiVersion", null)
        .put("kind", null)
        .put("status", null);
  }

  /** Returns whether it has deleted an object of a kind, or begun to. */
  public boolean deletes(ApiKind kind) {
    return result.succeeded() && request.kind() == kind && request.verb() == ApiRequest.Verb.DELETE;
  }
}
