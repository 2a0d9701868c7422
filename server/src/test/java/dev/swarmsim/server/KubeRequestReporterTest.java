package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a report shows the requests to Kubernetes. */
class KubeRequestReporterTest {
  private static final long BEGINS = TimeUnit.DAYS.toNanos(9);
  private static final String TEXT =
      "{scenario: 1, name: asked, cluster: {orchestrator: kubernetes, managers: 3, workers: 1}}";
  private static final String API = "kube-apiserver cp1";
  private static final String CORE = "/api/v1/namespaces/default/";

  private ReportRecorder recorder;
  private SessionWorld world;

  @BeforeEach
  void open() throws ScenarioException {
    ScenarioSpec scenario = ServedSwarm.reader().read("asked.yaml", TEXT);
    recorder = new ReportRecorder(scenario, BEGINS);
    world =
        SessionWorld.open(
            new SessionHeader(
                42,
                BEGINS,
                1,
                false,
                ServedSwarm.BUILD,
                TEXT,
                Optional.of(new SessionHeader.Kubernetes(true))),
            scenario,
            recorder.on(RunOptions.DEFAULT),
            EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
            new RequestReporter(recorder),
            true,
            new ThreadedHost());
  }

  @Test
  void writesAreAlwaysShownAndReadsOnlyWhenRejected() {
    ask(API, "POST", CORE + "configmaps", "{\"metadata\": {\"name\": \"colours\"}}");
    ask(API, "GET", CORE + "configmaps/colours", "");
    ask(API, "GET", CORE + "secrets/pin", "");

    assertEquals(
        List.of(
            List.of("POST " + CORE + "configmaps colours", 201L, ""),
            List.of("GET " + CORE + "secrets/pin", 404L, "secrets \"pin\" not found")),
        rows("request").stream().map(row -> row.subList(1, 4)).toList());
  }

  @Test
  void writeEndsWithItsResponse() {
    ask(API, "DELETE", CORE + "pods/ghost", "");

    assertEquals(1, rows("command").size());
    assertEquals(List.of(List.of(1L, "pods \"ghost\" not found")), rows("result"));
  }

  @Test
  void commandIsShownOnTheApiServerThatRanIt() {
    ask("control", "POST", "/step", "{kill: cp1, process: api-server}");
    ask("control", "POST", "/kubectl", "get pods");

    assertEquals(List.of(List.of("cp2", "kubectl get pods")), rows("command"));
  }

  @Test
  void valueOfASecretIsInNoCommandOutputOrError() {
    ask("control", "POST", "/kubectl", "create secret generic pin --from-literal=a=4242424242");
    ask(
        "control",
        "POST",
        "/kubectl",
        "patch secret pin -p '{\"stringData\": {\"a\": \"4242424242\"}}'");
    assertTrue(ask("control", "POST", "/kubectl", "get secret pin -o yaml").contains("NDI0MjQy"));
    String patch = "{\"metadata\": {\"labels\": {\"a\": \"4242424242!\"}}}";
    assertTrue(
        ask(API, "POST", CORE + "secrets", patch.replace("\"labels", "\"name\": \"b\", \"labels"))
            .contains("4242424242"));
    assertTrue(
        ask("control", "POST", "/kubectl", "patch secret pin -p '" + patch + "'")
            .contains("4242424242"));

    String report = recorder.diagram().json();
    assertTrue(report.contains("kubectl patch secret pin -p ***"), report);
    assertFalse(report.contains("4242424242") || report.contains("NDI0MjQy"), report);
  }

  /** Sends a request, advances time until it has ended, and returns the body of the response. */
  private String ask(String endpoint, String method, String path, String body) {
    CompletableFuture<HttpResponse> response =
        world.endpoint(endpoint).handle(new HttpRequest(method, path, Map.of(), Map.of(), body));
    world.cluster().runFor(TimeUnit.SECONDS.toNanos(1));
    assertTrue(response.isDone(), path);
    return ((HttpResponse.Complete) response.join()).body();
  }

  private List<List<?>> rows(String kind) {
    return ((List<?>) ((Map<?, ?>) Json.parse(recorder.diagram().json())).get("rows"))
        .stream()
            .<List<?>>map(row -> (List<?>) row)
            .filter(row -> row.get(1).equals(kind))
            .<List<?>>map(row -> (List<?>) row.get(3))
            .toList();
  }
}
