package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reconstructs the manifest that was last applied to an object, to show which fields a new manifest
 * drops. kubectl apply records it in an annotation; helm and a server-side apply leave managed
 * fields.
 */
public final class LastManifest {
  /** The annotation in which kubectl apply records its manifest. */
  public static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";

  private static final Pattern DEPLOYER =
      Pattern.compile("kustomize-controller|helm(-controller)?|argocd-controller");

  /** What Argo CD, Flux and helm add to the manifests that they apply. */
  private static final Pattern BOOKKEEPING =
      Pattern.compile(
          "argocd\\.argoproj\\.io/(tracking-id|installation-id|instance)"
              + "|(kustomize|helm)\\.toolkit\\.fluxcd\\.io/name(space)?"
              + "|meta\\.helm\\.sh/release-name(space)?");

  private LastManifest() {}

  /** Returns the manifest in the annotation. */
  public static Optional<Tree> recorded(Tree object) {
    String text = object.annotations().value(ANNOTATION);
    return text.isEmpty() ? Optional.empty() : parse(text);
  }

  private static Optional<Tree> parse(String json) {
    try {
      return Tree.fromJson(Json.parseWhole(json)) instanceof Tree tree
          ? Optional.of(tree)
          : Optional.empty();
    } catch (JsonException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the manifest from the annotation or managed fields, without {@link #BOOKKEEPING}. */
  static Optional<Tree> of(Tree object) {
    return recorded(object).or(() -> managed(object)).map(one -> withoutBookkeeping(one, object));
  }

  /**
   * Returns an object with the annotation that kubectl apply would have left. The copy's kubectl
   * then removes the fields that the real deployer would.
   */
  static Tree annotated(Tree object) {
    return object.has(Owners.PATH) || object.annotations().get(ANNOTATION) != null
        ? object
        : of(object).map(one -> object.withAnnotation(ANNOTATION, one + "\n")).orElse(object);
  }

  /**
   * Rebuilds the manifest from the managed fields of a known {@link #DEPLOYER}. Controllers apply a
   * few fields too, so another manager counts only if it owns the most fields.
   */
  private static Optional<Tree> managed(Tree object) {
    List<Tree> entries =
        object.at("metadata.managedFields") instanceof List<?> all
            ? all.stream()
                .filter(Tree.class::isInstance)
                .map(Tree.class::cast)
                .filter(entry -> !entry.has("subresource"))
                .toList()
            : List.of();
    Comparator<Tree> bySize =
        Comparator.comparingInt(entry -> entry.tree("fieldsV1").without("f:status").sizeBytes());
    return entries.stream()
        .filter(entry -> DEPLOYER.matcher(entry.text("manager")).matches())
        .max(bySize)
        .or(() -> entries.stream().max(bySize).filter(one -> one.text("operation").equals("Apply")))
        .map(entry -> (Tree) owned(object, entry.tree("fieldsV1")))
        .map(manifest ->
            manifest
                .put("apiVersion", object.get("apiVersion"))
                .put("kind", object.get("kind"))
                .put("status", null)
                .with("metadata.name", object.name())
                .with("metadata.namespace", object.at("metadata.namespace")));
  }

  /** Returns the parts of a value that a set of managed fields names; all if it names no part. */
  private static Object owned(Object value, Tree fields) {
    if (fields.isEmpty()) {
      return value;
    } else if (value instanceof Tree tree) {
      return tree.mapValues(
          (key, inner) -> fields.get("f:" + key) instanceof Tree own ? owned(inner, own) : null);
    } else if (!(value instanceof List<?>)) {
      return value;
    }
    var items = new ArrayList<Object>();
    for (Object item : (List<?>) value) {
      for (String key : fields.keys()) {
        if (key.equals("v:" + TreeJson.of(item))) {
          items.add(item);
        } else if (item instanceof Tree tree && key.startsWith("k:")) {
          parse(key.substring(2))
              .filter(id -> tree.putAll(id).equals(tree) && fields.get(key) instanceof Tree)
              .ifPresent(id -> items.add(((Tree) owned(tree, (Tree) fields.get(key))).putAll(id)));
        }
      }
    }
    return items;
  }

  private static Tree withoutBookkeeping(Tree manifest, Tree object) {
    Tree metadata = manifest.tree("metadata");
    for (String map : List.of("labels", "annotations")) {
      Tree own = metadata.tree(map).mapValues((key, value) -> isAdded(key, object) ? null : value);
      metadata = metadata.put(map, own.isEmpty() ? null : own);
    }
    return manifest.put("metadata", metadata);
  }

  private static boolean isAdded(String key, Tree object) {
    return switch (key) {
      case "app.kubernetes.io/managed-by" ->
          object.annotations().get("meta.helm.sh/release-name") != null;
      case "app.kubernetes.io/instance" ->
          String.valueOf(object.at("metadata.managedFields")).contains("\"argocd-");
      default -> BOOKKEEPING.matcher(key).matches();
    };
  }
}
