package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The custom resources of an imported cluster, in a form that manifests can be compared with. They
 * are only in the file: the copy has neither them nor their definitions. Roles and their bindings
 * are kept in the same way.
 *
 * @param key the key of the hashes; even a file that keeps private values has one
 * @param definitions by their kind with its group
 * @param objects by their kind and name
 * @param unread why a list is unknown, by the name of its definition or one of the {@link
 *     #FIXED_LISTS}
 */
public record CustomResources(
    HiddenValues key,
    SortedMap<String, CustomDefinition> definitions,
    SortedMap<String, CustomObject> objects,
    SortedMap<String, String> unread) {
  /** The name by which kubectl lists the definitions. */
  public static final String DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";

  /** The built-in kinds that are kept here. */
  public static final List<ApiKind> ROLES =
      List.of(
          ApiKind.ROLE, ApiKind.ROLE_BINDING, ApiKind.CLUSTER_ROLE, ApiKind.CLUSTER_ROLE_BINDING);

  /** The names of the lists that every cluster has: the definitions and the roles. */
  public static final List<String> FIXED_LISTS =
      Stream.concat(Stream.of(DEFINITIONS), ROLES.stream().map(CustomResources::listOf)).toList();

  /** The reason for a list that the saved output lacks. Files of older versions lack all lists. */
  public static final String NOT_SAVED = "not in the saved files";

  /** The value for a cluster file without any data on custom resources. */
  public static final CustomResources UNKNOWN = of(Tree.EMPTY);

  private static final Set<String> BUILT_IN_GROUPS =
      ApiKind.BUILT_IN.stream().map(kind -> kind.resource().group()).collect(Collectors.toSet());

  /** Returns the name by which kubectl lists a built-in kind. */
  public static String listOf(ApiKind kind) {
    return kind.resource().qualified(kind.plural());
  }

  /** Returns whether an object or manifest is a custom resource: its group is not built in. */
  public static boolean isOne(Tree object) {
    String group = ApiKind.qualifiedKind(object).split("\\.", 2)[1];
    return object.text("apiVersion").contains("/")
        && group.contains(".")
        && !object.text("kind").isEmpty()
        && !BUILT_IN_GROUPS.contains(group);
  }

  /** Reads the fields of a cluster file. */
  static CustomResources of(Tree file) {
    var definitions = new TreeMap<String, CustomDefinition>();
    var objects = new TreeMap<String, CustomObject>();
    var unread = new TreeMap<String, String>();
    file.trees("customDefinitions").stream()
        .map(CustomDefinition::new)
        .forEach(one -> definitions.put(one.kind(), one));
    file.trees("customObjects").stream()
        .map(CustomObject::new)
        .forEach(one -> objects.put(one.id(), one));
    file.tree("custom.unread").forEach((name, reason) -> unread.put(name, (String) reason));
    if (!file.has("custom")) {
      FIXED_LISTS.forEach(name -> unread.put(name, NOT_SAVED));
    }
    var read =
        new CustomResources(HashKeyFields.read(file.tree("custom")), definitions, objects, unread);
    return read.key.canCompare() ? read : read.withoutKey();
  }

  /** Writes the fields of a cluster file to the two consumers; nothing for {@link #UNKNOWN}. */
  void write(BiConsumer<String, Object> field, BiConsumer<String, List<?>> list) {
    if (!equals(UNKNOWN)) {
      field.accept("custom", HashKeyFields.of(key).put("unread", Tree.from(unread)));
      list.accept(
          "customDefinitions",
          definitions.values().stream().map(CustomDefinition::stored).toList());
      list.accept("customObjects", objects.values().stream().map(CustomObject::stored).toList());
    }
  }

  /** Returns a copy without the hash key, and so without the objects' hashes. */
  CustomResources withoutKey() {
    var named = new TreeMap<>(objects);
    named.replaceAll((_, object) -> object.withoutHashes());
    return new CustomResources(HiddenValues.NONE, definitions, named, unread);
  }

  /** Returns the definition of a manifest's kind. */
  public Optional<CustomDefinition> definitionOf(Tree manifest) {
    return Optional.ofNullable(definitions.get(ApiKind.qualifiedKind(manifest)));
  }

  /** Returns whether all objects of a built-in kind were read. */
  public boolean knows(ApiKind kind) {
    return FIXED_LISTS.contains(listOf(kind)) && !unread.containsKey(listOf(kind));
  }

  /** Returns the number of custom resources. */
  public long count() {
    return objects.values().stream()
        .filter(one -> !BUILT_IN_GROUPS.contains(one.kind().split("\\.", 2)[1]))
        .count();
  }

  /** Returns why the cluster may have objects of a manifest's kind that the file lacks. */
  public Optional<String> whyUnread(Tree manifest) {
    return Optional.ofNullable(
        unread.get(definitionOf(manifest).map(CustomDefinition::name).orElse(DEFINITIONS)));
  }

  /** Returns a manifest without its namespace if its kind has none. */
  public Tree scoped(Tree manifest) {
    boolean namespaced =
        definitionOf(manifest)
            .map(CustomDefinition::isNamespaced)
            .orElseGet(() -> find(manifest.without("metadata.namespace")).isEmpty());
    return namespaced ? manifest : manifest.without("metadata.namespace");
  }

  /** Returns the object that a {@link #scoped} manifest names. */
  public Optional<CustomObject> find(Tree manifest) {
    String label = manifest.namespace().isEmpty() ? manifest.name() : manifest.key();
    return Optional.ofNullable(objects.get(ApiKind.qualifiedKind(manifest) + " " + label));
  }

  /** Returns what applying a manifest changes in an object that can be compared. */
  public List<CustomObject.Difference> differences(CustomObject object, Tree manifest) {
    return object.differences(
        key, definitionOf(manifest).map(known -> known.withDefaults(manifest)).orElse(manifest));
  }

  /** Returns the command that creates the role for some lists that were forbidden. */
  public static String roleCommand(Collection<String> names) {
    return "kubectl create clusterrole swarmsim-import-custom --verb=list --resource="
        + String.join(",", names);
  }

  void addNotes(List<String> notes) {
    if (count() > 0) {
      notes.add(
          "not simulated: %s, with which plan only compares manifests"
              .formatted(Prose.count(count(), "custom resource")));
    }
    var byReason = new TreeMap<String, List<String>>();
    unread.forEach(
        (name, reason) -> byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(name));
    byReason.remove(NOT_SAVED);
    byReason.forEach(
        (reason, names) -> NoteText.add(notes, "unknown, since " + reason + ": %s", names));
  }
}
