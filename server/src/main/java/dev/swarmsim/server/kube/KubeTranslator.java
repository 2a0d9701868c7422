package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.security.PodSecurity;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites the requests of a stored session for a world that has diverged from it, in which the
 * same objects have other generated names, uids, versions and addresses.
 */
public final class KubeTranslator {
  /** What the cluster has chosen, and an update only repeats. */
  private static final Map<ApiKind, List<String>> CHOSEN =
      Map.of(
          ApiKind.POD, List.of("spec.nodeName"),
          ApiKind.SERVICE, List.of("spec.clusterIP", "spec.clusterIPs"),
          ApiKind.CLAIM, List.of("spec.volumeName"),
          ApiKind.NODE, List.of("spec.podCIDR", "spec.podCIDRs"));

  /** The fields whose values are a user's text. */
  private static final Set<String> TEXTS =
      Set.of("annotations", "binaryData", "data", "stringData");

  private static final Pattern WORD = Pattern.compile("[a-z0-9][a-z0-9.-]*");

  private final WorldStage stage;
  private final boolean firstFormat;
  private final GeneratedNames names = new GeneratedNames(this::objects);

  /** The uids of the objects whose names were generated for a client; never iterated. */
  private final Set<String> ofClients = new HashSet<>();

  /**
   * Creates a translator for a stage that runs Kubernetes.
   *
   * @param firstFormat whether the session is from before there were the rare kinds
   */
  public KubeTranslator(WorldStage stage, boolean firstFormat) {
    this.firstFormat = firstFormat;
    this.stage = stage;
  }

  private ObjectCache objects() {
    return KubeCluster.of(stage.cluster()).software().objects();
  }

  private Optional<ResourcePath> path(HttpRequest http) {
    try {
      return Optional.of(ResourcePath.of(http.path(), new Discovery(objects())))
          .filter(path -> path.kind().isPresent());
    } catch (ApiError other) {
      return Optional.empty();
    }
  }

  /** Returns whether a request names one object. */
  public boolean namesObject(HttpRequest http) {
    return path(http).filter(path -> !path.name().isEmpty()).isPresent();
  }

  /** Takes note of a response to a creation, and returns the name if the server generated it. */
  public Optional<String> created(HttpResponse response) {
    if (response instanceof HttpResponse.Complete whole
        && whole.status() == 201
        && whole.body().contains("\"generateName\"")
        && Tree.fromJson(Json.parseWhole(whole.body())) instanceof Tree object
        && object.has("metadata.generateName")) {
      ofClients.add(object.uid());
      return Optional.of(object.name());
    }
    return Optional.empty();
  }

  /** Binds the name in a request to the present name of its object. */
  public void identify(HttpRequest http, String name) {
    path(http).ifPresent(path -> names.bind(path.name(), name));
  }

  /**
   * Returns a request to an API server for this world.
   *
   * @param succeeded whether it did in the recording. Only then is its object known to have
   *     existed, and a write is forced.
   * @param notes receives a sentence about each guess, and each change that the user would notice
   */
  public HttpRequest translate(HttpRequest http, boolean succeeded, Consumer<String> notes) {
    var headers = new TreeMap<>(http.headers());
    var query = new TreeMap<>(http.query());
    query.remove("resourceVersion");
    if (succeeded) {
      headers.put(KubeCredentials.ACKNOWLEDGED, "true");
      query.remove("timeout");
      query.computeIfPresent("fieldValidation", (_, _) -> List.of("Ignore"));
      if (headers.getOrDefault("content-type", "").contains("apply-patch")) {
        query.put("force", List.of("true"));
      }
    }
    Optional<ResourcePath> known = path(http);
    if (known.isEmpty()) {
      return new HttpRequest(http.method(), http.path(), query, headers, http.body());
    }
    ResourcePath path = known.get();
    Object body = body(http);
    Tree target = succeeded ? target(path, body, notes) : Tree.EMPTY;
    Object translated =
        succeeded
            ? renamed(rebased(http, path, withoutRareOwners(body, notes), target), path)
            : body;
    if (!translated.equals(body) && !http.method().equals("PATCH")) {
      headers.put("content-type", "application/json");
    }
    int at = http.path().lastIndexOf("/" + path.name());
    return new HttpRequest(
        http.method(),
        path.name().isEmpty()
            ? http.path()
            : http.path().substring(0, at + 1)
                + names.known(path.name())
                + http.path().substring(at + 1 + path.name().length()),
        query,
        headers,
        translated.equals(body) ? http.body() : TreeJson.of(translated));
  }

  private static Object body(HttpRequest http) {
    try {
      return http.body().isBlank() ? Tree.EMPTY : RequestBodies.parse(http);
    } catch (ApiError malformed) {
      return Tree.EMPTY;
    }
  }

  /** Returns the object of a path, and binds its name; the empty tree if there is none. */
  private Tree target(ResourcePath path, Object body, Consumer<String> notes) {
    Tree type = Tree.of("apiVersion", path.resource().apiVersion(), "kind", path.resource().kind());
    List<Tree> candidates =
        candidates(path.kind().orElseThrow(), type, path.namespace(), path.name());
    String created = body instanceof Tree given ? given.text("metadata.creationTimestamp") : "";
    List<Tree> likely =
        narrowed(
            narrowed(candidates, one -> one.text("metadata.creationTimestamp").equals(created)),
            one -> path.subresource().equals("eviction") && isCordoned(Pods.node(one)));
    if (likely.isEmpty()) {
      return Tree.EMPTY;
    }
    Tree target = likely.getFirst();
    if (likely.size() > 1 && ofClients.contains(target.uid())) {
      notes.accept(
          "the recording does not say which of %d objects had the generated name %s; took %s"
              .formatted(likely.size(), path.name(), target.name()));
    }
    bindName(path.name(), target);
    return target;
  }

  private void bindName(String recorded, Tree object) {
    if (GeneratedNames.looksGenerated(recorded)) {
      names.bind(recorded, object.name());
    }
  }

  private static List<Tree> narrowed(List<Tree> objects, Predicate<Tree> test) {
    return objects.stream().anyMatch(test) ? objects.stream().filter(test).toList() : objects;
  }

  private boolean isCordoned(String node) {
    return objects().find(ApiKind.NODE, "", node).orElse(Tree.EMPTY).flag("spec.unschedulable");
  }

  private List<Tree> candidates(ApiKind kind, Tree type, String namespace, String name) {
    Optional<Tree> same =
        objects().find(kind, kind.isNamespaced() ? namespace : "", names.known(name));
    if (same.isPresent() || (kind != ApiKind.CUSTOM && !GeneratedNames.looksGenerated(name))) {
      return same.stream().toList();
    }
    return names.candidates(
        name,
        objects().all(kind).stream()
            .filter(one -> one.namespace().isEmpty() || one.namespace().equals(namespace))
            .filter(one ->
                kind != ApiKind.CUSTOM
                    || ApiKind.qualifiedKind(one).equals(ApiKind.qualifiedKind(type))));
  }

  /**
   * In the first format, an owner of a rare kind could not exist, and its dependents stayed.
   * Today's garbage collector would delete them.
   */
  private Object withoutRareOwners(Object body, Consumer<String> notes) {
    if (!firstFormat || !(body instanceof Tree object)) {
      return body;
    }
    List<Tree> owners = object.trees(Owners.PATH);
    List<Tree> kept =
        owners.stream().filter(one -> ApiKind.of(one).filter(ApiKind::isRare).isEmpty()).toList();
    if (kept.size() == owners.size()) {
      return body;
    }
    notes.accept("left out an owner that does not exist, so that the object is not collected");
    return object.with(Owners.PATH, kept);
  }

  /** Makes the conditions of a write hold, as they did in the recording. */
  private Object rebased(HttpRequest http, ResourcePath path, Object body, Tree target) {
    if (body instanceof List<?> operations) {
      return operations.stream()
          .filter(one ->
              !(one instanceof Tree operation
                  && (operation.text("op").equals("test")
                      || operation.text("path").equals("/metadata/resourceVersion"))))
          .toList();
    }
    if (!(body instanceof Tree given) || target.isEmpty()) {
      return body;
    }
    names.bindUid(given.text("metadata.uid"), target);
    Tree object = given;
    for (String condition : List.of("metadata.uid", "metadata.resourceVersion")) {
      object = object.has(condition) ? object.with(condition, target.at(condition)) : object;
    }
    if (http.method().equals("PUT") && path.subresource().isEmpty()) {
      for (String field : CHOSEN.getOrDefault(path.kind().orElseThrow(), List.of())) {
        object =
            target.has(field) && object.has(field) ? object.with(field, target.at(field)) : object;
      }
    }
    return http.method().equals("DELETE")
        ? object.without("preconditions")
        : object.has("deleteOptions.preconditions")
            ? object.without("deleteOptions.preconditions")
            : object;
  }

  /**
   * Replaces each value that is a bound name, uid or hash. A reference binds those of its object.
   */
  private Object renamed(Object value, ResourcePath path) {
    return switch (value) {
      case String text -> names.known(text);
      case List<?> items -> items.stream().map(item -> renamed(item, path)).toList();
      case Tree tree -> {
        if (tree.get("kind") instanceof String && tree.get("name") instanceof String) {
          bindReference(tree, path.namespace());
        }
        yield tree.mapValues((key, inner) -> TEXTS.contains(key) ? inner : renamed(inner, path));
      }
      default -> value;
    };
  }

  private void bindReference(Tree reference, String namespace) {
    Tree type = reference.withDefault("apiVersion", "v1");
    candidates(
            ApiKind.of(type).orElse(ApiKind.CUSTOM),
            type,
            reference.text("namespace", namespace),
            reference.text("name"))
        .stream()
        .findFirst()
        .ifPresent(object -> {
          bindName(reference.text("name"), object);
          names.bindUid(reference.text("uid"), object);
        });
  }

  /** Replaces the generated names of pods and replica sets in a command or a step. */
  public String translate(String text) {
    return WORD.matcher(text)
        .replaceAll(found -> {
          String word = found.group();
          if (GeneratedNames.looksGenerated(word)) {
            Stream<Tree> all =
                Stream.of(ApiKind.POD, ApiKind.REPLICA_SET)
                    .flatMap(kind -> objects().all(kind).stream());
            names.candidates(word, all).stream().findFirst().ifPresent(one -> bindName(word, one));
          }
          return names.known(word);
        });
  }

  /**
   * Returns the evictions of the pods that a drain would still find.
   *
   * @param list the drain's request for the pods of its node
   */
  public List<HttpRequest> evictions(HttpRequest list) {
    return path(list).stream()
        .flatMap(path ->
            objects().matching(ObjectFilter.of(RequestBodies.read(list, path, ApiKind.POD))))
        .filter(pod -> !pod.isDeleting())
        .filter(pod -> !Owners.controller(pod).isEmpty() && !ApiKind.DAEMON_SET.controls(pod))
        .map(pod ->
            new HttpRequest(
                "POST",
                "/api/v1/namespaces/%s/pods/%s/eviction".formatted(pod.namespace(), pod.name()),
                Map.of(),
                Map.of(KubeCredentials.ACKNOWLEDGED, "true"),
                "{}"))
        .toList();
  }

  /**
   * Returns the patches that exempt each namespace in which Pod Security would reject the pods of a
   * workload.
   */
  public List<HttpRequest> exemptions() {
    var security = new PodSecurity(objects());
    return objects().all(ApiKind.NAMESPACE).stream()
        .filter(namespace -> namespace.labels().get(PodSecurity.ENFORCE) != null)
        .map(Tree::name)
        .filter(name ->
            ApiKind.BUILT_IN.stream()
                .filter(kind -> kind != ApiKind.POD)
                .flatMap(kind -> objects().in(kind, name).stream().map(kind::podTemplate))
                .anyMatch(template ->
                    !template.isEmpty() && security.rejection(name, template).isPresent()))
        .map(name ->
            new HttpRequest(
                "PATCH",
                "/api/v1/namespaces/" + name,
                Map.of(),
                Map.of(
                    KubeCredentials.ACKNOWLEDGED,
                    "true",
                    "content-type",
                    "application/merge-patch+json"),
                Tree.EMPTY.withAnnotation(SimAnnotations.POD_SECURITY, "exempt").toString()))
        .toList();
  }

  /** Returns the control plane with the leader of etcd; without a leader, the first one. */
  public String leader() {
    KubeSoftware cluster = KubeCluster.of(stage.cluster()).software();
    return cluster.facts().leader().orElse(cluster.controlPlanes().getFirst());
  }

  /** Returns whether the cluster has a custom resource definition. */
  public boolean hasDefinitions() {
    return !objects().all(ApiKind.DEFINITION).isEmpty();
  }
}
