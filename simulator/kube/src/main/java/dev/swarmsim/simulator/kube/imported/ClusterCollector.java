package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.ImportException;
import java.io.Reader;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the output of kubectl, and brings its objects into normal form. */
public final class ClusterCollector {
  private static final String TEMPLATE = "spec.template";

  /** Twice the period in which a kubelet renews the dates in its node. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(10);

  /** The objects that keep their uid for as long as their cluster exists. */
  private static final List<String> PERMANENT =
      List.of("NAMESPACE /kube-system", "SERVICE default/kubernetes");

  private final SortedMap<ApiKind, SortedMap<String, Tree>> objects = new TreeMap<>();
  private final SortedMap<ApiKind, String> unread = new TreeMap<>();
  private final Set<String> unknownFields = new TreeSet<>();
  private final SortedMap<String, Set<String>> leftOut = new TreeMap<>();
  private final Set<String> namedByFile = new TreeSet<>();
  private final SavedCoverage coverage = new SavedCoverage();
  private final DamagedValues damaged = new DamagedValues();
  private final CustomCollector custom;

  /** By kind and key, the resource version of each object; never iterated. */
  private final Map<String, Long> revisions = new HashMap<>();

  private String version = "";
  private Optional<Instant> savedAt = Optional.empty();

  /** Creates a collector that keeps only the names of custom resources. */
  public ClusterCollector() {
    this(HiddenValues.NONE);
  }

  /** Creates a collector that hashes the fields of custom resources with a key. */
  public ClusterCollector(HiddenValues key) {
    this.custom = new CustomCollector(key);
  }

  /** Returns the collector of the custom resources. */
  public CustomCollector custom() {
    return custom;
  }

  /** Adds saved output that the user has named. */
  public void read(String source, String text) {
    read(source, true, new StringReader(text), () -> {});
  }

  /**
   * Adds saved output. Of two versions of an object, the newer one stays.
   *
   * @param named whether the user has named the file. Any other is left out if it is malformed or a
   *     manifest
   * @param eachItem called for each object
   */
  public void read(String source, boolean named, Reader text, Runnable eachItem) {
    boolean parsed = false;
    try {
      List<Tree> documents = KubectlOutput.read(text, eachItem);
      parsed = true;
      add(source, named, documents);
    } catch (ImportException invalid) {
      if (named || parsed) {
        throw new ImportException(source + ": " + invalid.getMessage());
      }
      leaveOut("files that are damaged or have another format:", source);
      SavedKinds.ofPath(source, 2).ifPresent(kind -> coverage.damaged(kind, source));
    }
  }

  /** Adds the complete list of a kind, which is then known even if it is empty. */
  public void addAll(ApiKind kind, List<Tree> documents) {
    if (documents.stream().noneMatch(ClusterCollector::isList)) {
      throw new ImportException("kubectl get " + kind.plural() + " printed no list");
    }
    complete(kind);
    add("", documents);
  }

  private void complete(ApiKind kind) {
    objects.putIfAbsent(kind, new TreeMap<>());
    coverage.complete(kind);
  }

  /** Records why a kind could not be read. */
  public void skip(ApiKind kind, String reason) {
    unread.put(kind, reason);
  }

  /** Notes a file of some sort, such as "manifests", by the end of its path. */
  public void leaveOut(String sort, String path) {
    note("the " + sort, path.substring(path.lastIndexOf('/', path.lastIndexOf('/') - 1) + 1));
  }

  private void note(String sort, String name) {
    leftOut.computeIfAbsent(sort, _ -> new TreeSet<>()).add(name);
  }

  /** Adds what a command has printed. */
  public void add(String source, List<Tree> documents) {
    add(source, true, documents);
  }

  private void add(String source, boolean named, List<Tree> documents) {
    var single = new ArrayList<Tree>();
    for (Tree document : documents) {
      String release =
          document.text(
              "serverVersion.gitVersion",
              document.text("info.gitVersion", document.text("gitVersion")));
      if (release.matches("v1\\.\\d+[\\w.+-]*")) {
        version = release;
      } else if (document.size() == 1 && Times.isCanonical(document.text("at"), false)) {
        savedAt = Optional.of(Instant.parse(document.text("at")));
      } else if (document.size() == 1 && document.has("read")) {
        SavedKinds.named(document.text("read")).ifPresent(this::complete);
        custom.complete(document.text("read"));
      } else if (document.has("selfLink") && document.has("Items")) {
        throw new ImportException(
            "an old kubectl has written its internal types here, and not those of the API; save the"
                + " cluster with kubectl get -o json");
      } else if (isList(document)) {
        addList(source, named, document, documents.size() == 1);
      } else {
        addObject(source, named, document).ifPresent(single::add);
      }
    }
    if (single.size() > 1) {
      coverage.list(single, source);
    }
  }

  private static boolean isList(Tree document) {
    return document.name().isEmpty()
        && (document.text("kind").endsWith("List") || document.has("items"));
  }

  /** The name of a file can give the kind of a list only if that is alone in it. */
  private void addList(String source, boolean named, Tree list, boolean alone) {
    // In a list of the API, such as a PodList, the items have no kind.
    String kind = list.text("kind").replaceFirst("List$", "");
    Tree type =
        kind.isEmpty() ? Tree.EMPTY : Tree.of("apiVersion", list.get("apiVersion"), "kind", kind);
    List<?> items = list.get("items") instanceof List<?> some ? some : List.of();
    if (items.isEmpty()) {
      (kind.isEmpty()
              ? SavedKinds.ofPath(source, 2).filter(_ -> alone)
              : SavedKinds.ofEmptyList(type))
          .ifPresent(known -> {
            objects.putIfAbsent(known, new TreeMap<>());
            coverage.emptyList(known, source + list.text("metadata.selfLink"));
            if (kind.isEmpty()) {
              namedByFile.add(known.plural());
            }
          });
    }
    var added = new ArrayList<Tree>();
    for (Object item : items) {
      if (item instanceof Tree object) {
        addObject(source, named, type.putAll(object)).ifPresent(added::add);
      }
    }
    coverage.list(added, source);
  }

  private Optional<Tree> addObject(String source, boolean named, Tree object) {
    Optional<ApiKind> known = SavedKinds.of(object, source).filter(_ -> object.has("metadata"));
    if (known.isEmpty()) {
      if (!custom.offer(object) && !object.name().isEmpty() && object.has("kind")) {
        note("objects of the kinds", object.text("kind") + " (" + object.text("apiVersion") + ")");
      }
      return Optional.empty();
    }
    ApiKind kind = known.get();
    if (!object.has("metadata.uid")) {
      if (named) {
        throw new ImportException(
            "the %s \"%s\" has no uid; import reads the output of kubectl get, and no manifests"
                .formatted(kind.kind(), object.name()));
      }
      leaveOut("manifests", source);
      return Optional.empty();
    }
    Tree stored =
        LastManifest.annotated(SavedKinds.current(kind, object))
            .without("metadata.managedFields")
            .without("metadata.resourceVersion")
            .without("status.images");
    try {
      stored = normal(kind, stored, unknownFields);
    } catch (ImportException invalid) {
      stored = normal(kind, damaged.repair(kind, stored), unknownFields);
    }
    SortedMap<String, Tree> byKey = objects.computeIfAbsent(kind, _ -> new TreeMap<>());
    String id = kind + " " + stored.key();
    if (PERMANENT.contains(id)
        && !byKey.getOrDefault(stored.key(), stored).uid().equals(stored.uid())) {
      throw new ImportException(
          "it is from another cluster than the files before it; import one dump at a time");
    }
    if (revisions.merge(id, object.revision(), Math::max) == object.revision()) {
      byKey.put(stored.key(), SavedKinds.withCurrentReferences(stored));
    }
    return Optional.of(stored);
  }

  /**
   * Returns an object in normal form with the defaults of the simulated version, which a controller
   * would otherwise take for a change.
   */
  static Tree normal(ApiKind kind, Tree object, Set<String> unknownFields) {
    if (object.name().isEmpty() || kind.isNamespaced() == object.namespace().isEmpty()) {
      throw new ImportException("a " + kind.kind() + " lacks its name or has a wrong namespace");
    }
    Tree decoded;
    try {
      decoded = decode(kind, object, unknownFields);
      if (kind == ApiKind.CONTROLLER_REVISION) {
        Tree set = Tree.EMPTY.with(TEMPLATE, template(decoded));
        return withTemplate(
            decoded,
            withDefaults(ApiKind.DAEMON_SET, decode(ApiKind.DAEMON_SET, set, unknownFields))
                .tree(TEMPLATE));
      }
    } catch (IllegalArgumentException mistyped) {
      throw new ImportException(
          "the %s \"%s\" is invalid: %s"
              .formatted(kind.kind(), object.name(), mistyped.getMessage()));
    }
    if (kind == ApiKind.POD && !decoded.has("spec.containers")) {
      throw new ImportException("the Pod \"%s\" has no containers".formatted(object.name()));
    }
    return withDefaults(kind, decoded);
  }

  private static Tree decode(ApiKind kind, Tree object, Set<String> unknownFields) {
    var decoder = new TreeDecoder(false);
    Tree decoded = decoder.decode(kind.type(), object);
    decoder
        .unknownFields()
        .forEach(path -> unknownFields.add(kind.kind() + "." + path.replaceAll("\\[\\d+]", "")));
    return decoded;
  }

  static Tree withDefaults(ApiKind kind, Tree object) {
    return TreeDecoder.normal(kind.type(), RuleTable.of(kind).defaults(object));
  }

  /** Returns the pod template in a controller revision; empty for that of another controller. */
  static Tree template(Tree revision) {
    Tree template = revision.tree("data." + TEMPLATE);
    return template.has("spec.containers") ? template.put("$patch", null) : Tree.EMPTY;
  }

  /** Returns a controller revision whose data is just this template. */
  static Tree withTemplate(Tree revision, Tree template) {
    return revision.put(
        "data",
        template.has("spec.containers")
            ? Tree.EMPTY.with(TEMPLATE, template.put("$patch", "replace"))
            : null);
  }

  /**
   * Returns when saved output was taken, which it may state. A copied or converted file has another
   * time than its content, so that counts only if it closely follows the last date in the nodes and
   * pods.
   */
  public Instant savedAt(Instant modified) {
    long lastNanos =
        ImportedKinds.REQUIRED.stream()
            .flatMap(kind -> objects.getOrDefault(kind, new TreeMap<>()).values().stream())
            .flatMap(ClusterCollector::dates)
            .mapToLong(Times::parse)
            .max()
            .orElse(0);
    Instant last = Instant.EPOCH.plusNanos(lastNanos);
    return savedAt.orElse(
        modified.isAfter(last) && modified.isBefore(last.plus(MAX_SILENCE)) ? modified : last);
  }

  /** In a list of all nodes, a missing one was deleted. Of single files, it was not saved. */
  private void requireAllNodes(List<Tree> pods) {
    List<String> missing =
        pods.stream()
            .filter(Pods::isReady)
            .map(Pods::node)
            .distinct()
            .filter(node -> !objects.get(ApiKind.NODE).containsKey("/" + node))
            .sorted()
            .toList();
    if (!coverage.isListed(ApiKind.NODE) && !missing.isEmpty()) {
      throw new ImportException(
          "a copy needs all nodes, but saved pods run on some that were not saved: %s; add the output of kubectl get nodes -o json"
              .formatted(Prose.list(missing)));
    }
  }

  private static Stream<String> dates(Tree object) {
    return Stream.of(
            Stream.of(object.text("metadata.creationTimestamp")),
            object.trees("status.conditions").stream()
                .flatMap(one ->
                    Stream.of(one.text("lastHeartbeatTime"), one.text("lastTransitionTime"))),
            ObservedPrograms.statuses(object).stream()
                .flatMap(one ->
                    Stream.of(
                        one.text("state.running.startedAt"),
                        one.text("lastState.terminated.finishedAt"))))
        .flatMap(Function.identity());
  }

  /**
   * Returns what has been collected.
   *
   * @throws ImportException without nodes or pods
   */
  public ClusterCapture capture(Instant captured) {
    var lists = new TreeMap<ApiKind, List<Tree>>();
    objects.forEach((kind, byKey) -> lists.put(kind, List.copyOf(byKey.values())));
    ImportedKinds.ALL.stream()
        .filter(kind -> !lists.containsKey(kind))
        .forEach(kind -> unread.putIfAbsent(kind, "not in the saved files"));
    var notes = new ArrayList<String>();
    leftOut.forEach((sort, names) -> NoteText.add(notes, "left out: " + sort + " %s", names));
    for (ApiKind kind : ImportedKinds.REQUIRED) {
      if (unread.containsKey(kind)
          || (kind == ApiKind.NODE && lists.get(kind).isEmpty() && !coverage.isListed(kind))) {
        notes.addFirst(
            "a copy needs the %s, which are %s; add the output of kubectl get %1$s -A -o json"
                .formatted(kind.plural(), unread.getOrDefault(kind, "not in the saved files")));
        throw new ImportException(String.join("\n  ", notes));
      }
    }
    requireAllNodes(lists.get(ApiKind.POD));
    damaged.separateUids(lists);
    NoteText.add(notes, "left out: fields that Kubernetes 1.34 does not have: %s", unknownFields);
    NoteText.add(notes, "repaired or left out: damaged values of %s", damaged.paths());
    NoteText.add(
        notes,
        "assumed: the empty lists in the files for %s come from commands that succeeded",
        namedByFile);
    String ofKubelet =
        lists.get(ApiKind.NODE).stream()
            .map(node -> node.text("status.nodeInfo.kubeletVersion"))
            .max(NaturalOrder.INSTANCE)
            .orElse("");
    return new ClusterCapture(
        captured.truncatedTo(ChronoUnit.SECONDS),
        version.isEmpty() ? ofKubelet : version,
        HiddenValues.NONE,
        lists,
        unread,
        coverage.partial(lists),
        List.of(),
        notes,
        custom.capture(objects.getOrDefault(ApiKind.SERVICE, new TreeMap<>())));
  }
}
