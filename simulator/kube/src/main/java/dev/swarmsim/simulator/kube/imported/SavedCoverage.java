package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.PodAdmission;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Infers for which namespaces each kind was saved, since saved output seldom says what was asked
 * for.
 *
 * <p>A list with objects of several namespaces covers all. Any other covers the namespace of its
 * objects, or the one that its path names. A namespace is not covered if its objects refer to some
 * that are missing.
 */
final class SavedCoverage {
  /** Every cluster has it, and nobody saves it except with all the others. */
  private static final String PUBLIC = "kube-public";

  /** The kinds that are stated to be complete. */
  private final Set<ApiKind> stated = EnumSet.noneOf(ApiKind.class);

  /** The kinds of the lists that span the cluster. */
  private final Set<ApiKind> spanning = EnumSet.noneOf(ApiKind.class);

  /** The paths of each kind's lists without items. */
  private final Map<ApiKind, List<String>> empty = new EnumMap<>(ApiKind.class);

  /** The namespaces in each kind's lists. */
  private final Map<ApiKind, Set<String>> listed = new EnumMap<>(ApiKind.class);

  /** The kinds with a file that is named after the namespace of its objects. */
  private final Set<ApiKind> byNamespace = EnumSet.noneOf(ApiKind.class);

  /** The paths of each kind's files that could not be read. */
  private final Map<ApiKind, List<String>> damaged = new EnumMap<>(ApiKind.class);

  void damaged(ApiKind kind, String path) {
    damaged.computeIfAbsent(kind, _ -> new ArrayList<>()).add(path);
  }

  void complete(ApiKind kind) {
    stated.add(kind);
  }

  void emptyList(ApiKind kind, String path) {
    empty.computeIfAbsent(kind, _ -> new ArrayList<>()).add(path);
  }

  /** Records the objects that one command has printed. */
  void list(List<Tree> objects, String path) {
    List<String> namespaces =
        objects.stream().map(Tree::namespace).filter(name -> !name.isEmpty()).distinct().toList();
    for (ApiKind kind :
        objects.stream().flatMap(one -> ApiKind.of(one).stream()).distinct().toList()) {
      listed.computeIfAbsent(kind, _ -> new HashSet<>()).addAll(namespaces);
      if (!kind.isNamespaced() || namespaces.size() > 1) {
        spanning.add(kind);
      } else if (SavedKinds.segments(path).containsAll(namespaces)) {
        byNamespace.add(kind);
      }
    }
  }

  /**
   * Returns whether the objects of a kind without namespaces came as one list, and not file by
   * file.
   */
  boolean isListed(ApiKind kind) {
    return stated.contains(kind) || spanning.contains(kind);
  }

  /** Returns the kinds that are incomplete, each with the namespaces for which it is complete. */
  SortedMap<ApiKind, SortedSet<String>> partial(SortedMap<ApiKind, List<Tree>> objects) {
    var names = new TreeSet<String>();
    objects.forEach((kind, all) -> names.addAll(namespaces(kind, all)));
    var candidates = new HashSet<>(names);
    candidates.addAll(List.of(PUBLIC, "default", "kube-system", "kube-node-lease"));
    Function<ApiKind, List<String>> named =
        kind ->
            empty.getOrDefault(kind, List.of()).stream()
                .flatMap(path ->
                    SavedKinds.segments(path).stream().filter(candidates::contains).limit(1))
                .toList();
    // In the one text of cluster-info dump -A, kube-public and kube-node-lease leave only empty
    // lists.
    List<String> withoutPods = empty.getOrDefault(ApiKind.POD, List.of());
    boolean wholeText = withoutPods.stream().distinct().count() < withoutPods.size();
    boolean allNames =
        wholeText
            || isListed(ApiKind.NAMESPACE)
            || isListed(ApiKind.POD)
            || names.contains(PUBLIC)
            || named.apply(ApiKind.POD).contains(PUBLIC);
    Map<ApiKind, Set<String>> lacking = lacking(objects);
    damaged.forEach((kind, paths) ->
        paths.forEach(path ->
            lacking
                .computeIfAbsent(kind, _ -> new HashSet<>())
                .addAll(kind.isNamespaced() ? SavedKinds.segments(path) : names)));
    var partial = new TreeMap<ApiKind, SortedSet<String>>();
    objects.forEach((kind, all) -> {
      SortedSet<String> covered = namespaces(kind, all);
      // A collector that writes lists saves a single object only because something refers to
      // it.
      if (kind.isNamespaced() && listed.containsKey(ApiKind.POD)) {
        covered.retainAll(listed.getOrDefault(kind, Set.of()));
      }
      covered.addAll(named.apply(kind));
      boolean whole =
          kind != ApiKind.NAMESPACE && (!kind.isNamespaced() || spanning.contains(kind));
      if (whole
          || (empty.containsKey(kind)
              && named.apply(kind).isEmpty()
              && !byNamespace.contains(kind)
              && (all.isEmpty() || wholeText))) {
        covered.addAll(names);
      }
      covered.removeAll(lacking.getOrDefault(kind, Set.of()));
      if (!stated.contains(kind)
          && (lacking.containsKey(kind) || !(whole || (allNames && covered.containsAll(names))))) {
        partial.put(kind, covered);
      }
    });
    return partial;
  }

  private static SortedSet<String> namespaces(ApiKind kind, List<Tree> objects) {
    return objects.stream()
        .map(one -> kind == ApiKind.NAMESPACE ? one.name() : one.namespace())
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the namespaces whose objects show that some of a kind are missing. */
  private static Map<ApiKind, Set<String>> lacking(SortedMap<ApiKind, List<Tree>> objects) {
    var saved = new ObjectCache();
    objects.forEach(saved::mirror);
    var lacking = new EnumMap<ApiKind, Set<String>>(ApiKind.class);
    objects.forEach((kind, all) ->
        all.stream()
            .filter(one -> !one.isDeleting())
            .forEach(object ->
                lackedBy(kind, object, saved)
                    .forEach(missing ->
                        lacking
                            .computeIfAbsent(missing, _ -> new HashSet<>())
                            .add(object.namespace()))));
    return lacking;
  }

  private static List<ApiKind> lackedBy(ApiKind kind, Tree object, ObjectCache saved) {
    var lacked = new ArrayList<ApiKind>();
    BiConsumer<ApiKind, String> needs =
        (other, name) -> {
          if (!name.isEmpty()
              && saved
                  .find(other, other.isNamespaced() ? object.namespace() : "", name)
                  .isEmpty()) {
            lacked.add(other);
          }
        };
    Tree owner = Owners.controller(object);
    ApiKind.of(owner)
        .filter(ApiKind::isNamespaced)
        .ifPresent(other -> needs.accept(other, owner.text("name")));
    long ready = object.number("status.readyReplicas") + object.number("status.numberReady");
    if (ready > 0 && kind == ApiKind.DEPLOYMENT) {
      Stream.of(ApiKind.REPLICA_SET, ApiKind.POD)
          .filter(other ->
              saved.selected(other, object.namespace(), Selector.ofWorkload(object)).isEmpty())
          .forEach(lacked::add);
    } else if (ready > 0 && saved.ownedBy(ApiKind.POD, object.uid()).size() < ready) {
      lacked.add(ApiKind.POD);
    } else if (kind == ApiKind.CLAIM && object.text("status.phase").equals("Bound")) {
      needs.accept(ApiKind.VOLUME, object.text("spec.volumeName"));
    } else if (kind == ApiKind.POD && Pods.isReady(object)) {
      Pods.claims(object).forEach(claim -> needs.accept(ApiKind.CLAIM, claim));
      // One of these can be deleted under a running pod, but Kubernetes creates one in each
      // namespace.
      Stream.of(ApiKind.CONFIG_MAP, ApiKind.SERVICE_ACCOUNT)
          .filter(other -> saved.in(other, object.namespace()).isEmpty())
          .forEach(lacked::add);
      if (AssumedObjects.volumeSources(object)
          .anyMatch(source -> source.text("configMap.name").equals(PodAdmission.ROOT_CA))) {
        needs.accept(ApiKind.CONFIG_MAP, PodAdmission.ROOT_CA);
      }
    }
    return lacked;
  }
}
