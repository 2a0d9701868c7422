package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * {@code kubectl apply} on the client: a patch from the last applied manifest, the new one and the
 * live object.
 */
final class KubectlApply {
  static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private KubectlApply() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    if (!run.line().has("filename")) {
      throw new KubectlException("must specify one of -f and -k");
    }
    return run.each(KubectlCreate.manifests(run, "apply"), manifest -> apply(run, manifest));
  }

  /** Returns a manifest that contains itself as an annotation. */
  static Tree annotated(Tree manifest) {
    return manifest.withAnnotation(
        LAST_APPLIED, TreeJson.escaped(manifest.withAnnotation(LAST_APPLIED, null)) + "\n");
  }

  private static CompletableFuture<Void> apply(
      KubectlRun run, ManifestFiles.KubeManifest manifest) {
    Tree object = manifest.object();
    ApiKind kind = manifest.type().kind();
    String reading =
        "error when retrieving current configuration of:\n%s\nfrom server for: \"%s\": "
            .formatted(subject(manifest), manifest.source());
    if (object.name().isEmpty()) {
      throw new KubectlException(
          object.has("metadata.generateName")
              ? "from "
                  + object.text("metadata.generateName")
                  + ": cannot use generate name with apply"
              : reading + "resource name may not be empty");
    }
    return KubectlRun.orEmpty(
            run.send(manifest.type().typed(ApiRequest.get(kind, object.namespace(), object.name())))
                .thenApply(manifest.type()::typed))
        .exceptionally(KubectlRun.rethrow(error -> error.after(reading)))
        .thenCompose(live ->
            live.isEmpty()
                ? KubectlCreate.create(run, kind, object, true)
                    .exceptionally(
                        KubectlRun.rethrow(error -> error.when("creating", manifest.source())))
                : update(run, manifest, live));
  }

  private static String subject(ManifestFiles.KubeManifest manifest) {
    ResourceName resource = manifest.type().resource();
    return "Resource: \"%1$s/%2$s, Resource=%3$s\", GroupVersionKind: \"%1$s/%2$s, Kind=%4$s\"\nName: \"%5$s\", Namespace: \"%6$s\""
        .formatted(
            resource.group(),
            resource.version(),
            resource.plural(),
            resource.kind(),
            manifest.object().name(),
            manifest.object().namespace());
  }

  private static CompletableFuture<Void> update(
      KubectlRun run, ManifestFiles.KubeManifest manifest, Tree live) {
    String last = live.annotations().value(LAST_APPLIED);
    if (last.isEmpty()) {
      run.warn(
          ("resource %s/%s is missing the %s annotation which is required by kubectl apply. kubectl"
                  + " apply should only be used on resources created declaratively by either kubectl"
                  + " create --save-config or kubectl apply. The missing annotation will be patched"
                  + " automatically.")
              .formatted(manifest.type().resource().plural(), live.name(), LAST_APPLIED));
    }
    Tree patch =
        patch(
            manifest.type().custom().isPresent() ? null : manifest.type().kind().type(),
            lastApplied(last),
            annotated(manifest.object()),
            ObjectPrinter.visible(live),
            false);
    if (patch.isEmpty() || run.isDryRun("client")) {
      run.report(live, patch.isEmpty() ? "unchanged" : "configured");
      return KubectlRun.done();
    }
    return run.send(KubectlCreate.validated(run, KubectlRun.patch(live, patch)))
        .thenAccept(changed -> run.report(changed, "configured"))
        .exceptionally(
            KubectlRun.rethrow(error ->
                error
                    .when("patching", manifest.source())
                    .after(
                        "error when applying patch:\n%s\nto:\n%s\nfor: \"%s\": "
                            .formatted(
                                TreeJson.escaped(patch), subject(manifest), manifest.source()))));
  }

  /** Returns the patch that turns one version of an object into another. */
  static Tree difference(ObjectType type, Tree before, Tree after) {
    return patch(
        type.custom().isPresent() ? null : type.kind().type(), before, after, before, false);
  }

  private static Tree lastApplied(String annotation) {
    try {
      return ManifestYaml.read(annotation) instanceof Tree tree ? tree : Tree.EMPTY;
    } catch (IllegalArgumentException malformed) {
      throw new KubectlException(
          "the annotation " + LAST_APPLIED + " is invalid: " + malformed.getMessage());
    }
  }

  /**
   * Returns the strategic patch that sets what differs from the live object, and deletes what the
   * last manifest had.
   *
   * @param type null for a map
   * @param union whether the fields exclude each other, as the sources of a volume do
   */
  private static Tree patch(SchemaType type, Tree last, Tree wanted, Tree live, boolean union) {
    var patch = new TreeMap<String, Object>();
    last.keys().stream()
        .filter(key -> wanted.get(key) == null)
        .forEach(key -> patch.put(key, Tree.Null.NULL));
    wanted.forEach((key, value) -> {
      SchemaField field = type == null ? null : type.field(key);
      boolean ofUnions = field != null && field.element().matches("Volume|DeploymentStrategy");
      if (value instanceof Tree inner && live.get(key) instanceof Tree current) {
        Tree changes =
            patch(
                field == null ? null : field.type(),
                last.get(key) instanceof Tree old ? old : Tree.EMPTY,
                inner,
                current,
                ofUnions);
        if (!changes.isEmpty()) {
          patch.put(key, changes);
        }
      } else if (value instanceof List<?> items
          && live.get(key) instanceof List<?> current
          && field != null
          && field.mergeKey().isPresent()) {
        patchList(
                field,
                last.get(key) instanceof List<?> old ? old : List.of(),
                items,
                current,
                ofUnions)
            .forEach(patch::put);
      } else if (!value.equals(live.get(key))) {
        patch.put(key, value);
      }
    });
    if (union
        && !wanted.isEmpty()
        && (!patch.isEmpty() || !wanted.keys().containsAll(live.keys()))) {
      patch.put("$retainKeys", wanted.keys());
    }
    return Tree.from(patch);
  }

  private static Tree patchList(
      SchemaField field, List<?> last, List<?> wanted, List<?> live, boolean ofUnions) {
    String key = field.mergeKey().orElseThrow();
    Function<Object, Object> id =
        item -> item instanceof Tree tree ? Tree.of(key, tree.get(key)) : item;
    BiFunction<List<?>, Object, Optional<?>> find =
        (items, item) ->
            items.stream().filter(other -> id.apply(other).equals(id.apply(item))).findFirst();
    var changes = new ArrayList<Object>();
    var seen = new HashMap<Object, Integer>();
    for (Object item : wanted) {
      // kubectl pairs items with one key in their order, such as a port for UDP and for TCP.
      int earlier = seen.merge(id.apply(item), 1, Integer::sum) - 1;
      Function<List<?>, Optional<?>> paired =
          items ->
              items.stream()
                  .filter(other -> id.apply(other).equals(id.apply(item)))
                  .skip(earlier)
                  .findFirst();
      Optional<?> current = paired.apply(live);
      if (current.isEmpty()) {
        changes.add(item);
      } else if (item instanceof Tree tree
          && current.get() instanceof Tree now
          && !live.contains(item)) {
        Tree changed =
            patch(
                field.type(),
                paired.apply(last).orElse(null) instanceof Tree old ? old : Tree.EMPTY,
                tree,
                now,
                ofUnions);
        if (!changed.isEmpty()) {
          changes.add(changed.put(key, tree.get(key)));
        }
      }
    }
    var removedValues = new ArrayList<Object>();
    for (Object item : last) {
      if (find.apply(wanted, item).isEmpty()) {
        if (id.apply(item) instanceof Tree named) {
          changes.add(named.put("$patch", "delete"));
        } else {
          removedValues.add(item);
        }
      }
    }
    List<Object> order = wanted.stream().map(id).toList();
    return Tree.of(
        field.name(),
        changes.isEmpty() ? null : changes,
        "$deleteFromPrimitiveList/" + field.name(),
        removedValues.isEmpty() ? null : removedValues,
        "$setElementOrder/" + field.name(),
        changes.isEmpty() && order.equals(live.stream().map(id).toList()) ? null : order);
  }
}
