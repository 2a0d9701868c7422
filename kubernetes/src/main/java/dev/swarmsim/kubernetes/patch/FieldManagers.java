package dev.swarmsim.kubernetes.patch;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import dev.swarmsim.kubernetes.schema.TreeEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Server-side apply, and the record of which manager owns which field.
 *
 * <p>An applied field belongs to its manager. Applying another value to a field of another manager
 * is a conflict. A field that its last manager no longer applies is removed. Any other write takes
 * the fields that it changes.
 */
public final class FieldManagers {
  public static final String PATH = "metadata.managedFields";

  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final String CLIENT_SIDE = "kubectl-client-side-apply";

  private final SchemaType type;
  private final Tree self;
  private final String time;

  /** The paths of each entry, and its time, by manager, operation, version and subresource. */
  private final Map<Tree, NavigableSet<String>> owned = new LinkedHashMap<>();

  private final Map<Tree, Object> times = new LinkedHashMap<>();

  /**
   * Begins one write.
   *
   * @param entries the object's {@code managedFields}
   * @param writer {@code manager}, {@code operation}, {@code apiVersion} and {@code subresource}
   */
  public FieldManagers(SchemaType type, List<Tree> entries, Tree writer, long nowNanos) {
    this.type = type;
    this.self = writer;
    this.time = Times.format(nowNanos);
    for (Tree entry : entries) {
      Tree id = id(entry);
      owned.put(id, FieldSet.read(entry.tree("fieldsV1")));
      times.put(id, entry.get("time"));
    }
  }

  /** Returns what identifies the manager of an entry. */
  static Tree id(Tree entry) {
    return entry.without("time").without("fieldsType").without("fieldsV1");
  }

  /** Returns whether two versions of an object differ at most in the times of their managers. */
  public static boolean differOnlyInTimes(Tree one, Tree other) {
    return one.without(PATH).equals(other.without(PATH)) && timeless(one).equals(timeless(other));
  }

  private static Set<Tree> timeless(Tree object) {
    return object.trees(PATH).stream()
        .map(entry -> entry.without("time"))
        .collect(Collectors.toSet());
  }

  /** Throws an {@link ApiError} if two items of a list of a configuration have the same key. */
  public static void requireDistinctKeys(SchemaType type, Tree configuration) {
    List<String> problems = FieldSet.duplicates(type, configuration);
    if (!problems.isEmpty()) {
      throw new ApiError(
          500,
          "",
          "failed to create typed patch object (%s/%s; %s, Kind=%s): %s"
              .formatted(
                  configuration.namespace(),
                  configuration.name(),
                  configuration.text("apiVersion").replaceFirst("^v1$", "/v1"),
                  configuration.text("kind"),
                  problems.size() == 1
                      ? problems.getFirst()
                      : "errors:\n  " + String.join("\n  ", problems)));
    }
  }

  /** Returns the new version of an object, in which the writer owns what has changed. */
  public Tree updated(Tree old, Tree object) {
    // Kubernetes stops recording once an object has no manager. One that has fields but no manager
    // here is a controller's.
    if (owned.isEmpty() && !old.isEmpty() && FieldSet.values(type, old, false).isEmpty()) {
      return recorded(object);
    }
    SortedMap<String, Object> before = FieldSet.values(type, TreeEncoder.expanded(type, old), true);
    SortedMap<String, Object> after =
        FieldSet.values(type, TreeEncoder.expanded(type, object), true);
    Set<String> changed = changed(before, after);
    Set<String> removed = new TreeSet<>(before.keySet());
    removed.removeAll(after.keySet());
    for (Set<String> paths : owned.values()) {
      paths.removeIf(path -> changed.contains(path) || removed.contains(path));
    }
    if (!changed.isEmpty()) {
      owned.computeIfAbsent(self, _ -> new TreeSet<>()).addAll(changed);
      times.put(self, time);
    }
    return recorded(object);
  }

  /**
   * Merges a configuration into an object.
   *
   * <p>As in Kubernetes, what changes is judged before the result is normalized. So {@code false}
   * for a missing flag, or {@code 0.5Gi} for {@code 512Mi}, conflicts with another owner.
   *
   * @param force whether to take fields from other managers instead of failing
   */
  public Tree applied(Tree old, Tree configuration, boolean force) {
    NavigableSet<String> mine = new TreeSet<>(FieldSet.values(type, configuration, false).keySet());
    NavigableSet<String> earlier = Objects.requireNonNullElse(owned.remove(self), new TreeSet<>());
    // A structure goes, with its defaults, once no manager has anything in it.
    var dropped = new TreeSet<>(earlier);
    // The spec of a built-in kind stays, since controllers have unrecorded fields in it.
    boolean custom = ApiKind.of(old).filter(kind -> kind != ApiKind.CUSTOM).isEmpty();
    earlier.stream()
        .flatMap(FieldSet::parentFields)
        .filter(
            path -> !FieldSet.isTopLevel(path) || (custom && path.equals(FieldSet.path("spec"))))
        .forEach(dropped::add);
    dropped.removeIf(path ->
        FieldSet.isOfMetadata(path)
            || FieldSet.touches(mine, path)
            || owned.values().stream()
                .anyMatch(other ->
                    FieldSet.isField(path) ? FieldSet.touches(other, path) : other.contains(path)));
    Tree live = old.isEmpty() ? old : TreeEncoder.expanded(type, old);
    Tree object = FieldSet.without(type, merged(type, live, configuration), "", dropped);
    SortedMap<String, Object> before = FieldSet.values(type, live, true);
    SortedMap<String, Object> after = FieldSet.values(type, object, true);
    Set<String> changed = changed(before, after);
    if (!force) {
      requireNoConflict(
          changed,
          self.text("manager").equals("kubectl") && old.annotations().get(LAST_APPLIED) != null);
    }
    for (Set<String> paths : owned.values()) {
      paths.removeIf(
          path -> changed.contains(path) || (before.containsKey(path) && !after.containsKey(path)));
    }
    owned.put(self, mine);
    if (!object.equals(live)) {
      times.put(self, time);
    }
    return recorded(TreeDecoder.normal(type, object));
  }

  private static Set<String> changed(
      SortedMap<String, Object> before, SortedMap<String, Object> after) {
    var changed = new TreeSet<>(after.keySet());
    changed.removeIf(path -> after.get(path).equals(before.get(path)));
    return changed;
  }

  /** Fails if others own a changed field. kubectl may take over from its own client-side apply. */
  private void requireNoConflict(Set<String> changed, boolean upgradesClientSide) {
    var causes = new ArrayList<Tree>();
    var lines = new ArrayList<String>();
    owned.keySet().stream()
        .sorted(Comparator.comparing(id -> id.text("manager") + " " + id.text("operation")))
        .forEach(id -> {
          Set<String> paths = owned.get(id);
          List<String> fields =
              paths.stream()
                  .filter(changed::contains)
                  .sorted(FieldSet.LEAVES_FIRST)
                  .map(FieldSet::describe)
                  .toList();
          if (!fields.isEmpty()
              && !(upgradesClientSide && id.text("manager").equals(CLIENT_SIDE))) {
            fields.forEach(field ->
                causes.add(
                    Tree.of(
                        "reason",
                        "FieldManagerConflict",
                        "message",
                        "conflict with " + describe(id),
                        "field",
                        field)));
            lines.add("conflicts with " + describe(id) + ":\n- " + String.join("\n- ", fields));
          }
        });
    if (!causes.isEmpty()) {
      String message =
          causes.size() == 1
              ? "1 conflict: "
                  + causes.getFirst().text("message")
                  + ": "
                  + causes.getFirst().text("field")
              : causes.size() + " conflicts: " + String.join("\n", lines);
      throw new ApiError(
          409, "Conflict", "Apply failed with " + message, Tree.of("causes", causes));
    }
  }

  private static String describe(Tree id) {
    return TreeJson.of(id.text("manager"))
        + (id.has("subresource") ? " with subresource \"" + id.text("subresource") + "\"" : "")
        + (id.text("operation").equals("Update") ? " using " + id.text("apiVersion") : "");
  }

  private static Tree merged(SchemaType type, Tree old, Tree configuration) {
    return old.putAll(
        configuration.mapValues((name, value) -> {
          SchemaField field = type.field(name);
          if (field == null
              || field.isAtomic()
              || old.get(name) == null
              || old.get(name) == Tree.Null.NULL) {
            return value;
          }
          return switch (field.arity()) {
            case ONE -> merged(field.type(), old.tree(name), (Tree) value);
            case MAP -> old.tree(name).putAll((Tree) value);
            case LIST -> mergedList(field, (List<?>) old.get(name), (List<?>) value);
          };
        }));
  }

  /** The applied items get the configuration's order, and the places of those that were there. */
  private static List<Object> mergedList(SchemaField field, List<?> old, List<?> configuration) {
    var applied = new LinkedHashMap<String, Object>();
    configuration.forEach(item -> applied.put(FieldSet.step(field, item), item));
    for (Object item : old) {
      applied.computeIfPresent(
          FieldSet.step(field, item),
          (_, given) ->
              item instanceof Tree tree ? merged(field.type(), tree, (Tree) given) : given);
    }
    Iterator<Object> next = applied.values().iterator();
    var items = new ArrayList<Object>();
    for (Object item : old) {
      if (!applied.containsKey(FieldSet.step(field, item))) {
        items.add(item);
      } else if (next.hasNext()) {
        items.add(next.next());
      }
    }
    next.forEachRemaining(items::add);
    return List.copyOf(items);
  }

  private Tree recorded(Tree object) {
    return withEntries(
        object,
        owned.keySet().stream()
            .filter(id -> !owned.get(id).isEmpty())
            .map(id ->
                id.put("time", times.get(id))
                    .put("fieldsType", "FieldsV1")
                    .put("fieldsV1", FieldSet.write(owned.get(id), "")))
            .toList());
  }

  static Tree withEntries(Tree object, List<Tree> entries) {
    Comparator<Tree> order =
        Comparator.comparing(entry ->
            entry.text("operation") + " " + entry.text("time") + " " + entry.text("manager"));
    return object.with(PATH, entries.isEmpty() ? null : entries.stream().sorted(order).toList());
  }
}
