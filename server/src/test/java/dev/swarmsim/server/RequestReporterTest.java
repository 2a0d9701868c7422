package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.report.RunTimeline;
import dev.swarmsim.simulator.report.TimelineRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.StoryLine;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What a film shows of those who ask a swarm from outside. */
class RequestReporterTest {
  private static final long BEGINS = TimeUnit.DAYS.toNanos(9_000);
  private static final String TEXT =
      "scenario: 1\nname: asked\ncluster: {managers: 2, workers: 1}\n";
  private static final String WEB =
      """
      {"Name": "web", "TaskTemplate": {"ContainerSpec": {"Image": "nginx"}},
       "EndpointSpec": {"Ports": [{"Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080}]}}\
      """;

  private final Scenario scenario = scenario();
  private final TimelineRecorder camera = new TimelineRecorder(scenario, BEGINS);
  private final RequestReporter reel = new RequestReporter(camera);
  private final SessionWorld world =
      SessionWorld.open(
          new SessionHeader(42, BEGINS, 1, false, Served.BUILD, TEXT),
          scenario,
          camera.on(RunOptions.DEFAULT),
          EngineServer.handlers(scenario.cluster(), Served.reader()),
          reel);

  @Test
  void whatChangesSomethingIsShownAndWhatOnlyReadsIfItIsRefused() {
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
        camera.timeline().logLines().stream()
            .filter(line -> line.kind() == StoryLine.Kind.COMMAND)
            .map(StoryLine::text)
            .toList());
  }

  @Test
  void whatWasNotAnsweredByTheEndIsShownAsOpen() {
    ask("control", "POST", "/step", "{crash: m2}");
    ask("engine m1", "POST", "/services/create", WEB);

    assertEquals(List.of(), shown());
    reel.end();
    assertEquals(List.of("m1 POST /services/create web, open"), shown());
  }

  @Test
  void typedCommandsAreShownWithoutTheirInput() {
    ask("control", "POST", "/docker", "secret create pin - <<< 'four two'");
    ask("control", "POST", "/docker", "service rm ghost");
    ask("control", "POST", "/docker", "events");
    reel.end();

    assertEquals(
        List.of("m1 secret create pin - <<< ... 0", "m1 service rm ghost 1"),
        camera.timeline().commands().stream()
            .map(end -> end.node() + " " + end.line() + " " + end.exitCode())
            .toList());
    assertEquals(List.of("m1 docker events, open"), shown());
  }

  @Test
  void typedCommandsAreShownWithoutTheirVariables() {
    ask("control", "POST", "/docker", "'PIN=four <<< two' TAG=2 service ls -f name=web");

    assertEquals("service ls -f name=web", camera.timeline().commands().getFirst().line());
  }

  @Test
  void whatIsChangedIsCalledByItsName() {
    ask("engine m1", "POST", "/v1.41/services/412kv5ldkbdrablyvj7mfq201/update", WEB);

    assertEquals("POST /services/web/update", camera.timeline().requests().getFirst().line());
  }

  @Test
  void idsAreAsShortAsDockerPrintsThem() {
    ask("engine m1", "DELETE", "/services/412kv5ldkbdrablyvj7mfq201", "");

    assertEquals("DELETE /services/412kv5ldkbdr", camera.timeline().requests().getFirst().line());
  }

  private static Scenario scenario() {
    try {
      return Served.reader().read("asked.yaml", TEXT);
    } catch (ScenarioException mistake) {
      throw new IllegalStateException(mistake);
    }
  }

  /** Asks, and lets as much time pass as a sound swarm needs for an answer. */
  private void ask(String door, String method, String path, String body) {
    CompletableFuture<?> unused =
        world.endpoint(door).handle(new HttpRequest(method, path, Map.of(), Map.of(), body));
    world.stage().runTo(world.stage().nowNanos() + TimeUnit.SECONDS.toNanos(3));
  }

  private List<String> shown() {
    return camera.timeline().requests().stream().map(RequestReporterTest::text).toList();
  }

  private static String text(RunTimeline.Request request) {
    String fate = request.responseNanos().isPresent() ? "" + request.status() : "open";
    String why = request.error().isEmpty() ? "" : ": " + request.error();
    return "%s %s, %s%s".formatted(request.node(), request.line(), fate, why);
  }
}
