package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of a user's manifests, as a copy gets them: without private values, and without what
 * nothing on the copy acts on. Immutable.
 */
public final class ManifestSet {
  private static final Set<String> BUILT_IN_GROUPS =
      Stream.concat(
              ApiKind.BUILT_IN.stream().map(kind -> kind.resource().group()),
              Stream.of("extensions"))
          .collect(Collectors.toSet());

  private static final Pattern HELM_SOURCE =
      Pattern.compile("(?m)^# Source: (\\S+/(?:templates|crds)/\\S+)$");

  /** "assumed" in Base64. */
  private static final String SECRET_VALUE = "YXNzdW1lZA==";

  private final SortedMap<ApiKind, List<Tree>> objects = new TreeMap<>();

  /**
   * Those in a built-in group whose kind or version is not stored; kubectl converts or rejects
   * them.
   */
  private final List<Tree> others = new ArrayList<>();

  private final Set<String> customKinds = new TreeSet<>();
  private final Set<String> customWorkloadKinds = new TreeSet<>();
  private final Set<String> hooks = new TreeSet<>();
  private final String namespace;

  /** By kind and key; never iterated. */
  private final Map<String, ManifestOrigin> origins = new HashMap<>();

  /** The first object of each custom kind; never iterated. */
  private final Map<String, ManifestOrigin> customOrigins = new HashMap<>();

  private ManifestSet(String namespace) {
    this.namespace = namespace;
  }

  /**
   * Reads manifests.
   *
   * @param texts by the name of their file
   * @param namespace for the objects that name none
   * @param key hides the private values; without one, only those of secrets are replaced
   * @throws InvalidManifestException if kubectl could not read one
   */
  public static ManifestSet read(Map<String, String> texts, String namespace, HiddenValues key) {
    var set = new ManifestSet(namespace);
    texts.forEach(set::split);
    if (key.canCompare()) {
      set.objects.putAll(PrivateValues.hide(capture(set.objects), key).objects());
    }
    return set;
  }

  /** Returns one of the templates of these texts, if helm has rendered them from a single chart. */
  public static Optional<String> templateOfOnlyChart(Collection<String> texts) {
    var byChart = new TreeMap<String, String>();
    for (String text : texts) {
      Matcher source = HELM_SOURCE.matcher(text);
      while (source.find()) {
        byChart.putIfAbsent(source.group(1).split("/", 2)[0], source.group(1));
      }
    }
    return byChart.size() == 1 ? Optional.of(byChart.firstEntry().getValue()) : Optional.empty();
  }

  private static ClusterCapture capture(SortedMap<ApiKind, List<Tree>> objects) {
    return new ClusterCapture(
        Instant.EPOCH, "", HiddenValues.NONE, objects, new TreeMap<>(), List.of(), List.of());
  }

  private void split(String source, String text) {
    long line = 1;
    for (String document :
        // Files that were joined have their byte order marks within the text.
        text.replace("\ufeff", "").replace("\r\n", "\n").split("(?m)^(?=---[ \t]*(#.*)?$)", -1)) {
      var origin =
          new ManifestOrigin(
              source,
              line,
              HELM_SOURCE.matcher(document).results().findFirst().map(found -> found.group(1)));
      try {
        addDocument(origin, document);
      } catch (InvalidManifestException invalid) {
        throw YamlMistakes.in(document, origin).orElse(invalid);
      }
      line += document.lines().count();
    }
  }

  private void addDocument(ManifestOrigin start, String document) {
    var lines = new IdentityHashMap<Object, Integer>();
    Object value;
    try {
      value = ManifestYaml.read(document, lines::put);
    } catch (IllegalArgumentException malformed) {
      // The parser's message may quote a value.
      Matcher inner = Pattern.compile("yaml: line (\\d+):").matcher(malformed.getMessage());
      throw new InvalidManifestException(
          start.inText(inner.lookingAt() ? Long.parseLong(inner.group(1)) - 1 : 0),
          "this is not valid YAML; check its indentation, colons and quotes");
    }
    boolean list =
        value instanceof Tree tree && tree.text("kind").endsWith("List") && tree.name().isEmpty();
    for (Object item :
        list && ((Tree) value).get("items") instanceof List<?> items
            ? items
            : list ? List.of() : List.of(value)) {
      if (item != Tree.Null.NULL) {
        add(start.plusLines(lines.getOrDefault(item, 0)), item);
      }
    }
  }

  private void add(ManifestOrigin place, Object item) {
    if (!(item instanceof Tree object)
        || object.text("kind").isEmpty()
        || object.text("apiVersion").isEmpty()) {
      throw new InvalidManifestException(place, "apiVersion or kind is not set");
    }
    String version = object.text("apiVersion");
    String hook = object.annotations().value("helm.sh/hook");
    Optional<ApiKind> known =
        ApiKind.of(object).filter(kind -> kind.resource().apiVersion().equals(version));
    if (!hook.isEmpty() && !hook.matches(".*(install|upgrade).*")) {
      hooks.add(object.name());
    } else if (!BUILT_IN_GROUPS.contains(version.substring(0, Math.max(0, version.indexOf('/'))))
        && version.matches(".*\\..*/.*")) {
      customKinds.add(object.text("kind"));
      customOrigins.putIfAbsent(object.text("kind"), place);
      if (CustomWorkloads.decidesOnPods(object)) {
        customWorkloadKinds.add(object.text("kind"));
      }
    } else if (known.isEmpty()) {
      others.add(
          object.without("metadata.annotations").withDefault("metadata.namespace", namespace));
    } else if (known.get() != ApiKind.DEFINITION) {
      objects
          .computeIfAbsent(known.get(), _ -> new ArrayList<>())
          .add(decode(place, known.get(), object));
      origins.put(known.get().kind() + " " + all(known.get()).getLast().key(), place);
    }
  }

  private Tree decode(ManifestOrigin place, ApiKind kind, Tree object) {
    String invalid = "the %s \"%s\" ".formatted(kind.kind(), object.name());
    var decoder = new TreeDecoder(false);
    Tree decoded;
    try {
      decoded = decoder.decode(kind.type(), object);
    } catch (IllegalArgumentException mistyped) {
      throw new InvalidManifestException(
          place,
          invalid
              + "is invalid: "
              + mistyped
                  .getMessage()
                  .replaceFirst("unmarshal number \\S+ into", "unmarshal number into")
                  .replaceFirst("(?s)^parsing time .*", "a date is malformed"));
    }
    if (!decoder.unknownFields().isEmpty()) {
      throw new InvalidManifestException(
          place, invalid + "has the unknown field " + String.join(", ", decoder.unknownFields()));
    } else if (decoded.name().isEmpty()) {
      throw new InvalidManifestException(place, invalid + "needs metadata.name");
    }
    Tree placed =
        decoded
            .put("status", null)
            .with(
                "metadata.namespace",
                kind.isNamespaced() ? decoded.text("metadata.namespace", namespace) : null);
    return kind != ApiKind.SECRET
        ? placed
        : kind.named(placed.namespace(), placed.name())
            .put(
                "data",
                placed
                    .tree("data")
                    .putAll(placed.tree("stringData"))
                    .mapValues((_, _) -> SECRET_VALUE));
  }

  /** Returns whether the manifests have no object at all. */
  public boolean isEmpty() {
    return objects.isEmpty() && others.isEmpty() && customKinds.isEmpty() && hooks.isEmpty();
  }

  /** Returns the objects of a kind. */
  public List<Tree> all(ApiKind kind) {
    return Collections.unmodifiableList(objects.getOrDefault(kind, List.of()));
  }

  /** Returns where the manifests have an object of a copy. */
  public Optional<ManifestOrigin> origin(Tree object) {
    return Optional.ofNullable(origins.get(object.text("kind") + " " + object.key()));
  }

  /** Returns where the manifests have the first object of a kind that is not built in. */
  public Optional<ManifestOrigin> origin(String customKind) {
    return Optional.ofNullable(customOrigins.get(customKind));
  }

  /** Returns an object of a copy as the manifests have it. */
  public Optional<Tree> written(Tree object) {
    return ApiKind.of(object).stream()
        .flatMap(kind -> all(kind).reversed().stream())
        .filter(one -> one.key().equals(object.key()))
        .findFirst();
  }

  /** Returns the configurations of webhooks, with their defaults. A copy does not get them. */
  public List<Tree> webhooks() {
    return Stream.of(ApiKind.MUTATING_WEBHOOKS, ApiKind.VALIDATING_WEBHOOKS)
        .flatMap(kind ->
            all(kind).stream().map(one -> ClusterCollector.normal(kind, one, new TreeSet<>())))
        .toList();
  }

  /** Returns the objects that a copy gets. */
  public List<Tree> applied() {
    return Stream.concat(
            objects.keySet().stream()
                .filter(kind -> !StartingObjects.FOREIGN.contains(kind))
                .flatMap(kind -> all(kind).stream()),
            others.stream())
        .toList();
  }

  /** Returns the kinds that are not built in, whose objects are left out. */
  public List<String> customKinds() {
    return List.copyOf(customKinds);
  }

  /**
   * Returns those of the {@link #customKinds} with an object that seems to create or scale pods.
   */
  public List<String> customWorkloadKinds() {
    return List.copyOf(customWorkloadKinds);
  }

  /** Returns the names of the helm hooks that run at no install or upgrade, which are left out. */
  public List<String> skippedHooks() {
    return List.copyOf(hooks);
  }

  Stream<String> storageClassNames() {
    return Stream.concat(
            all(ApiKind.CLAIM).stream(),
            all(ApiKind.STATEFUL_SET).stream()
                .flatMap(set -> set.trees("spec.volumeClaimTemplates").stream()))
        .map(claim -> claim.text("spec.storageClassName"))
        .filter(name -> !name.isEmpty());
  }

  /**
   * Invents the objects that the manifests name and lack, as an import does for the kinds that it
   * has not read.
   *
   * @param cluster decides which kinds are unknown, and what its pods show to be missing
   * @param present the objects of the copy
   */
  public List<Tree> assumed(ClusterCapture cluster, ObjectCache present) {

    var users = new TreeMap<ApiKind, List<Tree>>();
    Stream.of(ApiKind.CONTROLLER_REVISION, ApiKind.CLAIM)
        .forEach(kind -> users.put(kind, List.of()));
    // Under one kind, since a kind that has objects counts as known.
    users.put(
        ApiKind.POD,
        Stream.concat(
                cluster.all(ApiKind.POD).stream(),
                applied().stream().filter(one -> ApiKind.of(one).isPresent()))
            .toList());
    Stream<Tree> ofPods = applied().stream().flatMap(ManifestSet::namedByPods);
    ClusterCapture using = capture(users);
    return Stream.concat(AssumedObjects.of(using, new ObservedPrograms(using)).stream(), ofPods)
        .map(one ->
            one.without("metadata.uid")
                .without("spec.claimRef")
                .without("metadata.creationTimestamp")
                .put("status", null))
        .filter(one -> {
          ApiKind kind = ApiKind.of(one).orElseThrow();
          boolean exists =
              present
                  .find(kind, one.key())
                  .filter(old -> old.tree("data").keys().containsAll(one.tree("data").keys()))
                  .isPresent();
          // Kubernetes creates these two in each namespace.
          boolean automatic =
              kind == ApiKind.SERVICE_ACCOUNT
                  ? one.name().equals("default")
                  : one.name().equals("kube-root-ca.crt");
          return (DefaultCluster.is(cluster) || !cluster.knows(kind, one.namespace()))
              && !exists
              && !automatic
              && all(kind).stream().noneMatch(own -> own.key().equals(one.key()));
        })
        .distinct()
        .toList();
  }

  /** Returns the claims and the runtime class that an object's pods name. */
  private static Stream<Tree> namedByPods(Tree object) {
    Tree spec =
        Stream.of("spec.jobTemplate.spec.template.spec", "spec.template.spec", "spec")
            .map(object::tree)
            .filter(one -> one.has("containers"))
            .findFirst()
            .orElse(Tree.EMPTY);
    return Stream.concat(
        spec.trees("volumes").stream()
            .filter(volume -> volume.has("persistentVolumeClaim"))
            // Nothing is known of such a claim, so it ties its pods to no place.
            .map(volume ->
                ApiKind.CLAIM
                    .named(object.namespace(), volume.text("persistentVolumeClaim.claimName"))
                    .with("spec.accessModes", List.of("ReadWriteMany"))
                    .with("spec.resources.requests.storage", "1Gi")),
        Stream.of(spec.text("runtimeClassName"))
            .filter(name -> !name.isEmpty())
            .map(name -> ApiKind.RUNTIME_CLASS.named("", name).put("handler", "assumed")));
  }
}
