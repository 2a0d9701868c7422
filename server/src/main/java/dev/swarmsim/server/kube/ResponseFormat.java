package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import dev.swarmsim.kubernetes.schema.TreeEncoder;
import dev.swarmsim.kubernetes.table.KindColumns;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes objects as a request asks for them: whole, as a Table, or only their metadata. Always in
 * JSON.
 */
final class ResponseFormat {
  private static final int MAX_WARNINGS = 30;

  private final ApiKind kind;
  private final ResourceName resource;
  private final Optional<CustomType> custom;
  private final Optional<ApiView> view;
  private final boolean table;
  private final boolean metadataOnly;
  private final String rowObject;

  ResponseFormat(HttpRequest http, ResourcePath path) {
    this.kind = path.kind().orElseThrow();
    this.resource = path.resource();
    this.custom = path.custom();
    this.view = path.view();
    this.table = wantsTable(http);
    this.metadataOnly = http.header("accept").orElse("").contains("as=PartialObjectMetadata");
    this.rowObject = http.parameter("includeObject").orElse("Metadata");
  }

  static boolean wantsTable(HttpRequest http) {
    return http.header("accept").orElse("").contains("as=Table");
  }

  static HttpResponse json(ApiResult result) {
    return withWarnings(
        HttpResponse.json(result.code(), result.body().toString()), result.warnings());
  }

  /**
   * Adds the header that clients print. It is one line of ASCII, with commas between the warnings.
   */
  static HttpResponse withWarnings(HttpResponse response, List<String> warnings) {
    String header =
        warnings.stream()
            .distinct()
            .limit(MAX_WARNINGS)
            .map(
                text ->
                    "299 - "
                        + TreeJson.of(
                            text.substring(0, Math.min(text.length(), 300))
                                .replaceAll("[^ -~]", "?")))
            .collect(Collectors.joining(", "));
    return header.isEmpty() ? response : response.with(Map.of("Warning", header));
  }

  /** Returns the warnings that every response about the kind has. */
  List<String> warnings() {
    return kind == ApiKind.ENDPOINTS
        ? List.of("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")
        : custom.map(CustomType::warnings).orElse(List.of());
  }

  /** Returns an object that has only its kind. */
  Tree empty() {
    return Tree.of("apiVersion", resource.apiVersion(), "kind", resource.kind());
  }

  HttpResponse response(ApiResult result, long nowNanos) {
    Tree body = result.body();
    String text;
    if (body.text("kind").equals("Status") && !body.has("metadata.name")) {
      text = body.toString();
    } else if (!body.has("kind")) {
      text = list(body.tree("metadata"), body.trees("items"), nowNanos);
    } else {
      text = object(body, nowNanos);
    }
    return withWarnings(
        HttpResponse.json(result.code(), text),
        Stream.concat(warnings().stream(), result.warnings().stream()).toList());
  }

  String object(Tree object, long nowNanos) {
    var text = new StringBuilder();
    if (table && object.text("apiVersion").equals("autoscaling/v1")) {
      return KindColumns.ofScale(object, nowNanos).toString();
    } else if (!object.text("kind").equals(resource.kind())) {
      TreeEncoder.write(SchemaTable.type(object.text("kind")), object, true, text);
    } else if (table) {
      return list(
          Tree.of("resourceVersion", object.text("metadata.resourceVersion")),
          List.of(object),
          nowNanos);
    } else {
      write(object, metadataOnly, true, text);
    }
    return text.toString();
  }

  private void write(Tree object, boolean partial, boolean withKind, StringBuilder text) {
    if (partial) {
      text.append(
          "{\"kind\":\"PartialObjectMetadata\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":");
      TreeEncoder.write(SchemaTable.type("ObjectMeta"), object.tree("metadata"), false, text);
      text.append('}');
    } else if (custom.isPresent()) {
      TreeJson.write(custom.get().typed(object), text);
    } else if (view.isPresent()) {
      TreeEncoder.write(view.get().type(), view.get().shown(object), withKind, text);
    } else {
      TreeEncoder.write(kind.type(), object, withKind, text);
    }
  }

  private String list(Tree metadata, List<Tree> items, long nowNanos) {
    var text = new StringBuilder("{");
    TreeJson.write(
        table
            ? "Table"
            : metadataOnly
                ? "PartialObjectMetadataList"
                : custom
                    .map(type -> type.definition().text("status.acceptedNames.listKind"))
                    .orElse(kind.kind() + "List"),
        TreeJson.key("kind", text));
    TreeJson.write(
        table || metadataOnly ? "meta.k8s.io/v1" : resource.apiVersion(),
        TreeJson.key("apiVersion", text));
    TreeJson.write(metadata, TreeJson.key("metadata", text));
    if (table) {
      TreeJson.write(
          custom.map(CustomColumns::columns).orElseGet(() -> KindColumns.columns(kind)),
          TreeJson.key("columnDefinitions", text));
    }
    TreeJson.key(table ? "rows" : "items", text).append('[');
    for (Tree item : items) {
      if (table) {
        TreeJson.write(
            custom.isPresent()
                ? CustomColumns.cells(custom.get(), item, nowNanos)
                : KindColumns.cells(kind, item, nowNanos),
            TreeJson.separate(text).append("{\"cells\":"));
        if (!rowObject.equals("None")) {
          write(item, !rowObject.equals("Object"), true, TreeJson.key("object", text));
        }
        text.append('}');
      } else {
        write(item, metadataOnly, false, TreeJson.separate(text));
      }
    }
    return text.append("]}").toString();
  }
}
