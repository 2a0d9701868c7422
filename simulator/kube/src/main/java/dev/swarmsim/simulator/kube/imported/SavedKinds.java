package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.kubernetes.schema.SchemaType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the kind of an object that was saved without one, or in an older version of its API. */
final class SavedKinds {
  /** The older versions that have the fields of the present one. */
  private static final Pattern COMPATIBLE =
      Pattern.compile(
          "(extensions|apps)/v1beta\\d"
              + " (Deployment|ReplicaSet|DaemonSet|StatefulSet|ControllerRevision)|(batch|policy|(storage|scheduling|node|admissionregistration)\\.k8s\\.io)/v1beta1"
              + " .*|autoscaling/(v1|v2beta2) .*");

  /**
   * By the ways in which collectors spell them, in lower case and without separators; never
   * iterated.
   */
  private static final Map<String, ApiKind> BY_NAME = new HashMap<>();

  static {
    for (ApiKind kind : ImportedKinds.ALL) {
      ResourceName name = kind.resource();
      Stream.concat(
              Stream.of(
                  name.plural(),
                  name.singular(),
                  name.qualified(name.plural()),
                  ImportedKinds.resource(kind)),
              name.shortNames().stream().flatMap(one -> Stream.of(one, one + "s")))
          .forEach(spelling -> BY_NAME.put(spelling, kind));
    }
  }

  private SavedKinds() {}

  /** Returns the names in a path, the file's first and without its extension. */
  static List<String> segments(String path) {
    return List.of(
            path.replaceFirst("(?i)(\\.(jsonl?|ya?ml|txt|out))?(\\.gz)?$", "").split("[/\\\\]", -1))
        .reversed();
  }

  /** Returns the kind that a word names, such as {@code pdb} or {@code storage-classes}. */
  static Optional<ApiKind> named(String word) {
    return Optional.ofNullable(
        BY_NAME.get(
            word.toLowerCase(Locale.ROOT)
                .replaceAll(
                    "^(.*_v\\d\\w*?_|k8s-|(kubectl[-_])?get[-_]|all[-_])|[-_\\d]+$|[-_]", "")));
  }

  /** Returns the kind that the last names of a path suggest, unless they suggest several. */
  static Optional<ApiKind> ofPath(String path, int names) {
    List<String> last = segments(path).stream().limit(names).toList();
    // A directory "namespaces" holds objects of all kinds.
    List<ApiKind> kinds =
        last.stream()
            .flatMap(name ->
                named(name)
                    .filter(kind -> kind != ApiKind.NAMESPACE || name.equals(last.getFirst()))
                    .stream())
            .distinct()
            .toList();
    return kinds.size() == 1 ? Optional.of(kinds.getFirst()) : Optional.empty();
  }

  /** Returns the imported kind that an object or a reference states. */
  static Optional<ApiKind> stated(Tree object) {
    return ApiKind.of(object)
        .filter(ImportedKinds.ALL::contains)
        .or(() ->
            named(object.text("kind"))
                .filter(kind ->
                    COMPATIBLE.matcher(object.text("apiVersion") + " " + kind.kind()).matches()));
  }

  /** Returns the kind of an empty list of the API, in any version. */
  static Optional<ApiKind> ofEmptyList(Tree type) {
    return stated(type)
        .or(() ->
            named(type.text("kind"))
                .filter(kind ->
                    Stream.of("extensions", kind.resource().group())
                        .anyMatch(group -> type.text("apiVersion").startsWith(group + "/"))));
  }

  /**
   * Returns the imported kind of an object. A path counts only if the object states no kind, and
   * has only the fields of that one.
   */
  static Optional<ApiKind> of(Tree object, String path) {
    if (!object.text("kind").isEmpty() && !object.text("apiVersion").isEmpty()) {
      return stated(object);
    } else if (object.has("status.nodeInfo")) {
      return Optional.of(ApiKind.NODE);
    } else if (object.has("spec.containers") && object.has("status.phase")) {
      return Optional.of(ApiKind.POD);
    }
    return (object.text("kind").isEmpty() ? ofPath(path, 3) : named(object.text("kind")))
        .filter(kind ->
            !ImportedKinds.REQUIRED.contains(kind)
                && kind.isNamespaced() != object.namespace().isEmpty()
                && hasFieldsOf(kind, object));
  }

  private static boolean hasFieldsOf(ApiKind kind, Tree object) {
    SchemaType type = kind.type();
    List<String> spec = object.tree("spec").keys();
    // Some fields of a spec have come or gone with the versions.
    return object.without("kind").without("apiVersion").keys().stream()
            .allMatch(key -> type.field(key) != null)
        && 2 * spec.stream().filter(key -> type.field("spec").type().field(key) == null).count()
            <= spec.size();
  }

  /** Returns an object in the present version of the API. */
  static Tree current(ApiKind kind, Tree saved) {
    Tree object = saved;
    String target = "spec.targetCPUUtilizationPercentage";
    if (object.has(target)) {
      object =
          object
              .without(target)
              .plus(
                  "spec.metrics",
                  Tree.of(
                      "type",
                      "Resource",
                      "resource",
                      Tree.of(
                          "name",
                          "cpu",
                          "target",
                          Tree.of("type", "Utilization", "averageUtilization", saved.at(target)))));
    } else if (saved.text("apiVersion").equals("policy/v1beta1")
        && saved.tree("spec.selector").isEmpty()) {
      // In that version an empty selector selects no pod, and now it selects all.
      object = object.without("spec.selector");
    }
    return kind.typed(object);
  }

  /** Returns an object in normal form whose references name the present version of the API. */
  static Tree withCurrentReferences(Tree object) {
    UnaryOperator<Tree> current =
        reference -> stated(reference).map(kind -> kind.typed(reference)).orElse(reference);
    return object.edit(Owners.PATH, current).edit("spec.scaleTargetRef", current);
  }
}
