package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Invents the objects that workloads need and that were not read: always the secrets, and those of
 * each unknown kind. Each {@link DerivedSecret} exists too, even if no pod uses it yet.
 */
final class AssumedObjects {
  /** "assumed" in Base64. */
  static final String SECRET_VALUE = "YXNzdW1lZA==";

  private static final Pattern MISSING =
      Pattern.compile(
          "(secret|configmap) \"(.+)\" not found|couldn't find key (.+) in (Secret|ConfigMap)"
              + " .+/(.+)");

  private final ClusterCapture capture;
  private final ObjectCache saved = new ObjectCache();
  private final SortedMap<ApiKind, SortedMap<String, Tree>> assumed = new TreeMap<>();

  /** What pods report as missing: {@code secret shop/db}, and with a space, one of its keys. */
  private final Set<String> missing = new HashSet<>();

  private AssumedObjects(ClusterCapture capture) {
    this.capture = capture;
    capture.objects().forEach(saved::mirror);
  }

  static List<Tree> of(ClusterCapture capture, ObservedPrograms programs) {
    var objects = new AssumedObjects(capture);
    capture.all(ApiKind.POD).forEach(objects::findMissing);
    objects.findUnmounted(programs);
    capture.objects().values().stream().flatMap(List::stream).forEach(objects::addFor);
    capture.custom().objects().values().forEach(one -> one.secret().ifPresent(objects::add));
    return objects.assumed.values().stream().flatMap(byKey -> byKey.values().stream()).toList();
  }

  /** Returns whether the message of a waiting container names a missing object or key. */
  static boolean namesMissing(String message) {
    return MISSING.matcher(message).matches();
  }

  private void findMissing(Tree pod) {
    for (Tree status : ObservedPrograms.statuses(pod)) {
      Matcher found = MISSING.matcher(status.text("state.waiting.message"));
      if (found.matches()) {
        missing.add(
            found.group(1) != null
                ? found.group(1) + " " + pod.namespace() + "/" + found.group(2)
                : "%s %s/%s %s"
                    .formatted(
                        found.group(4).toLowerCase(Locale.ROOT),
                        pod.namespace(),
                        found.group(5),
                        found.group(3)));
      }
    }
  }

  /**
   * Only an event names a missing volume. It counts as missing if pods wait for it, and none has
   * it.
   */
  private void findUnmounted(ObservedPrograms programs) {
    var mounted = new HashSet<String>();
    var awaited = new HashSet<String>();
    for (Tree pod : capture.all(ApiKind.POD)) {
      boolean creating =
          ObservedPrograms.statuses(pod).stream().allMatch(ObservedPrograms::isCreating);
      // A claim that is not attached is the likelier cause.
      if (!creating || (programs.isStuck(pod) && Pods.claims(pod).isEmpty())) {
        volumeSources(pod)
            .map(source -> source.tree("secret"))
            .forEach(secret ->
                (creating ? awaited : mounted)
                    .add("secret " + pod.namespace() + "/" + DataReferences.name(secret)));
      }
    }
    awaited.removeAll(mounted);
    missing.addAll(awaited);
  }

  static Stream<Tree> volumeSources(Tree pod) {
    return pod.trees("spec.volumes").stream()
        .flatMap(volume ->
            volume.has("projected")
                ? volume.trees("projected.sources").stream()
                : Stream.of(volume));
  }

  private void addFor(Tree object) {
    if (!object.namespace().isEmpty()) {
      assume(
          ApiKind.NAMESPACE,
          "",
          object.namespace(),
          namespace ->
              namespace
                  .with("spec.finalizers", List.of("kubernetes"))
                  .with("status.phase", "Active"));
    }
    switch (ApiKind.of(object).orElseThrow()) {
      case POD -> addFor(object.namespace(), object);
      case CRON_JOB -> addFor(object.namespace(), object.tree("spec.jobTemplate.spec.template"));
      case CLAIM -> addVolume(object);
      case STATEFUL_SET, DAEMON_SET -> {
        addRevision(object);
        addFor(object.namespace(), object.tree("spec.template"));
      }
      default -> addFor(object.namespace(), object.tree("spec.template"));
    }
  }

  private void addFor(String namespace, Tree pod) {
    assume(ApiKind.SERVICE_ACCOUNT, namespace, pod.text("spec.serviceAccountName"), same -> same);
    String priority = pod.text("spec.priorityClassName");
    // The API server creates those of the system.
    if (!priority.startsWith("system-")) {
      assume(
          ApiKind.PRIORITY_CLASS,
          "",
          priority,
          type -> type.withDefault("value", pod.at("spec.priority")));
    }
    for (ApiKind kind : List.of(ApiKind.SECRET, ApiKind.CONFIG_MAP)) {
      DataReferences.of(pod, kind).forEach(reference -> addData(kind, namespace, reference));
    }
    // A pod without a node may be waiting for its claim.
    if (!Pods.node(pod).isEmpty()) {
      Pods.claims(pod).forEach(name -> assume(ApiKind.CLAIM, namespace, name, this::bound));
    }
  }

  private void add(DerivedSecret secret) {
    List<Tree> items = secret.keys().stream().map(key -> Tree.of("key", key)).toList();
    if (saved.find(ApiKind.NAMESPACE, "", secret.namespace()).isPresent()) {
      addData(ApiKind.SECRET, secret.namespace(), Tree.of("name", secret.name(), "items", items));
    }
  }

  private void addData(ApiKind kind, String namespace, Tree reference) {
    String name = DataReferences.name(reference);
    String id = kind.kind().toLowerCase(Locale.ROOT) + " " + namespace + "/" + name;
    if (missing.contains(id) || reference.flag("optional")) {
      return;
    }
    String value = kind == ApiKind.SECRET ? SECRET_VALUE : "assumed";
    var data = new TreeMap<String, String>();
    DataReferences.keys(reference)
        .filter(key -> !missing.contains(id + " " + key))
        .forEach(key -> data.put(key, value));
    assume(
        kind,
        namespace,
        name,
        object -> object.put("data", object.tree("data").putAll(Tree.from(data))));
  }

  /** The claim gets a volume that every node can mount. */
  private Tree bound(Tree claim) {
    Tree bound =
        claim
            .withAnnotation("pv.kubernetes.io/bind-completed", "yes")
            .with("spec.accessModes", List.of("ReadWriteMany"))
            .with("spec.resources.requests.storage", "1Gi")
            .with("spec.volumeName", "assumed-" + claim.uid())
            .with("status.phase", "Bound");
    put(ApiKind.VOLUME, "", bound.text("spec.volumeName"), volume -> volumeOf(bound, volume));
    return bound;
  }

  private void addVolume(Tree claim) {
    assume(ApiKind.VOLUME, "", claim.text("spec.volumeName"), volume -> volumeOf(claim, volume));
  }

  private static Tree volumeOf(Tree claim, Tree volume) {
    return volume
        .with("spec.accessModes", claim.at("spec.accessModes"))
        .with("spec.capacity", claim.at("spec.resources.requests"))
        .with("spec.storageClassName", claim.at("spec.storageClassName"))
        .with("spec.claimRef", Owners.objectReference(claim))
        .with("spec.hostPath.path", "/var/local-path/" + volume.name())
        .with("status.phase", "Bound");
  }

  /** Without the revision that its pods name, a set would replace them all. */
  private void addRevision(Tree set) {
    if (capture.knows(ApiKind.CONTROLLER_REVISION, set.namespace())) {
      return;
    }
    String label = "controller-revision-hash";
    String hash =
        saved.ownedBy(ApiKind.POD, set.uid()).stream()
            .max(Comparator.comparing(pod -> pod.text("metadata.creationTimestamp")))
            .map(pod -> pod.labels().value(label))
            .orElse("");
    Tree template = set.tree("spec.template");
    assume(
        ApiKind.CONTROLLER_REVISION,
        set.namespace(),
        set.text("status.updateRevision", hash.isEmpty() ? "" : set.name() + "-" + hash),
        revision ->
            ClusterCollector.withTemplate(Owners.controlledBy(revision, set), template)
                .with(
                    "metadata.labels",
                    template.labels().put(label, set.has("status.updateRevision") ? null : hash))
                .put("revision", 1));
  }

  private void assume(ApiKind kind, String namespace, String name, UnaryOperator<Tree> complete) {
    if (!name.isEmpty()
        && !capture.knows(kind, namespace)
        && saved.find(kind, namespace, name).isEmpty()) {
      put(kind, namespace, name, complete);
    }
  }

  private void put(ApiKind kind, String namespace, String name, UnaryOperator<Tree> complete) {
    SortedMap<String, Tree> byKey = assumed.computeIfAbsent(kind, _ -> new TreeMap<>());
    Tree object = byKey.get(namespace + "/" + name);
    if (object == null) {
      object = invented(capture, kind, kind.named(namespace, name));
    }
    byKey.put(object.key(), ClusterCollector.normal(kind, complete.apply(object), new TreeSet<>()));
  }

  /** Returns an object that was not read, with a uid and an age. */
  static Tree invented(ClusterCapture capture, ApiKind kind, Tree object) {
    RandomGenerator random =
        new RandomStreams(0)
            .stream("assumed-uid", kind.plural(), object.namespace(), object.name());
    return object
        .with("metadata.uid", Names.uid(random))
        .with("metadata.creationTimestamp", capture.captured().toString());
  }
}
