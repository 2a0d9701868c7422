package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * One custom resource as a cluster file stores it: its name, a hash of each of its {@link
 * CustomFields}, and the services and the secret that it names.
 *
 * @param stored its line in the file
 */
public record CustomObject(Tree stored) {
  /** The hashes of the fields that a manifest has set. Dropping one of these is a change. */
  private static final String APPLIED = "applied";

  /** The hashes of the defaults, and of what controllers and webhooks have added. */
  private static final String OTHERS = "others";

  private static final String SERVICES = "services";

  /**
   * A field that a manifest changes.
   *
   * @param before whether the cluster has it
   * @param after whether the manifest has it
   */
  public record Difference(String path, boolean before, boolean after) {}

  /** Reduces an object that an API server has returned. */
  public static CustomObject of(HiddenValues key, Tree object) {
    var named =
        new CustomObject(
            Tree.of(
                "kind",
                ApiKind.qualifiedKind(object),
                "namespace",
                object.namespace().isEmpty() ? null : object.namespace(),
                "name",
                object.name()));
    Optional<Set<String>> written = CustomFields.applied(object);
    // Keep only the name: controllers create thousands of reports and endpoints, which no
    // manifest names.
    if (written.isEmpty() && object.has(Owners.PATH)) {
      return named;
    }
    var applied = new TreeMap<String, String>();
    var others = new TreeMap<String, String>();
    if (key.canCompare()) {
      // If the last manifest is unknown, any field outside the metadata may be from it, and so
      // counts as applied.
      Predicate<String> isApplied =
          path ->
              written
                  .map(paths -> CustomFields.isWithin(path, paths))
                  .orElse(!path.startsWith("metadata."));
      CustomFields.hashes(key, named.id(), object)
          .forEach((path, hash) -> (isApplied.test(path) ? applied : others).put(path, hash));
    }
    return new CustomObject(
            named
                .stored
                .put(APPLIED, key.canCompare() ? Tree.from(applied) : null)
                .put(OTHERS, others.isEmpty() ? null : Tree.from(others))
                .put(
                    "secret",
                    DerivedSecret.of(object)
                        .map(one -> Tree.of("name", one.name(), "keys", one.keys()))
                        .orElse(null)))
        .withServices(ServiceReference.in(object));
  }

  /** Returns its kind with the group, such as {@code Certificate.cert-manager.io}. */
  public String kind() {
    return stored.text("kind");
  }

  /** Returns its name after the namespace, if it has one. */
  public String label() {
    return (stored.has("namespace") ? stored.text("namespace") + "/" : "") + stored.text("name");
  }

  String id() {
    return kind() + " " + label();
  }

  /** Returns whether the hashes of its fields are stored, so that a manifest can be compared. */
  public boolean canCompare() {
    return stored.get(APPLIED) != null;
  }

  /** Returns the services of the cluster that it names. */
  public List<ServiceReference> services() {
    return stored.trees(SERVICES).stream().map(ServiceReference::of).toList();
  }

  /** Returns the secret that its controller creates. */
  public Optional<DerivedSecret> secret() {
    return Optional.of(stored.tree("secret"))
        .filter(one -> !one.isEmpty())
        .map(one ->
            new DerivedSecret(stored.text("namespace"), one.text("name"), one.texts("keys")));
  }

  CustomObject withServices(List<ServiceReference> services) {
    return new CustomObject(
        stored.put(
            SERVICES,
            services.isEmpty() ? null : services.stream().map(ServiceReference::stored).toList()));
  }

  CustomObject withoutHashes() {
    return new CustomObject(stored.put(APPLIED, null).put(OTHERS, null));
  }

  /** Returns the fields that a manifest changes. The manifest must include its defaults. */
  List<Difference> differences(HiddenValues key, Tree manifest) {
    SortedMap<String, String> desired = CustomFields.hashes(key, id(), manifest);
    Tree present = stored.tree(APPLIED).putAll(stored.tree(OTHERS));
    var paths = new TreeSet<>(desired.keySet());
    paths.addAll(stored.tree(APPLIED).keys());
    var differences = new ArrayList<Difference>();
    for (String path : paths) {
      Object before = present.get(path);
      String after = desired.get(path);
      // An empty object says nothing about the fields inside it, which are compared themselves.
      boolean same =
          after == null
              ? CustomFields.EMPTY.equals(before) && CustomFields.hasInner(path, desired.keySet())
              : after.equals(before)
                  || (after.equals(CustomFields.EMPTY)
                      && CustomFields.hasInner(path, present.keys()));
      if (!same) {
        differences.add(new Difference(path, before != null, after != null));
      }
    }
    return differences;
  }
}
