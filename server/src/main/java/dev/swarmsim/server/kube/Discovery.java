package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.OpenApi;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.kube.node.KubeletProcess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The responses that describe the API itself, and so need no etcd. */
final class Discovery {
  private static final List<ResourceName> BUILT_IN =
      Stream.of(
              ApiKind.BUILT_IN.stream().map(ApiKind::resource),
              Stream.of(ApiView.values()).map(ApiView::resource),
              ResourceName.REVIEWS.stream(),
              ResourceName.METRICS.stream(),
              ResourceName.UNSIMULATED.stream())
          .flatMap(Function.identity())
          .toList();

  private static final String AGGREGATED =
      "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
  private static final String OPEN_API = "/openapi/v3";
  private static final List<String> VERBS =
      List.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");
  private static final Map<String, String> DOCUMENTS = new ConcurrentHashMap<>();

  /** Stable versions first, then beta and alpha, each with its highest number first. */
  private static final Comparator<ResourceName> PREFERENCE =
      Comparator.comparing(
              (ResourceName one) -> !one.version().matches("v[0-9]+((alpha|beta)[0-9]+)?"))
          .thenComparing(one -> one.version().contains("alpha"))
          .thenComparing(one -> one.version().contains("beta"))
          .thenComparing(one -> one.version().length(), Comparator.reverseOrder())
          .thenComparing(ResourceName::version, Comparator.reverseOrder());

  private final Map<ResourceName, CustomType> custom = new LinkedHashMap<>();
  private final List<ResourceName> served;

  /** Describes the API with the definitions that a cache has. */
  Discovery(ObjectCache objects) {
    CustomType.served(objects).forEach(type -> custom.put(type.resource(), type));
    served = Stream.concat(BUILT_IN.stream(), custom.keySet().stream().sorted(PREFERENCE)).toList();
  }

  List<ResourceName> resources() {
    return served;
  }

  Optional<CustomType> custom(ResourceName resource) {
    return Optional.ofNullable(custom.get(resource));
  }

  private String openApi(String root) {
    var schemas = new LinkedHashMap<ResourceName, Tree>();
    at(root)
        .forEach(
            resource -> custom(resource).ifPresent(type -> schemas.put(resource, type.schema())));
    Supplier<String> document =
        () -> OpenApi.of(at(root), schemas, KubeletProcess.VERSION).toString();
    return schemas.isEmpty()
        ? DOCUMENTS.computeIfAbsent(root, _ -> document.get())
        : document.get();
  }

  /** Returns the response for a path; empty if it is none of these. */
  Optional<HttpResponse> respond(HttpRequest http) {
    String path = http.path().replaceFirst("(?<=.)/$", "");
    if (path.matches("/apis?") && http.header("accept").orElse("").contains(AGGREGATED)) {
      List<Tree> groups =
          groups()
              .filter(group -> group.isEmpty() == path.equals("/api"))
              .map(this::aggregatedGroup)
              .toList();
      return Optional.of(
          new HttpResponse.Complete(
              200,
              AGGREGATED,
              Map.of(),
              Tree.of(
                      "kind",
                      "APIGroupDiscoveryList",
                      "apiVersion",
                      "apidiscovery.k8s.io/v2",
                      "metadata",
                      Tree.EMPTY,
                      "items",
                      groups)
                  + "\n"));
    } else if (path.equals("/openapi/v2")) {
      // kubectl and Helm ask for protobuf, and without definitions leave the checks to the server.
      return Optional.of(
          http.header("accept").orElse("").contains("protobuf")
              ? new HttpResponse.Complete(200, "application/octet-stream", Map.of(), "\n\0032.0")
              : HttpResponse.json(
                  200,
                  DOCUMENTS.computeIfAbsent(
                      path, _ -> OpenApi.version2(BUILT_IN, KubeletProcess.VERSION).toString())));
    } else if (path.startsWith(OPEN_API + "/")
        && !at(path.substring(OPEN_API.length())).isEmpty()) {
      return Optional.of(HttpResponse.json(200, openApi(path.substring(OPEN_API.length()))));
    }
    return Optional.ofNullable(document(path, http))
        .map(json -> HttpResponse.json(200, Json.compact(json)));
  }

  private Object document(String path, HttpRequest http) {
    return switch (path) {
      case "/version" ->
          Tree.of(
              "major",
              "1",
              "minor",
              "34",
              "emulationMajor",
              "1",
              "emulationMinor",
              "34",
              "minCompatibilityMajor",
              "1",
              "minCompatibilityMinor",
              "33",
              "gitVersion",
              KubeletProcess.VERSION + "+swarmsim",
              "gitCommit",
              "",
              "gitTreeState",
              "",
              "buildDate",
              "2026-01-01T00:00:00Z",
              "goVersion",
              "",
              "compiler",
              "javac",
              "platform",
              "linux/amd64");
      case "/api" ->
          Tree.of(
              "kind",
              "APIVersions",
              "versions",
              List.of("v1"),
              "serverAddressByClientCIDRs",
              List.of(
                  Tree.of(
                      "clientCIDR", "0.0.0.0/0", "serverAddress", http.header("host").orElse(""))));
      case "/apis" ->
          typed("APIGroupList")
              .put(
                  "groups",
                  groups()
                      .filter(group -> !group.isEmpty())
                      .map(group -> group(new JsonObject(), group))
                      .toList())
              .build();
      case OPEN_API ->
          Tree.of(
              "paths",
              served.stream()
                  .map(one ->
                      Tree.of(
                          one.root().substring(1),
                          Tree.of("serverRelativeURL", OPEN_API + one.root())))
                  .reduce(Tree.EMPTY, Tree::putAll));
      default ->
          at(path).isEmpty()
              ? groups()
                  .filter(group -> path.equals("/apis/" + group))
                  .findFirst()
                  .map(group -> group(typed("APIGroup"), group))
                  .orElse(null)
              : resourceList(at(path));
    };
  }

  private static JsonObject typed(String kind) {
    return new JsonObject().put("kind", kind).put("apiVersion", "v1");
  }

  private Stream<String> groups() {
    return served.stream().map(ResourceName::group).distinct();
  }

  private List<ResourceName> at(String root) {
    return served.stream().filter(one -> one.root().equals(root)).toList();
  }

  /** Returns the resources of each version of a group, the preferred version first. */
  private List<List<ResourceName>> versions(String group) {
    return served.stream()
        .filter(one -> one.group().equals(group))
        .map(ResourceName::root)
        .distinct()
        .map(this::at)
        .toList();
  }

  private Map<String, Object> group(JsonObject start, String group) {
    List<Tree> versions =
        versions(group).stream()
            .map(List::getFirst)
            .map(one -> Tree.of("groupVersion", one.apiVersion(), "version", one.version()))
            .toList();
    return start
        .put("name", group)
        .put("versions", versions)
        .put("preferredVersion", versions.getFirst())
        .build();
  }

  private static List<String> verbs(ResourceName resource) {
    return ResourceName.REVIEWS.contains(resource)
        ? List.of("create")
        : ResourceName.METRICS.contains(resource) ? List.of("get", "list") : VERBS;
  }

  private static List<String> verbs(String subresource) {
    return switch (subresource) {
      case "status", "scale", "approval" -> List.of("get", "patch", "update");
      case "log" -> List.of("get");
      case "finalize" -> List.of("update");
      case "eviction", "binding", "token" -> List.of("create");
      default -> List.of("create", "get");
    };
  }

  /**
   * Returns the kind of a subresource's body, with group and version if they are not the
   * resource's.
   */
  private static Tree bodyKind(ResourceName resource, String subresource) {
    return switch (subresource) {
      case "scale" -> Tree.of("group", "autoscaling", "version", "v1", "kind", "Scale");
      case "eviction" -> Tree.of("group", "policy", "version", "v1", "kind", "Eviction");
      case "token" ->
          Tree.of("group", "authentication.k8s.io", "version", "v1", "kind", "TokenRequest");
      case "binding" -> Tree.of("kind", "Binding");
      default -> Tree.of("kind", resource.kind());
    };
  }

  private static Tree names(ResourceName resource) {
    return Tree.of(
        "verbs",
        verbs(resource),
        "shortNames",
        resource.shortNames().isEmpty() ? null : resource.shortNames(),
        "categories",
        resource.categories().isEmpty() ? null : resource.categories());
  }

  private static Map<String, Object> resourceList(List<ResourceName> resources) {
    var rows = new ArrayList<Tree>();
    for (ResourceName one : resources) {
      rows.add(
          names(one)
              .putAll(
                  Tree.of(
                      "name",
                      one.plural(),
                      "singularName",
                      one.singular(),
                      "namespaced",
                      one.namespaced(),
                      "kind",
                      one.kind())));
      one.subresources()
          .forEach(part ->
              rows.add(
                  bodyKind(one, part)
                      .putAll(
                          Tree.of(
                              "name",
                              one.plural() + "/" + part,
                              "singularName",
                              "",
                              "namespaced",
                              one.namespaced(),
                              "verbs",
                              verbs(part)))));
    }
    return typed("APIResourceList")
        .put("groupVersion", resources.getFirst().apiVersion())
        .put("resources", rows)
        .build();
  }

  private Tree aggregatedGroup(String group) {
    return Tree.of(
        "metadata",
        Tree.of("name", group),
        "versions",
        versions(group).stream()
            .map(resources ->
                Tree.of(
                    "version",
                    resources.getFirst().version(),
                    "freshness",
                    "Current",
                    "resources",
                    resources.stream().map(Discovery::aggregated).toList()))
            .toList());
  }

  private static Tree aggregated(ResourceName resource) {
    Tree own = Tree.of("group", "", "version", "");
    return names(resource)
        .putAll(
            Tree.of(
                "resource",
                resource.plural(),
                "singularResource",
                resource.singular(),
                "scope",
                resource.namespaced() ? "Namespaced" : "Cluster",
                "responseKind",
                own.put("kind", resource.kind()),
                "subresources",
                resource.subresources().stream()
                    .map(part ->
                        Tree.of(
                            "subresource",
                            part,
                            "responseKind",
                            own.putAll(bodyKind(resource, part)),
                            "verbs",
                            verbs(part)))
                    .toList()));
  }
}
