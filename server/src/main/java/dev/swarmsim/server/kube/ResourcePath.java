package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a path such as {@code /apis/apps/v1/namespaces/default/deployments/web/scale}. A
 * missing part is empty.
 */
record ResourcePath(
    ResourceName resource,
    Optional<CustomType> custom,
    String namespace,
    String name,
    String subresource) {
  private static final Pattern PATH =
      Pattern.compile(
          "(/api/[^/]+|/apis/[^/]+/[^/]+)(?:/namespaces/([^/]+)(?=/(?!status$|finalize$)))?/([^/]+)(?:/([^/]+))?(?:/([^/]+))?/?");

  /** Reads a path, or throws the error for one that names no resource. */
  static ResourcePath of(String path, Discovery discovery) {
    Matcher parts = PATH.matcher(path);
    if (!parts.matches()) {
      throw ApiError.noSuchResource();
    }
    IntFunction<String> part = group -> Objects.requireNonNullElse(parts.group(group), "");
    ResourceName resource =
        discovery.resources().stream()
            .filter(one -> one.plural().equals(parts.group(3)) && one.root().equals(parts.group(1)))
            .findFirst()
            .orElseThrow(ApiError::noSuchResource);
    var found =
        new ResourcePath(
            resource, discovery.custom(resource), part.apply(2), part.apply(4), part.apply(5));
    if (resource.namespaced()
        ? found.namespace.isEmpty() && !found.name.isEmpty()
        : !found.namespace.isEmpty()) {
      throw ApiError.noSuchResource();
    } else if (resource.kind().equals("Pod")
        && found.subresource.matches("proxy|ephemeralcontainers|resize")) {
      throw ApiError.notSimulated("the subresource " + found.subresource);
    } else if (!found.subresource.isEmpty()
        && !resource.subresources().contains(found.subresource)) {
      throw found.custom.isPresent()
          ? ApiError.notFound(resource, found.name)
          : found.subresource.equals("proxy")
              ? ApiError.notSimulated("the subresource proxy")
              : ApiError.noSuchResource();
    }
    return found;
  }

  /** Returns the path of the object itself. */
  static String withoutSubresource(String path) {
    Matcher parts = PATH.matcher(path);
    return parts.matches() && parts.group(5) != null ? path.substring(0, parts.end(4)) : path;
  }

  /** Returns the kind; empty if it is not stored. */
  Optional<ApiKind> kind() {
    return custom.isPresent()
        ? Optional.of(ApiKind.CUSTOM)
        : ApiKind.BUILT_IN.stream()
            .filter(kind -> kind.resource().equals(resource))
            .findFirst()
            .or(() -> view().map(ApiView::kind));
  }

  /** Returns the view, if the path has another version than the stored one. */
  Optional<ApiView> view() {
    return Stream.of(ApiView.values()).filter(view -> view.resource().equals(resource)).findFirst();
  }

  /** Returns the verb of a method, or throws the error for one that this path does not have. */
  ApiRequest.Verb verb(String method) {
    boolean action = subresource.matches("eviction|binding|token");
    boolean inNamespace = !resource.namespaced() || !namespace.isEmpty();
    ApiRequest.Verb verb =
        switch (method) {
          case "GET", "HEAD" -> name.isEmpty() ? ApiRequest.Verb.LIST : ApiRequest.Verb.GET;
          case "POST" -> (name.isEmpty() && inNamespace) || action ? ApiRequest.Verb.CREATE : null;
          case "PUT" -> name.isEmpty() ? null : ApiRequest.Verb.UPDATE;
          case "PATCH" -> name.isEmpty() ? null : ApiRequest.Verb.PATCH;
          case "DELETE" ->
              !subresource.isEmpty() || !inNamespace
                  ? null
                  : name.isEmpty() ? ApiRequest.Verb.DELETE_COLLECTION : ApiRequest.Verb.DELETE;
          default -> null;
        };
    if (verb == null
        || (action && verb != ApiRequest.Verb.CREATE)
        || (verb == ApiRequest.Verb.DELETE_COLLECTION
            && resource.equals(ApiKind.NAMESPACE.resource()))) {
      throw ApiError.methodNotAllowed();
    }
    return verb;
  }
}
