package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Reviews;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.List;

/** The kinds that have no objects: the reviews, and those that are not simulated. */
final class UnstoredKinds {
  private UnstoredKinds() {}

  static HttpResponse respond(HttpRequest http, ResourcePath path) {
    ResourceName resource = path.resource();
    ApiRequest.Verb verb = path.verb(http.method());
    ApiError unsimulated =
        ApiError.notSimulated(
            "the kind %s; its guide to Kubernetes lists the kinds that it has"
                .formatted(resource.kind()));
    if (verb == ApiRequest.Verb.LIST && http.flag("watch")) {
      return new HttpResponse.Streamed(200, "application/json", _ -> {});
    } else if (verb == ApiRequest.Verb.LIST) {
      // Tools list many kinds, and must not fail. Only a request for a table gets a warning.
      Tree empty =
          Tree.of(
              "kind",
              resource.kind() + "List",
              "apiVersion",
              resource.apiVersion(),
              "metadata",
              Tree.of("resourceVersion", "1"),
              "items",
              List.of());
      return ResponseFormat.json(
          new ApiResult(
              200,
              empty,
              ResponseFormat.wantsTable(http) ? List.of(unsimulated.getMessage()) : List.of()));
    }
    throw verb == ApiRequest.Verb.GET || verb == ApiRequest.Verb.DELETE
        ? ApiError.notFound(resource, path.name())
        : unsimulated;
  }

  /** Answers a review. One about another user needs the default roles to exist. */
  static HttpResponse review(HttpRequest http, ResourcePath path, ApiUser caller, Reviews reviews) {
    ResourceName resource = path.resource();
    if (path.verb(http.method()) != ApiRequest.Verb.CREATE) {
      throw ApiError.methodNotAllowed();
    }
    Tree request;
    try {
      request =
          new TreeDecoder(false)
              .decode(
                  SchemaTable.type(resource.kind()),
                  RequestBodies.parse(http) instanceof Tree body ? body : Tree.EMPTY);
    } catch (IllegalArgumentException malformed) {
      throw ApiError.badRequest(malformed.getMessage());
    }
    Tree status =
        reviews.status(
            resource.kind(),
            request.tree("spec").put("claims", KubeCredentials.reviewedClaims(http)),
            caller,
            path.namespace());
    return ResponseFormat.json(
        new ApiResult(
            201,
            Tree.of(
                "kind",
                resource.kind(),
                "apiVersion",
                resource.apiVersion(),
                "metadata",
                Tree.EMPTY,
                "spec",
                request.get("spec"),
                "status",
                status),
            List.of()));
  }
}
