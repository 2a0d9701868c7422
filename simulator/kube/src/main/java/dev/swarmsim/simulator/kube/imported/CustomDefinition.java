package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.custom.SchemaPruning;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.List;
import java.util.TreeMap;

/**
 * A custom resource definition as a cluster file stores it: its names, the defaults of each served
 * version, and a digest.
 *
 * @param stored its line in the file
 */
public record CustomDefinition(Tree stored) {
  /** A fixed hash key: a schema is not private, so its digest is the same in all files. */
  private static final HiddenValues DIGESTS = new HiddenValues("definition");

  /** Reduces a definition that an API server has returned. */
  public static CustomDefinition of(Tree definition) {
    var versions = new TreeMap<String, Tree>();
    for (Tree version : definition.trees("spec.versions")) {
      if (version.flag("served")) {
        versions.put(version.text("name"), defaults(version.tree("schema.openAPIV3Schema")));
      }
    }
    // Leave out clientConfig, into which a CA injector writes.
    Tree spec =
        RuleTable.of(ApiKind.DEFINITION)
            .defaults(definition)
            .tree("spec")
            .without("conversion.webhook.clientConfig")
            .without("preserveUnknownFields");
    return new CustomDefinition(
        Tree.of(
            "name",
            definition.name(),
            "kind",
            CustomType.qualifiedKind(definition),
            "namespaced",
            definition.text("spec.scope").equals("Namespaced"),
            "versions",
            Tree.from(versions),
            "digest",
            DIGESTS.placeholder("", "", withoutZeros(spec).toString()).split(":", 2)[1]));
  }

  /** Returns the parts of a schema that lead to a default. */
  private static Tree defaults(Tree schema) {
    Tree properties =
        schema
            .tree("properties")
            .mapValues((_, field) -> field instanceof Tree inner ? orNull(defaults(inner)) : null);
    return Tree.of(
        "default",
        schema.get("default"),
        "properties",
        orNull(properties),
        "items",
        schema.get("items") instanceof Tree items ? orNull(defaults(items)) : null,
        "additionalProperties",
        schema.get("additionalProperties") instanceof Tree any ? orNull(defaults(any)) : null);
  }

  private static Tree orNull(Tree tree) {
    return tree.isEmpty() ? null : tree;
  }

  /** Drops false and empty keywords, as the API server mostly does. A {@code default} stays. */
  private static Object withoutZeros(Object value) {
    return switch (value) {
      case Tree tree ->
          tree.mapValues((key, inner) ->
              key.equals("default") ? inner : isZero(inner) ? null : withoutZeros(inner));
      case List<?> items -> items.stream().map(CustomDefinition::withoutZeros).toList();
      default -> value;
    };
  }

  private static boolean isZero(Object value) {
    return List.of(false, "", List.of(), Tree.Null.NULL).contains(value);
  }

  /** Returns the name by which kubectl lists its objects, such as {@code widgets.example.com}. */
  public String name() {
    return stored.text("name");
  }

  /** Returns the kind with the group. */
  public String kind() {
    return stored.text("kind");
  }

  public boolean isNamespaced() {
    return stored.flag("namespaced");
  }

  /** Returns the names of the served versions. */
  public List<String> versions() {
    return stored.tree("versions").keys();
  }

  /** Returns whether another definition has the same names, versions and schemas. */
  public boolean hasSpecOf(CustomDefinition other) {
    return stored.text("digest").equals(other.stored.text("digest"));
  }

  /** Returns a manifest with the defaults of its version. */
  Tree withDefaults(Tree manifest) {
    String version = manifest.text("apiVersion").replaceFirst(".*/", "");
    return stored.tree("versions").get(version) instanceof Tree schema
        ? (Tree) SchemaPruning.withDefaults(schema, manifest)
        : manifest;
  }
}
