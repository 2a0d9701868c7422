package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.api.EngineApi;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks all served operations against the published API description, and against the recorded
 * responses of a real Engine.
 */
class DescribedResponsesTest {
  private static final List<ApiDescription> DESCRIPTIONS =
      List.of(ApiDescription.of("1.41"), ApiDescription.of("1.50"));

  private static List<ApiTour.Exchange> exchanges;

  @BeforeAll
  static void ask() {
    exchanges = ApiTour.exchanges();
  }

  @Test
  void everyResponseHasTheKeysOfARealEngine() {
    RecordedShapes recorded = RecordedShapes.read();
    ApiDescription paths = DESCRIPTIONS.getLast();
    var problems = new TreeSet<String>();
    for (ApiTour.Exchange reply : exchanges) {
      Optional<ApiDescription.Operation> operation = paths.operation(reply.method(), reply.path());
      if (operation.isPresent() && isJson(reply)) {
        String call = operation.get().template() + " " + reply.status();
        for (Object tree : contents(reply)) {
          recorded.problems(call, tree).forEach(problem -> problems.add(call + " " + problem));
        }
      }
    }
    Deviations known = Deviations.read("recorded-deviations.txt");

    assertEquals("", String.join("\n", known.without(problems)), "not as recorded, not explained");
    assertEquals(List.of(), known.unused(), "explained, but as recorded");
  }

  @Test
  void everyResponseMatchesTheApiDescription() {
    var problems = new TreeSet<String>();
    for (ApiDescription description : DESCRIPTIONS) {
      for (ApiTour.Exchange reply : exchanges) {
        problems(description, reply)
            .forEach(problem -> problems.add(description.version() + " " + problem));
      }
    }
    Deviations known = Deviations.read("deviations.txt");

    assertEquals("", String.join("\n", known.without(problems)), "not as described, not explained");
    assertEquals(List.of(), known.unused(), "explained, but as described");
  }

  @Test
  void everyOperationIsCoveredWithSuccessAndError() {
    var statuses = new TreeMap<String, TreeSet<Integer>>();
    List<String> rejections = EngineApi.unsimulatedOperations();
    EngineApi.operations().forEach(served -> statuses.put(served, new TreeSet<>()));
    rejections.forEach(rejected -> statuses.put(rejected, new TreeSet<>()));
    for (ApiTour.Exchange reply : exchanges) {
      DESCRIPTIONS
          .getLast()
          .operation(reply.method(), reply.path())
          .map(operation -> statuses.get(operation.template()))
          .ifPresent(seen -> seen.add(reply.status()));
    }
    // There are no plugins to be found.
    statuses.remove("GET /plugins/{}/json");
    // The tour's client cannot upgrade a connection; StandaloneContainersApiTest does.
    statuses.remove("GET /containers/{}/attach/ws");

    rejections.forEach(rejected -> assertEquals(Set.of(501), statuses.remove(rejected), rejected));
    statuses.forEach((operation, seen) -> {
      assertTrue(seen.stream().anyMatch(status -> status < 300), operation + " " + seen);
      boolean canFail = operation.contains("{}") || operation.startsWith("POST");
      boolean rejected = seen.stream().anyMatch(status -> status >= 400);
      assertTrue(rejected || !canFail || operation.endsWith("/prune"), operation + " " + seen);
    });
  }

  private static List<String> problems(ApiDescription description, ApiTour.Exchange reply) {
    Optional<ApiDescription.Operation> operation =
        description.operation(reply.method(), reply.path());
    if (operation.isEmpty()) {
      return List.of(reply.method() + " " + reply.path() + " is not described");
    }
    String where = operation.get().template() + " " + reply.status();
    Map<?, ?> response = operation.get().responses().get(String.valueOf(reply.status()));
    if (response == null) {
      return List.of(where + " is not described");
    }
    if (!(response.get("schema") instanceof Map<?, ?> schema) || reply.method().equals("HEAD")) {
      return reply.body().isEmpty() ? List.of() : List.of(where + " has a body");
    }
    if (!reply.type().equals("application/json")) {
      boolean text = FlatSchema.of(description, schema).type().equals("string");
      return text ? List.of() : List.of(where + " is " + reply.type());
    }
    return contents(reply).stream()
        .flatMap(tree -> SchemaCheck.problems(description, schema, tree).stream())
        .map(problem -> where + " " + problem)
        .toList();
  }

  private static boolean isJson(ApiTour.Exchange reply) {
    return reply.type().equals("application/json") && !reply.method().equals("HEAD");
  }

  /** One tree, or of events one in each line. */
  private static List<Object> contents(ApiTour.Exchange reply) {
    try {
      return List.of("/events", "/images/create").contains(reply.path())
          ? reply.body().lines().map(Json::parse).toList()
          : java.util.Collections.singletonList(Json.parse(reply.body()));
    } catch (JsonException malformed) {
      throw new AssertionError(reply.toString(), malformed);
    }
  }
}
