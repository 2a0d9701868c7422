package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.access.DefaultRoles;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ApiObserver;
import dev.swarmsim.server.observed.EffectLog;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.WorldStage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the committed objects of Kubernetes, and names the requests of its API. */
public final class KubeApiObserver implements ApiObserver {
  /** Written all the time, and no result of a program. */
  private static final Set<ApiKind> ROUTINE = EnumSet.of(ApiKind.EVENT, ApiKind.LEASE);

  /** Bookkeeping, and choices of the cluster that depend on the order of requests. */
  private static final List<String> INCIDENTAL =
      List.of(
          "apiVersion",
          "kind",
          "metadata.name",
          "metadata.uid",
          "metadata.resourceVersion",
          "metadata.generation",
          "metadata.creationTimestamp",
          "metadata.managedFields");

  private static final List<String> ASSIGNED =
      List.of(
          "spec.clusterIPs",
          "spec.healthCheckNodePort",
          "spec.nodeName",
          "spec.volumeName",
          "spec.claimRef.resourceVersion");
  private static final Pattern OWN_ANNOTATIONS =
      Pattern.compile(
          "(deployment|pv|volume|volume\\.beta)\\.kubernetes\\.io/.*|deprecated\\.daemonset\\..*|kubectl\\.kubernetes\\.io/last-applied-configuration");
  private static final Pattern TOKEN_VOLUME = Pattern.compile("kube-api-access-\\w{5}");

  /** The namespace with its slash, and the release. */
  private static final Pattern HELM_SECRET =
      Pattern.compile("secret/(.*)sh\\.helm\\.release\\.v1\\.(.+)\\.v\\d+");

  /** What counts of the status that the cluster writes. The rest is history. */
  private static final Set<String> RESULTS =
      Set.of("phase", "readyReplicas", "updatedReplicas", "numberReady", "succeeded");

  private final ObjectCache cache;
  private final EffectLog effects = new EffectLog();
  private final KubeEffects listener;
  private List<Tree> lastStored = List.of();
  private List<ObservedObject> lastObserved = List.of();

  public KubeApiObserver(WorldStage stage) {
    KubeSoftware cluster = KubeCluster.of(stage.cluster()).software();
    this.cache = cluster.objects();
    this.listener = new KubeEffects(cache, effects);
    cluster.events().listen(listener);
  }

  @Override
  public Optional<ApiCall> describe(HttpRequest request) {
    boolean reads = request.method().matches("GET|HEAD");
    if (!reads && request.flag("dryRun")) {
      return Optional.empty();
    }
    try {
      ResourcePath path = ResourcePath.of(request.path(), new Discovery(cache));
      if (path.kind().isEmpty()
          || (reads && path.subresource().matches("log|exec|attach|portforward"))) {
        return Optional.empty();
      } else if (reads && request.flag("watch")) {
        return Optional.of(ApiCall.watch(path.resource().plural()));
      } else if (path.kind().get() == ApiKind.EVENT) {
        return Optional.empty();
      } else if (reads && path.name().isEmpty()) {
        String namespace = path.namespace().equals("default") ? "" : path.namespace();
        return Optional.of(
            new ApiCall("list", new ObjectName(path.resource().plural(), namespace)));
      }
      String verb =
          path.verb(request.method())
              + (path.subresource().isEmpty() ? "" : "-" + path.subresource());
      String name =
          path.name().isEmpty() && KubeDialect.body(request) instanceof Tree body
              ? body.name().isEmpty() ? body.text("metadata.generateName") + "*" : body.name()
              : path.name();
      return Optional.of(
          new ApiCall(
              verb.toLowerCase(Locale.ROOT).replace('_', '-'),
              name(path.resource().kind(), path.namespace(), name)));
    } catch (ApiError noResource) {
      return Optional.empty();
    }
  }

  @Override
  public ObjectName comparedAs(ObjectName written) {
    Matcher release = HELM_SECRET.matcher(written.toString());
    return release.matches()
        ? new ObjectName("helm-release", release.group(1) + release.group(2))
        : written;
  }

  @Override
  public Optional<String> instanceOf(ApiCall write, HttpRequest request) {
    ResourcePath path = ResourcePath.of(request.path(), new Discovery(cache));
    return path.kind()
        .flatMap(kind -> cache.find(kind, path.namespace(), path.name()))
        .map(Tree::uid);
  }

  static ObjectName name(String kind, String namespace, String name) {
    return new ObjectName(
        kind.toLowerCase(Locale.ROOT),
        namespace.isEmpty() || namespace.equals("default") ? name : namespace + "/" + name);
  }

  private static ObjectName name(Tree object) {
    return name(object.text("kind"), object.namespace(), object.name());
  }

  @Override
  public List<ObservedObject> objects() {
    List<Tree> stored =
        Stream.of(ApiKind.values())
            .filter(kind -> !ROUTINE.contains(kind))
            .flatMap(kind ->
                cache.all(kind).stream()
                    .filter(object -> !isDerived(kind, object, cache))
                    .map(object -> kind == ApiKind.CUSTOM ? object : kind.typed(object)))
            .toList();
    if (!stored.equals(lastStored)) {
      lastStored = stored;
      lastObserved = observed(stored);
    }
    return lastObserved;
  }

  private static List<ObservedObject> observed(List<Tree> stored) {
    var ids = new HashMap<String, ObjectName>();
    stored.forEach(object -> ids.put(object.uid(), name(object)));
    var all = new ArrayList<ObservedObject>();
    // Helm stores each attempt as a secret. Like a deployment's old replica sets, all but the
    // newest are history.
    var releases = new TreeMap<ObjectName, Tree>();
    for (Tree object : stored) {
      if (isHelmRelease(object)) {
        releases.merge(
            name("helm-release", object.namespace(), object.labels().value("name")),
            object.labels(),
            BinaryOperator.maxBy(
                Comparator.comparingInt(labels -> Integer.parseInt(labels.value("version")))));
      } else {
        String json =
            TOKEN_VOLUME.matcher(essence(object).toString()).replaceAll("kube-api-access");
        all.add(ObservedObject.of(name(object), Json.parse(json), ids));
      }
    }
    releases.forEach((name, labels) ->
        all.add(ObservedObject.of(name, Map.of("status", labels.value("status")), ids)));
    return all;
  }

  static boolean isHelmRelease(Tree object) {
    return object.text("type").equals("helm.sh/release.v1")
        && object.labels().value("version").matches("[0-9]{1,9}");
  }

  /** Returns whether the cluster has created an object, and no client. */
  static boolean isDerived(ApiKind kind, Tree object, ObjectCache cache) {
    return switch (kind) {
      case POD ->
          Stream.of(
                  ApiKind.REPLICA_SET,
                  ApiKind.REPLICATION_CONTROLLER,
                  ApiKind.STATEFUL_SET,
                  ApiKind.DAEMON_SET,
                  ApiKind.JOB,
                  ApiKind.NODE)
              .anyMatch(owner -> owner.controls(object));
      case REPLICA_SET -> ApiKind.DEPLOYMENT.controls(object);
      case JOB -> ApiKind.CRON_JOB.controls(object);
      case ENDPOINTS ->
          object.key().equals("default/kubernetes")
              || cache
                  .find(ApiKind.SERVICE, object.key())
                  .filter(service -> service.has("spec.selector"))
                  .isPresent();
      case ENDPOINT_SLICE ->
          object.key().equals("default/kubernetes")
              || object
                  .labels()
                  .value("endpointslice.kubernetes.io/managed-by")
                  .endsWith("controller.k8s.io");
      case VOLUME -> !object.annotations().value("pv.kubernetes.io/provisioned-by").isEmpty();
      case ROLE, CLUSTER_ROLE, CLUSTER_ROLE_BINDING -> DefaultRoles.isUnchanged(kind, object);
      case CONTROLLER_REVISION, IP_ADDRESS, VOLUME_ATTACHMENT -> true;
      default -> false;
    };
  }

  private static Tree essence(Tree object) {
    Optional<ApiKind> builtIn = ApiKind.of(object).filter(kind -> kind != ApiKind.CUSTOM);
    Tree rest =
        builtIn
            .map(kind -> withoutChoices(kind, object))
            .orElseGet(() ->
                object.edit(
                    "status",
                    status ->
                        withLag(status, object)
                            .put(
                                "conditions",
                                status.trees("conditions").isEmpty()
                                    ? status.get("conditions")
                                    : status.trees("conditions").stream()
                                        .map(one -> withLag(one, object))
                                        .toList())));
    for (String path : INCIDENTAL) {
      rest = rest.without(path);
    }
    return rest.with(
            "metadata.annotations",
            only(object.annotations(), key -> !OWN_ANNOTATIONS.matcher(key).matches()))
        .with(
            "metadata.finalizers", object.texts("metadata.finalizers").stream().sorted().toList());
  }

  /** A generation counts retries too, so only whether it is the present one is compared. */
  private static Tree withLag(Tree status, Tree object) {
    return !status.has("observedGeneration")
        ? status
        : status.put(
            "observedGeneration",
            status.number("observedGeneration") == object.number("metadata.generation")
                ? "current"
                : "outdated");
  }

  private static Tree withoutChoices(ApiKind kind, Tree object) {
    Tree rest = object.put("status", results(object));
    for (String path : ASSIGNED) {
      rest = rest.without(path);
    }
    return switch (kind) {
      case SERVICE ->
          rest.with(
                  "spec.clusterIP",
                  rest.text("spec.clusterIP").replaceFirst(".*[0-9].*", "assigned"))
              .with(
                  "spec.ports",
                  rest.trees("spec.ports").stream().map(port -> port.without("nodePort")).toList());
      case NODE -> rest.without("spec.podCIDR").without("spec.podCIDRs");
      case SECRET ->
          rest.edit(
              "data",
              data ->
                  data.mapValues((key, _) ->
                      new String(
                          Base64.getMimeDecoder().decode(data.value(key)),
                          StandardCharsets.ISO_8859_1)));
      default -> rest;
    };
  }

  /** Returns the results in the status of a built-in kind, and what clients have written there. */
  private static Tree results(Tree object) {
    var keys = new HashSet<>(RESULTS);
    var conditions = new HashSet<String>();
    for (Tree entry : object.trees("metadata.managedFields")) {
      Tree written = entry.tree("fieldsV1.f:status");
      written.keys().forEach(key -> keys.add(key.replaceFirst("^f:", "")));
      conditions.addAll(written.tree("f:conditions").keys());
    }
    Tree status = only(object.tree("status"), keys::contains);
    var ofClients = new ArrayList<Tree>();
    for (Tree condition : status.trees("conditions")) {
      // A list that is owned as a whole names no items.
      if (conditions.isEmpty()
          || conditions.contains("k:" + Tree.of("type", condition.text("type")))) {
        ofClients.add(withLag(condition, object));
      }
    }
    return withLag(status, object).put("conditions", ofClients);
  }

  private static Tree only(Tree tree, Predicate<String> keys) {
    Tree kept = tree;
    for (String key : tree.keys()) {
      kept = keys.test(key) ? kept : kept.put(key, null);
    }
    return kept;
  }

  @Override
  public boolean isWorking() {
    return cache.all(ApiKind.POD).stream()
        .anyMatch(pod ->
            pod.isDeleting()
                || (!pod.text("status.phase").matches("Succeeded|Failed")
                    && (ApiKind.JOB.controls(pod) || !Conditions.holds(pod, "Ready"))));
  }

  @Override
  public EffectLog effects() {
    return effects;
  }

  @Override
  public long revision() {
    return listener.revision();
  }

  /** The holder stays, so the program still has to take the lease over. It only waits less. */
  @Override
  public Optional<HttpRequest> expiryOf(ObjectName lease) {
    String key = lease.name().contains("/") ? lease.name() : "default/" + lease.name();
    Tree stored = cache.find(ApiKind.LEASE, key).orElse(Tree.EMPTY);
    if (stored.text("spec.holderIdentity").isEmpty()) {
      return Optional.empty();
    }
    String path =
        "/apis/coordination.k8s.io/v1/namespaces/%s/leases/%s"
            .formatted(stored.namespace(), stored.name());
    // A server-side apply would conflict with the patch, so such a lease keeps its duration.
    boolean applied =
        stored.trees("metadata.managedFields").stream()
            .anyMatch(entry -> entry.text("operation").equals("Apply"));
    return Optional.of(
        KubeDialect.mergePatch(path, applied ? "{}" : "{\"spec\":{\"leaseDurationSeconds\":1}}"));
  }
}
