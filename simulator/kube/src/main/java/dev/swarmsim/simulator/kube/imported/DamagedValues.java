package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import dev.swarmsim.kubernetes.schema.SchemaType;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.engine.imported.ImportException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Repairs what collectors and scrubbing do to values that no answer needs. */
final class DamagedValues {
  private static final Pattern UNNEEDED =
      Pattern.compile(
          "\\w+\\.(status\\.(nodeInfo|daemonEndpoints|addresses|runtimeHandlers|features|loadBalancer).*|data|binaryData|.*\\.(annotations|caBundle|message|containerID|imageID|selfLink|providerID|env\\.value))");

  private final Set<String> paths = new TreeSet<>();

  /**
   * Returns the fields that were repaired or dropped, such as {@code
   * Node.status.nodeInfo.machineID}.
   */
  Set<String> paths() {
    return paths;
  }

  /**
   * Returns an object whose values have the types of its kind.
   *
   * @throws ImportException if a damaged value is needed
   */
  Tree repair(ApiKind kind, Tree object) {
    String subject = "the %s \"%s\"".formatted(kind.kind(), object.name());
    Tree repaired = repair(kind.type(), object, kind.kind(), subject);
    if (kind != ApiKind.CONTROLLER_REVISION) {
      return repaired;
    }
    // The schema gives the data of a revision no type.
    Tree template = ClusterCollector.template(repaired);
    String path = kind.kind() + ".data.spec.template";
    return ClusterCollector.withTemplate(
        repaired, repair(SchemaTable.type("PodTemplateSpec"), template, path, subject));
  }

  private Tree repair(SchemaType type, Tree tree, String parent, String subject) {
    return tree.mapValues((key, value) -> {
      if (isSound(type, key, value)) {
        return value;
      }
      SchemaField field = type.field(key);
      String path = parent + "." + key;
      UnaryOperator<Object> each =
          item ->
              field.type() != null && item instanceof Tree inner
                  ? repair(field.type(), inner, path, subject)
                  : field.element().equals("string")
                          && (item instanceof Number || item instanceof Boolean)
                      ? item.toString()
                      : field.element().equals("bytes") ? "" : item;
      Object repaired =
          value instanceof List<?> items
              ? items.stream().map(each).toList()
              : value instanceof Tree map && field.arity() == SchemaField.Arity.MAP
                  ? map.mapValues((_, item) -> each.apply(item))
                  : each.apply(value);
      boolean sound = isSound(type, key, repaired);
      if (!sound || field.type() == null) {
        paths.add(path);
      }
      boolean isDate =
          field.element().endsWith("Time")
              && (!key.equals("deletionTimestamp") || value.equals("null"));
      if (!sound && !isDate && !UNNEEDED.matcher(path).matches()) {
        throw new ImportException(
            "%s is invalid: answers depend on %s, whose value is damaged; correct it, or save the object again"
                .formatted(subject, path.substring(path.indexOf('.') + 1)));
      }
      return sound ? repaired : null;
    });
  }

  private static boolean isSound(SchemaType type, String key, Object value) {
    try {
      var _ = new TreeDecoder(false).decode(type, Tree.of(key, value));
      return true;
    } catch (IllegalArgumentException mistyped) {
      return false;
    }
  }

  /**
   * Replaces each uid that several objects have with one that follows from the name, also in
   * references.
   */
  void separateUids(SortedMap<ApiKind, List<Tree>> objects) {
    var seen = new HashSet<String>();
    Set<String> shared =
        objects.values().stream()
            .flatMap(List::stream)
            .map(Tree::uid)
            .filter(uid -> !seen.add(uid))
            .collect(Collectors.toSet());
    if (shared.isEmpty()) {
      return;
    }
    paths.add("metadata.uid");
    objects.replaceAll((kind, all) ->
        all.stream()
            .map(object -> {
              UnaryOperator<Tree> own =
                  reference ->
                      !shared.contains(reference.text("uid"))
                          ? reference
                          : reference.put(
                              "uid",
                              Names.uid(
                                  new RandomStreams(0)
                                      .stream(
                                          "scrubbed-uid",
                                          reference.text("kind", kind.kind()),
                                          ApiKind.of(reference)
                                                  .map(ApiKind::isNamespaced)
                                                  .orElse(true)
                                              ? reference.text("namespace", object.namespace())
                                              : "",
                                          reference.text("name"))));
              return object.edit("metadata", own).edit(Owners.PATH, own).edit("spec.claimRef", own);
            })
            .toList());
  }
}
