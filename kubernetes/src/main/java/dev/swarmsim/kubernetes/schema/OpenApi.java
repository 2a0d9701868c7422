package dev.swarmsim.kubernetes.schema;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The OpenAPI 3 document of one group version. Clients read from it that the server validates
 * fields, how lists are merged, and the text of {@code kubectl explain}, which is in {@code
 * descriptions.txt}.
 */
public final class OpenApi {
  private static final String KIND = "x-kubernetes-group-version-kind";
  private static final Map<String, String> DESCRIPTIONS = descriptions();

  private final SortedMap<String, Object> schemas = new TreeMap<>();
  private final SortedMap<String, Object> paths = new TreeMap<>();

  private OpenApi() {}

  /**
   * Returns the document for the resources of one group version.
   *
   * @param custom the schemas of those that are custom
   */
  public static Tree of(
      List<ResourceName> resources, Map<ResourceName, Tree> custom, String serverVersion) {
    var document = new OpenApi();
    resources.forEach(resource -> document.add(resource, custom.get(resource)));
    return Tree.of(
        "openapi",
        "3.0.0",
        "info",
        Tree.of("title", "Kubernetes", "version", serverVersion),
        "paths",
        Tree.from(document.paths),
        "components",
        Tree.of("schemas", Tree.from(document.schemas)));
  }

  /**
   * Returns the OpenAPI 2 document of some built-in resources. It has their types, and no paths.
   */
  public static Tree version2(List<ResourceName> resources, String serverVersion) {
    var document = new OpenApi();
    resources.forEach(resource -> document.add(resource, null));
    return Tree.of(
        "swagger",
        "2.0",
        "info",
        Tree.of("title", "Kubernetes", "version", serverVersion),
        "paths",
        Tree.EMPTY,
        "definitions",
        inVersion2(Tree.from(document.schemas)));
  }

  /** Version 2 has its references beside the other keywords, and not in {@code allOf}. */
  private static Tree inVersion2(Tree schema) {
    Tree plain =
        schema
            .without("allOf")
            .mapValues((_, value) -> value instanceof Tree inner ? inVersion2(inner) : value);
    return schema.has("allOf")
        ? plain.put(
            "$ref",
            schema
                .trees("allOf")
                .getFirst()
                .text("$ref")
                .replace("components/schemas", "definitions"))
        : plain;
  }

  private static Map<String, String> descriptions() {
    var texts = new LinkedHashMap<String, String>();
    SchemaTable.lines("descriptions.txt").stream()
        .map(line -> line.split(" ", 2))
        .forEach(parts -> texts.put(parts[0], parts[1]));
    return texts;
  }

  private void add(ResourceName resource, Tree custom) {
    Tree kind =
        Tree.of("group", resource.group(), "version", resource.version(), "kind", resource.kind());
    SchemaType type =
        custom == null ? SchemaTable.type(resource.apiVersion(), resource.kind()) : null;
    String name = type == null ? resource.qualified(resource.kind()) : type.fullName();
    Tree text = Tree.of("type", "string");
    Tree schema =
        custom != null
            ? custom
            : type == null
                ? Tree.of("type", "object", "description", "swarmsim has no schema of this kind.")
                : schema(type).with("properties.apiVersion", text).with("properties.kind", text);
    schemas.put(name, schema.put(KIND, List.of(kind)));
    Tree body = Tree.of("schema", Tree.of("type", "object"));
    Tree operation = Tree.of(KIND, kind, "responses", Tree.of("200", Tree.of("description", "OK")));
    Tree patch =
        operation
            .put("x-kubernetes-action", "patch")
            .put(
                "parameters",
                Stream.of("dryRun", "fieldManager", "fieldValidation")
                    .map(one -> Tree.of("name", one, "in", "query", "schema", text))
                    .toList())
            .with(
                "requestBody.content",
                Tree.of(
                    "application/apply-patch+yaml",
                    body,
                    "application/json-patch+json",
                    body,
                    "application/merge-patch+json",
                    body,
                    "application/strategic-merge-patch+json",
                    custom == null ? body : null));
    String path =
        resource.root()
            + (resource.namespaced() ? "/namespaces/{namespace}/" : "/")
            + resource.plural();
    paths.put(
        path + "/{name}",
        Tree.of("get", operation.put("x-kubernetes-action", "get"), "patch", patch));
  }

  private Tree schema(SchemaType type) {
    var properties = new TreeMap<String, Object>();
    type.fields()
        .forEach(field ->
            properties.put(
                field.name(),
                property(field)
                    .put("description", DESCRIPTIONS.get(type.name() + "." + field.name()))));
    List<String> required =
        type.fields().stream()
            .filter(field -> field.flags().has("required"))
            .map(SchemaField::name)
            .toList();
    return Tree.of(
        "type",
        "object",
        "description",
        DESCRIPTIONS.get(type.name()),
        "properties",
        Tree.from(properties),
        "required",
        required.isEmpty() ? null : required);
  }

  private Tree property(SchemaField field) {
    Tree element = element(field).put("enum", field.options().isEmpty() ? null : field.options());
    Tree property =
        switch (field.arity()) {
          case ONE -> element;
          case LIST -> Tree.of("type", "array", "items", element);
          case MAP -> Tree.of("type", "object", "additionalProperties", element);
        };
    String strategy =
        (field.mergeKey().isPresent() ? ",merge" : "")
            + (field.flags().has("retain") ? ",retainKeys" : "");
    return property
        .put("x-kubernetes-patch-strategy", strategy.isEmpty() ? null : strategy.substring(1))
        .put(
            "x-kubernetes-patch-merge-key",
            field.mergeKey().filter(key -> !key.isEmpty()).orElse(null));
  }

  private Tree element(SchemaField field) {
    SchemaType type = field.type();
    if (type != null) {
      if (!schemas.containsKey(type.fullName())) {
        schemas.put(type.fullName(), schema(type));
      }
      return Tree.of("allOf", List.of(Tree.of("$ref", "#/components/schemas/" + type.fullName())));
    }
    return switch (field.element()) {
      case "int32", "int64" -> Tree.of("type", "integer", "format", field.element());
      case "bool" -> Tree.of("type", "boolean");
      case "bytes" -> Tree.of("type", "string", "format", "byte");
      case "Time", "MicroTime" -> Tree.of("type", "string", "format", "date-time");
      case "IntOrString" -> Tree.of("type", "string", "format", "int-or-string");
      case "RawExtension", "FieldsV1" -> Tree.of("type", "object");
      default -> Tree.of("type", "string");
    };
  }
}
