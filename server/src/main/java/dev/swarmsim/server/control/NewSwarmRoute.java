package dev.swarmsim.server.control;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.page.DiagramFeed;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code POST /swarms?managers=4&workers=2&orchestrator=swarm} starts a cluster of that size as a
 * branch, in place of the one started before. It has the default settings, and the seed of the
 * served swarm.
 */
final class NewSwarmRoute implements HttpHandler {
  static final String PATH = "/swarms";
  private static final int MAX_MANAGERS = 9;
  private static final int MAX_WORKERS = 50;

  private final SessionWorld served;
  private final ScenarioReader reader = ScenarioRunner.reader();

  NewSwarmRoute(SessionWorld served) {
    this.served = served;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    // Forming a swarm takes too long for the HTTP server's event loop.
    return CompletableFuture.supplyAsync(() -> respond(request), served.branches()::runInBackground)
        .exceptionally(SimulationControlApi::errorResponse)
        .thenApply(response -> ControlRoutes.forPage(request, response));
  }

  private synchronized HttpResponse respond(HttpRequest request) {
    if (!request.method().equals("POST")) {
      return HttpResponse.text(404, "page not found\n");
    }
    ScenarioSpec scenario =
        scenario(
            orchestrator(request),
            count(request, "managers", 1, MAX_MANAGERS),
            count(request, "workers", 0, MAX_WORKERS),
            request.parameter("spare").isPresent() ? count(request, "spare", 0, MAX_MANAGERS) : 0,
            request.parameter("static-pods").orElse("false"));
    Branches branches = served.branches();
    branches.all().stream()
        .filter(branch ->
            Orchestrators.profiles().stream()
                .map(NewSwarmRoute::label)
                .anyMatch(branch.label()::equals))
        .forEach(branch -> branches.remove(branch.id()));
    Branches.Branch branch =
        branches.open(
            label(scenario.orchestrator()),
            scenario,
            Optional.empty(),
            (live, _) -> new SimulationControlApi(live, scenario.cluster(), reader),
            _ -> {});
    return HttpResponse.json(200, Json.compact(DiagramFeed.json(branch)));
  }

  private static String label(OrchestratorProfile orchestrator) {
    return "New " + orchestrator.words().cluster();
  }

  private ScenarioSpec scenario(
      OrchestratorProfile orchestrator, int managers, int workers, int spare, String staticPods) {
    if (!staticPods.matches("true|false")) {
      throw new IllegalArgumentException(
          "\"static-pods\" must be true or false, not \"%s\"".formatted(staticPods));
    } else if (staticPods.equals("true")) {
      orchestrator.require(Capability.ETCD_TOOLS, "\"static-pods\"");
    }
    try {
      return reader.read(
          label(orchestrator),
          "{scenario: 1, name: new-swarm, seed: %s, cluster: {orchestrator: %s, managers: %s, workers: %s, spare: %s, static-pods: %s}}"
              .formatted(
                  served.header().seed(), orchestrator, managers, workers, spare, staticPods));
    } catch (ScenarioException invalid) {
      throw new IllegalStateException("cannot read the scenario of a new swarm", invalid);
    }
  }

  private static int count(HttpRequest request, String name, int min, int max) {
    String text = request.parameter(name).orElse("");
    int count = text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : -1;
    if (count < min || count > max) {
      throw new IllegalArgumentException(
          "\"%s\" must be a number from %s to %s, not \"%s\"".formatted(name, min, max, text));
    }
    return count;
  }

  private static OrchestratorProfile orchestrator(HttpRequest request) {
    String name =
        request.parameter("orchestrator").orElse(Orchestrators.profiles().getFirst().name());
    return Orchestrators.named(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "\"orchestrator\" must be %s, not \"%s\""
                    .formatted(Orchestrators.choices(), name)));
  }
}
