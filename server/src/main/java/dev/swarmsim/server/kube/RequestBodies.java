package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ProtobufDecoder;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.scenario.yaml.input.YamlParsers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads the body and the parameters of a request. */
final class RequestBodies {
  private static final int MAX_BYTES = 3 << 20;
  private static final int MAX_YAML_DEPTH = 100;
  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
  private static final List<String> OPTIONS =
      List.of(
          "labelSelector",
          "fieldSelector",
          "limit",
          "continue",
          "resourceVersion",
          "resourceVersionMatch",
          "sendInitialEvents",
          "dryRun",
          "fieldValidation",
          "fieldManager",
          "timeoutSeconds");
  private static final List<String> PATCH_TYPES =
      List.of(
          "application/json-patch+json",
          "application/merge-patch+json",
          "application/strategic-merge-patch+json",
          "application/apply-patch+yaml");

  private RequestBodies() {}

  static ApiRequest read(HttpRequest http, ResourcePath path, ApiKind kind) {
    ApiRequest.Verb verb = path.verb(http.method());
    Tree options = Tree.of("force", Boolean.toString(http.flag("force")));
    for (String option : OPTIONS) {
      options =
          options.put(
              option, http.parameter(option).filter(value -> !value.isEmpty()).orElse(null));
    }
    if (!options.text("dryRun", "All").equals("All")) {
      throw ApiError.badRequest(
          "dryRun: Unsupported value: \"%s\": supported values: \"All\""
              .formatted(options.text("dryRun")));
    }
    if (verb == ApiRequest.Verb.PATCH) {
      int type = PATCH_TYPES.indexOf(contentType(http));
      if (type < 0) {
        throw unsupported(String.join(", ", PATCH_TYPES));
      }
      options = options.put("patchType", List.of("json", "merge", "strategic", "apply").get(type));
      if (options.text("patchType").equals("apply") && !options.has("fieldManager")) {
        throw new ApiError(
            422,
            "Invalid",
            "PatchOptions.meta.k8s.io \"\" is invalid: fieldManager: Required value: is required"
                + " for apply patch");
      }
    }
    options = path.custom().isPresent() ? path.custom().get().typed(options) : options;
    if (path.view().isPresent()) {
      options =
          options
              .put("apiVersion", path.resource().apiVersion())
              .put(
                  "fieldSelector", path.view().get().storedSelector(options.text("fieldSelector")));
    }
    options =
        options.put(
            ApiRequest.ACKNOWLEDGED, http.header(KubeCredentials.ACKNOWLEDGED).orElse(null));
    String agent = http.header("user-agent").orElse("").split("/", 2)[0];
    Object body =
        verb == ApiRequest.Verb.GET || verb == ApiRequest.Verb.LIST ? Tree.EMPTY : body(http, verb);
    return new ApiRequest(
        verb,
        kind,
        path.namespace(),
        path.name(),
        path.subresource(),
        body,
        options.withDefault("fieldManager", agent.isEmpty() ? "unknown" : agent));
  }

  private static String contentType(HttpRequest http) {
    return http.header("content-type").orElse("").split(";", 2)[0].strip();
  }

  private static Object body(HttpRequest http, ApiRequest.Verb verb) {
    if (verb != ApiRequest.Verb.DELETE && verb != ApiRequest.Verb.DELETE_COLLECTION) {
      return parse(http);
    }
    Tree inQuery =
        Tree.of(
            "propagationPolicy",
            http.parameter("propagationPolicy").orElse(null),
            "gracePeriodSeconds",
            number(http, "gracePeriodSeconds").orElse(null));
    return http.body().isBlank()
        ? inQuery
        : parse(http) instanceof Tree given ? inQuery.putAll(given) : List.of();
  }

  /** Returns a parameter that is a number of 0 or more. */
  static Optional<Long> number(HttpRequest http, String name) {
    return http.parameter(name)
        .map(text -> {
          if (!text.matches("[0-9]{1,15}")) {
            throw ApiError.badRequest(
                "%s: Invalid value: \"%s\": must be a number of 0 or more".formatted(name, text));
          }
          return Long.parseLong(text);
        });
  }

  /** Returns the body as the values of a tree. */
  static Object parse(HttpRequest http) {
    String text = http.body();
    String type = contentType(http);
    if (text.length() > MAX_BYTES) {
      throw new ApiError(
          413, "RequestEntityTooLarge", "Request entity too large: limit is " + MAX_BYTES);
    } else if (!type.matches("|application/(json|yaml)")
        && !type.equals(PROTOBUF)
        && !(http.method().equals("PATCH") && PATCH_TYPES.contains(type))) {
      throw unsupported("application/json, application/yaml, " + PROTOBUF);
    }
    try {
      if (type.equals(PROTOBUF)) {
        return ProtobufDecoder.decode(text.getBytes(StandardCharsets.ISO_8859_1), Json::parseWhole);
      }
      return Tree.fromJson(
          type.endsWith("yaml") && !text.stripLeading().startsWith("{\"")
              ? yaml(text)
              : Json.parseWhole(text));
    } catch (IllegalArgumentException | JsonException | YamlEngineException malformed) {
      throw ApiError.badRequest(
          "cannot parse the body of the request: "
              + String.valueOf(malformed.getMessage())
                  .lines()
                  .limit(4)
                  .collect(Collectors.joining(" ")));
    }
  }

  /** Aliases of collections are rejected, since a few of them can describe a huge tree. */
  private static Object yaml(String text) {
    LoadSettings settings = LoadSettings.builder().setMaxAliasesForCollections(0).build();
    int depth = 0;
    long longest = 0;
    long aliased = 0;
    for (Event event : YamlParsers.events(settings, text)) {
      depth +=
          event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
      if (event instanceof ScalarEvent scalar && scalar.getAnchor().isPresent()) {
        longest = Math.max(longest, scalar.getValue().length());
      }
      aliased += event instanceof AliasEvent ? longest : 0;
      if (aliased > MAX_BYTES) {
        throw new IllegalArgumentException("document contains excessive aliasing");
      }
      if (depth > MAX_YAML_DEPTH) {
        throw new IllegalArgumentException("exceeded max depth");
      }
    }
    return Json.parseWhole(Json.compact(new Load(settings).loadFromString(text)));
  }

  private static ApiError unsupported(String accepted) {
    return new ApiError(
        415,
        "UnsupportedMediaType",
        "the body of the request was in an unknown format - accepted media types include: "
            + accepted);
  }
}
