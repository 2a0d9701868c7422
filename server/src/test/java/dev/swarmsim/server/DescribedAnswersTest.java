package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.api.EngineApi;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Everything that is served, held against the published description of the API and against what a
 * real Engine was recorded to answer.
 */
class DescribedAnswersTest {
  private static final List<ApiDescription> DESCRIPTIONS =
      List.of(ApiDescription.of("1.41"), ApiDescription.of("1.50"));

  private static List<ApiTour.Answer> answers;

  @BeforeAll
  static void ask() {
    answers = ApiTour.answers();
  }

  @Test
  void everyAnswerHasTheKeysThatARealEnginesAnswersHad() {
    RecordedShapes recorded = RecordedShapes.read();
    ApiDescription paths = DESCRIPTIONS.getLast();
    var problems = new TreeSet<String>();
    for (ApiTour.Answer answer : answers) {
      Optional<ApiDescription.Operation> operation =
          paths.operation(answer.method(), answer.path());
      if (operation.isPresent() && isJson(answer)) {
        String call = operation.get().template() + " " + answer.status();
        for (Object tree : contents(answer)) {
          recorded.problems(call, tree).forEach(problem -> problems.add(call + " " + problem));
        }
      }
    }
    Deviations known = Deviations.read("recorded-deviations.txt");

    assertEquals("", String.join("\n", known.without(problems)), "not as recorded, not explained");
    assertEquals(List.of(), known.unused(), "explained, but as recorded");
  }

  @Test
  void everyAnswerIsAsDescribed() {
    var problems = new TreeSet<String>();
    for (ApiDescription description : DESCRIPTIONS) {
      for (ApiTour.Answer answer : answers) {
        problems(description, answer)
            .forEach(problem -> problems.add(description.version() + " " + problem));
      }
    }
    Deviations known = Deviations.read("deviations.txt");

    assertEquals("", String.join("\n", known.without(problems)), "not as described, not explained");
    assertEquals(List.of(), known.unused(), "explained, but as described");
  }

  @Test
  void everyOperationWasAskedAndSucceededAndEachThatCanRefuseRefused() {
    var statuses = new TreeMap<String, TreeSet<Integer>>();
    List<String> refusals = EngineApi.unsimulatedOperations();
    EngineApi.operations().forEach(served -> statuses.put(served, new TreeSet<>()));
    refusals.forEach(refused -> statuses.put(refused, new TreeSet<>()));
    for (ApiTour.Answer answer : answers) {
      DESCRIPTIONS
          .getLast()
          .operation(answer.method(), answer.path())
          .map(operation -> statuses.get(operation.template()))
          .ifPresent(seen -> seen.add(answer.status()));
    }
    // There are no plugins to be found.
    statuses.remove("GET /plugins/{}/json");
    // The tour's client cannot upgrade a connection; OwnContainersApiTest does.
    statuses.remove("GET /containers/{}/attach/ws");

    refusals.forEach(refused -> assertEquals(Set.of(501), statuses.remove(refused), refused));
    statuses.forEach(
        (operation, seen) -> {
          assertTrue(seen.stream().anyMatch(status -> status < 300), operation + " " + seen);
          boolean canRefuse = operation.contains("{}") || operation.startsWith("POST");
          boolean refused = seen.stream().anyMatch(status -> status >= 400);
          assertTrue(refused || !canRefuse || operation.endsWith("/prune"), operation + " " + seen);
        });
  }

  private static List<String> problems(ApiDescription description, ApiTour.Answer answer) {
    Optional<ApiDescription.Operation> operation =
        description.operation(answer.method(), answer.path());
    if (operation.isEmpty()) {
      return List.of(answer.method() + " " + answer.path() + " is not described");
    }
    String where = operation.get().template() + " " + answer.status();
    Map<?, ?> response = operation.get().responses().get(String.valueOf(answer.status()));
    if (response == null) {
      return List.of(where + " is not described");
    }
    if (!(response.get("schema") instanceof Map<?, ?> schema) || answer.method().equals("HEAD")) {
      return answer.body().isEmpty() ? List.of() : List.of(where + " has a body");
    }
    if (!answer.type().equals("application/json")) {
      boolean text = Flat.of(description, schema).type().equals("string");
      return text ? List.of() : List.of(where + " is " + answer.type());
    }
    return contents(answer).stream()
        .flatMap(tree -> SchemaCheck.problems(description, schema, tree).stream())
        .map(problem -> where + " " + problem)
        .toList();
  }

  private static boolean isJson(ApiTour.Answer answer) {
    return answer.type().equals("application/json") && !answer.method().equals("HEAD");
  }

  /** One tree, or of events one in each line. */
  private static List<Object> contents(ApiTour.Answer answer) {
    try {
      return List.of("/events", "/images/create").contains(answer.path())
          ? answer.body().lines().map(Json::parse).toList()
          : java.util.Collections.singletonList(Json.parse(answer.body()));
    } catch (JsonException malformed) {
      throw new AssertionError(answer.toString(), malformed);
    }
  }
}
