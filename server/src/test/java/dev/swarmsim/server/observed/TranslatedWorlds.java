package dev.swarmsim.server.observed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Two equal worlds: one receives requests, and the other runs their commands. */
final class TranslatedWorlds {
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

  final WorldStage served;
  final WorldStage scripted;
  private final String node;
  private final HttpHandler api;
  private final ClientCommands translator;

  TranslatedWorlds(
      String cluster,
      UnaryOperator<String> endpoint,
      Function<WorldStage, ClientCommands> translators)
      throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader().read("test", "{scenario: 1, name: test, cluster: " + cluster + "}");
    served = WorldStage.open(scenario, RunOptions.DEFAULT, 0);
    scripted = WorldStage.open(scenario, RunOptions.DEFAULT, 0);
    node = served.names().getFirst();
    api =
        EngineServer.handlers(scenario.cluster(), ScenarioRunner.reader())
            .apply(new LiveWorld(served, 0, false, new ThreadedHost()), endpoint.apply(node));
    translator = translators.apply(served);
  }

  /**
   * Sends a request such as {@code POST /path?a=b}, whose body is written in YAML, and runs its
   * command.
   */
  ClientCommand send(String requestLine, String type, String yaml) {
    List<String> parts = List.of(requestLine.split("[ ?&]", -1));
    var query = new HashMap<String, List<String>>();
    for (String parameter : parts.subList(2, parts.size())) {
      String[] pair = parameter.split("=", 2);
      query.put(pair[0], List.of(pair[1]));
    }
    var request =
        new HttpRequest(
            parts.get(0),
            parts.get(1),
            query,
            Map.of("content-type", "application/" + type),
            TreeJson.of(ManifestYaml.read(yaml)));
    var translation = translator.translate(node, request);
    CompletableFuture<HttpResponse> response = api.handle(request);
    assertTrue(served.await(response, TIMEOUT_NANOS));
    ClientCommand command = translation.apply(Optional.of(response.join()));
    if (!command.line().isEmpty()) {
      var files = new ScenarioFiles(new TreeMap<>(command.files()), Optional.empty());
      var printed =
          scripted
              .commands(files)
              .run(scripted.orchestrator().client(), node, command.line(), TIMEOUT_NANOS);
      assertEquals(
          response.join().status() < 400, printed.exitCode() == 0, command + " " + printed);
    }
    served.runTo(served.nowNanos() + PAUSE_NANOS);
    scripted.runTo(scripted.nowNanos() + PAUSE_NANOS);
    return command;
  }

  ClientCommand send(String requestLine, String yaml) {
    return send(requestLine, "json", yaml);
  }

  void assertEqualObjects(Function<WorldStage, ApiObserver> observers) {
    var requested = new ArrayList<>(observers.apply(served).objects());
    var commanded = new ArrayList<>(observers.apply(scripted).objects());
    requested.removeIf(commanded::remove);
    assertEquals(requested, commanded);
  }
}
