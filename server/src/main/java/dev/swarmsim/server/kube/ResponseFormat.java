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
import dev.swarmsim.simulator.kubectl.text.CustomColumns;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes objects as a request asks for them: whole, as a Table, or only their metadata. Always in
 * JSON.
 */
final class ResponseFormat {
  private static final int MAX_WARNINGS = 30;

  /** As in Kubernetes, warnings are shortened only if they are longer than this together. */
  private static final int MAX_WHOLE_CHARS = 4096;

  private static final int SHORTENED_CHARS = 256;

  /** A larger list is streamed, so that it is never in memory as a whole. */
  private static final long MAX_WHOLE_LIST_BYTES = 2 << 20;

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
    int maxChars =
        warnings.stream().distinct().mapToLong(String::length).sum() > MAX_WHOLE_CHARS
            ? SHORTENED_CHARS
            : MAX_WHOLE_CHARS;
    String header =
        warnings.stream()
            .distinct()
            .limit(MAX_WARNINGS)
            .map(text ->
                "299 - "
                    + TreeJson.of(
                        text.substring(0, Math.min(text.length(), maxChars))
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

  /** Returns what, besides the object, decides the result of {@link #object}. */
  List<Object> variant(long nowNanos) {
    return List.of(resource.apiVersion(), metadataOnly, table ? rowObject + nowNanos : "");
  }

  HttpResponse response(ApiResult result, long nowNanos) {
    return withWarnings(
        body(result.code(), result.body(), nowNanos),
        Stream.concat(warnings().stream(), result.warnings().stream()).toList());
  }

  private HttpResponse body(int code, Tree body, long nowNanos) {
    if (body.text("kind").equals("Status") && !body.has("metadata.name")) {
      return HttpResponse.json(code, body.toString());
    } else if (body.has("kind")) {
      return HttpResponse.json(code, object(body, nowNanos));
    }
    List<Tree> items = body.trees("items");
    if (body.sizeBytes() <= MAX_WHOLE_LIST_BYTES) {
      return HttpResponse.json(code, list(body.tree("metadata"), items, nowNanos));
    }
    return new HttpResponse.Streamed(
        code,
        "application/json",
        writer -> {
          writer.write(utf8(head(body.tree("metadata"))));
          writer.writeAll(() ->
              IntStream.range(0, items.size())
                  .mapToObj(
                      i -> utf8(item(items.get(i), nowNanos, new StringBuilder(i == 0 ? "" : ","))))
                  .iterator());
          writer.write(utf8("]}\n"));
          writer.end();
        });
  }

  private static byte[] utf8(CharSequence text) {
    return text.toString().getBytes(StandardCharsets.UTF_8);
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
    StringBuilder text = head(metadata);
    items.forEach(item -> item(item, nowNanos, TreeJson.separate(text)));
    return text.append("]}").toString();
  }

  /** Returns a list up to its first item. */
  private StringBuilder head(Tree metadata) {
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
    TreeJson.write(
        custom.isPresent() && !table && !metadataOnly
            ? metadata.withDefault("continue", "")
            : metadata,
        TreeJson.key("metadata", text));
    if (table) {
      TreeJson.write(
          custom.map(CustomColumns::columns).orElseGet(() -> KindColumns.columns(kind)),
          TreeJson.key("columnDefinitions", text));
    }
    return TreeJson.key(table ? "rows" : "items", text).append('[');
  }

  private StringBuilder item(Tree item, long nowNanos, StringBuilder text) {
    if (!table) {
      write(item, metadataOnly, false, text);
      return text;
    }
    TreeJson.write(
        custom.isPresent()
            ? CustomColumns.cells(custom.get(), item, nowNanos)
            : KindColumns.cells(kind, item, nowNanos),
        text.append("{\"cells\":"));
    if (!rowObject.equals("None")) {
      write(item, !rowObject.equals("Object"), true, TreeJson.key("object", text));
    }
    return text.append('}');
  }
}
