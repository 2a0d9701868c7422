package dev.swarmsim.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The published description of the Engine API: one Swagger 2.0 file. */
final class ApiDescription {
  private static final List<String> METHODS = List.of("get", "head", "post", "put", "delete");

  private final String version;
  private final Map<?, ?> definitions;
  private final TreeMap<String, Operation> operations = new TreeMap<>();

  /**
   * One method of one path.
   *
   * @param template as {@code GET /services/{}}
   * @param summary what it is for
   * @param responses by status code
   */
  record Operation(String template, String summary, Map<String, Map<?, ?>> responses) {}

  private ApiDescription(String version, Map<?, ?> tree) {
    this.version = version;
    this.definitions = (Map<?, ?>) tree.get("definitions");
    ((Map<?, ?>) tree.get("paths"))
        .forEach((path, methods) -> read(String.valueOf(path), (Map<?, ?>) methods));
  }

  /** Reads the description of a version, e.g. 1.41. */
  static ApiDescription of(String version) {
    String file = "/engine-api/engine-api-v" + version + ".yaml";
    try (InputStream in = ApiDescription.class.getResourceAsStream(file)) {
      LoadSettings settings = LoadSettings.builder().setCodePointLimit(8 << 20).build();
      return new ApiDescription(version, (Map<?, ?>) new Load(settings).loadFromInputStream(in));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void read(String path, Map<?, ?> methods) {
    for (String method : METHODS) {
      if (methods.get(method) instanceof Map<?, ?> operation) {
        String template =
            method.toUpperCase(java.util.Locale.ROOT) + " " + path.replaceAll("\\{[^}]*\\}", "{}");
        var responses = new TreeMap<String, Map<?, ?>>();
        ((Map<?, ?>) operation.get("responses"))
            .forEach((status, what) -> responses.put(String.valueOf(status), (Map<?, ?>) what));
        operations.put(
            template, new Operation(template, String.valueOf(operation.get("summary")), responses));
      }
    }
  }

  String version() {
    return version;
  }

  /** All operations, by method and path. */
  Map<String, Operation> operations() {
    return operations;
  }

  /** The schema of that name among the definitions, e.g. {@code Service}. */
  Map<?, ?> definition(String name) {
    return (Map<?, ?>) definitions.get(name);
  }

  /** Returns the operation of a request; of several, the one with the fewest path parameters. */
  Optional<Operation> operation(String method, String path) {
    var found = new ArrayList<Operation>();
    for (Operation operation : operations.values()) {
      String pattern =
          Pattern.quote(operation.template()).replace("{}", "\\E[^?]+\\Q").replace("\\Q\\E", "");
      if (Pattern.matches(pattern, method + " " + path)) {
        found.add(operation);
      }
    }
    return found.stream()
        .min(
            Comparator.comparingInt(ApiDescription::places)
                .thenComparingInt(operation -> -operation.template().length()));
  }

  private static int places(Operation operation) {
    return operation.template().split("\\{\\}", -1).length;
  }
}
