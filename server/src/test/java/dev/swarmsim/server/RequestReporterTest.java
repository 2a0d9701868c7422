package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how a report shows the requests of external clients. */
class RequestReporterTest {
  private static final long BEGINS = TimeUnit.DAYS.toNanos(9_000);
  private static final String TEXT =
      "scenario: 1\nname: asked\ncluster: {managers: 2, workers: 1}\n";
  private static final String WEB =
      """
      {"Name": "web", "TaskTemplate": {"ContainerSpec": {"Image": "nginx"}},
       "EndpointSpec": {"Ports": [{"Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080}]}}\
      """;

  private final ScenarioSpec scenario = scenario();
  private final ReportRecorder recorder = new ReportRecorder(scenario, BEGINS);
  private final RequestReporter reporter = new RequestReporter(recorder);
  private final SessionWorld world =
      SessionWorld.open(
          new SessionHeader(42, BEGINS, 1, false, ServedSwarm.BUILD, TEXT),
          scenario,
          recorder.on(RunOptions.DEFAULT),
          EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
          reporter,
          true,
          new ThreadedHost());

  @Test
  void writesAreAlwaysShownAndReadsOnlyWhenRejected() {
    ask("engine m1", "POST", "/v1.41/services/create", WEB);
    ask("engine m1", "GET", "/v1.41/services/web", "");
    ask("engine m1", "GET", "/v1.41/services/wbe", "");
    ask("mesh w1:8080", "GET", "/", "");
    ask("control", "POST", "/step", "{crash: m2}");

    assertEquals(
        List.of(
            "m1 POST /services/create web, 201",
            "m1 GET /services/wbe, 404: service wbe not found"),
        shown());
    assertEquals(
        List.of("POST /services/create web"),
        rows("line").stream()
            .map(row -> (List<?>) row.get(3))
            .filter(line -> line.getFirst().equals("command"))
            .map(List::getLast)
            .toList());
  }

  @Test
  void writeStopsWaitingInThePictureWhenItHasAResponse() {
    ask("engine m1", "POST", "/v1.41/services/create", WEB);

    assertEquals(
        List.of(0L),
        rows("result").stream().map(row -> ((List<?>) row.get(3)).getFirst()).toList());
  }

  @Test
  void unfinishedRequestIsShownAsOpen() {
    ask("control", "POST", "/step", "{crash: m2}");
    ask("engine m1", "POST", "/services/create", WEB);

    assertEquals(List.of(), shown());
    reporter.end();
    assertEquals(List.of("m1 POST /services/create web, open"), shown());
  }

  @Test
  void typedCommandsAreShownWithoutTheirInput() {
    ask("control", "POST", "/docker", "secret create pin - <<< 'four two'");
    ask("control", "POST", "/docker", "service rm ghost");
    ask("control", "POST", "/docker", "events");
    reporter.end();

    assertEquals(
        List.of(
            "[m1, docker secret create pin - <<< ...]",
            "[m1, docker service rm ghost]",
            "[m1, docker events]"),
        rows("command").stream().map(row -> row.get(3).toString()).toList());
    assertEquals(
        List.of(0L, 1L),
        rows("result").stream().map(row -> ((List<?>) row.get(3)).getFirst()).toList());
    assertFalse(recorder.diagram().json().contains("four two"));
  }

  @Test
  void typedCommandsAreShownWithoutTheirVariables() {
    ask("control", "POST", "/docker", "'PIN=four <<< two' TAG=2 service ls -f name=web");

    assertEquals(List.of("m1", "docker service ls -f name=web"), rows("command").getFirst().get(3));
  }

  @Test
  void changedObjectIsShownByName() {
    ask("engine m1", "POST", "/v1.41/services/412kv5ldkbdrablyvj7mfq201/update", WEB);

    assertEquals("POST /services/web/update", ((List<?>) rows("request").getFirst().get(3)).get(1));
  }

  @Test
  void idsAreAsShortAsDockerPrintsThem() {
    ask("engine m1", "DELETE", "/services/412kv5ldkbdrablyvj7mfq201", "");

    assertEquals(
        "DELETE /services/412kv5ldkbdr", ((List<?>) rows("request").getFirst().get(3)).get(1));
  }

  private static ScenarioSpec scenario() {
    try {
      return ServedSwarm.reader().read("asked.yaml", TEXT);
    } catch (ScenarioException error) {
      throw new IllegalStateException(error);
    }
  }

  /** Sends a request, and advances time as far as a healthy swarm needs to respond. */
  private void ask(String address, String method, String path, String body) {
    var _ = world.endpoint(address).handle(new HttpRequest(method, path, Map.of(), Map.of(), body));
    world.cluster().runTo(world.cluster().nowNanos() + TimeUnit.SECONDS.toNanos(3));
  }

  private List<List<?>> rows(String kind) {
    return ((List<?>) ((Map<?, ?>) Json.parse(recorder.diagram().json())).get("rows"))
        .stream()
            .<List<?>>map(row -> (List<?>) row)
            .filter(row -> row.get(1).equals(kind))
            .toList();
  }

  private List<String> shown() {
    return rows("request").stream()
        .map(row -> row.get(2) + " " + text((List<?>) row.get(3)))
        .toList();
  }

  private static String text(List<?> request) {
    if (request.size() == 2) {
      return request.get(1) + ", open";
    }
    return request.get(1)
        + ", "
        + request.get(2)
        + (request.get(3).equals("") ? "" : ": " + request.get(3));
  }
}
