package dev.swarmsim.kubernetes.api;

import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.SelectorParser;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The objects that a list or a watch selects.
 *
 * @param namespace empty for all
 */
public record ObjectFilter(
    ApiKind kind, String namespace, Selector labels, List<FieldTest> fields) {
  private static final String CUSTOM_KIND = "kind.group";
  private static final Pattern TERM = Pattern.compile("([^=!]*)(!=|==?)(.*)", Pattern.DOTALL);

  /** One term of a field selector. */
  public record FieldTest(String path, boolean equal, String value) {
    boolean matches(Tree object) {
      Object found = path.equals(CUSTOM_KIND) ? ApiKind.qualifiedKind(object) : object.at(path);
      boolean same = found == null ? value.equals(zero()) : found.toString().equals(value);
      return same == equal;
    }

    private String zero() {
      return switch (path) {
        case "spec.unschedulable", "spec.hostNetwork" -> "false";
        case "status.replicas", "status.succeeded" -> "0";
        default -> "";
      };
    }
  }

  public static ObjectFilter all(ApiKind kind) {
    return new ObjectFilter(kind, "", Selector.EVERYTHING, List.of());
  }

  /** Selects the objects in which one field has a value. */
  public static ObjectFilter where(ApiKind kind, String path, String value) {
    return new ObjectFilter(
        kind, "", Selector.EVERYTHING, List.of(new FieldTest(path, true, value)));
  }

  /** Reads the selectors of a request. */
  public static ObjectFilter of(ApiRequest request) {
    try {
      var fields = new ArrayList<FieldTest>();
      if (!request.name().isEmpty()) {
        fields.add(new FieldTest("metadata.name", true, request.name()));
      }
      if (request.kind() == ApiKind.CUSTOM) {
        fields.add(new FieldTest(CUSTOM_KIND, true, ApiKind.qualifiedKind(request.options())));
      }
      String selector = request.option("fieldSelector");
      terms(selector).forEach(term -> fields.add(test(request.kind(), term)));
      return new ObjectFilter(
          request.kind(),
          request.namespace(),
          SelectorParser.parse(request.option("labelSelector")),
          fields);
    } catch (IllegalArgumentException malformed) {
      throw ApiError.badRequest(malformed.getMessage());
    }
  }

  /** Throws an {@link ApiError} if a field selector is malformed, whatever fields it names. */
  public static void checkSyntax(String fieldSelector) {
    var _ = terms(fieldSelector);
  }

  private static List<Matcher> terms(String selector) {
    var terms = new ArrayList<Matcher>();
    for (String term : selector.split("(?<!\\\\),", -1)) {
      Matcher parts = TERM.matcher(term);
      if (parts.matches()) {
        terms.add(parts);
      } else if (!term.isEmpty()) {
        throw ApiError.badRequest(
            "invalid selector: '%s'; can't understand '%s'".formatted(selector, term));
      }
    }
    return terms;
  }

  private static FieldTest test(ApiKind kind, Matcher parts) {
    String path = parts.group(1);
    if (!path.matches("metadata\\.name(space)?|" + selectable(kind))) {
      throw new IllegalArgumentException(
          selectable(kind).equals("-") && kind != ApiKind.CUSTOM
              ? "\"%s\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\""
                  .formatted(path)
              : "field label not supported: " + path);
    }
    String stored =
        switch (path) {
          case "source" -> "source.component";
          case "status.successful" -> "status.succeeded";
          default -> path;
        };
    return new FieldTest(
        stored, !parts.group(2).equals("!="), parts.group(3).replaceAll("\\\\(.)", "$1"));
  }

  private static String selectable(ApiKind kind) {
    return switch (kind) {
      case POD ->
          "spec\\.(nodeName|restartPolicy|schedulerName|serviceAccountName|hostNetwork)|status\\.(phase|podIP|nominatedNodeName)";
      case NODE -> "spec\\.unschedulable";
      case EVENT ->
          "involvedObject\\.(kind|namespace|name|uid|apiVersion|resourceVersion|fieldPath)|reason|type|source|reportingComponent";
      case SERVICE -> "spec\\.(clusterIP|type)";
      case SECRET -> "type";
      case NAMESPACE -> "status\\.phase";
      case REPLICA_SET, REPLICATION_CONTROLLER -> "status\\.replicas";
      case JOB -> "status\\.successful";
      case SIGNING_REQUEST -> "spec\\.signerName";
      case RESOURCE_SLICE -> "spec\\.(nodeName|driver)";
      default -> "-";
    };
  }

  public boolean matches(Tree object) {
    for (FieldTest field : fields) {
      if (!field.matches(object)) {
        return false;
      }
    }
    return (namespace.isEmpty() || namespace.equals(object.namespace()))
        && labels.matches(object.labels());
  }

  /** Returns the value that a field must have; empty if it may have several. */
  public Optional<String> required(String path) {
    return fields.stream()
        .filter(field -> field.equal() && field.path().equals(path))
        .map(FieldTest::value)
        .findFirst();
  }
}
