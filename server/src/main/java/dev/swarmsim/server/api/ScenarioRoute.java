package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.saved.SessionScenario;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.generate.ScenarioGenerator;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioParser;
import dev.swarmsim.simulator.text.Durations;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code GET /scenario} returns a branch as a scenario. {@code POST /scenario} plays the scenario
 * in its body as a new branch, in place of the one that was opened before.
 */
final class ScenarioRoute implements HttpHandler {
  static final String PATH = "/scenario";
  private static final String LABEL = "Scenario ";

  private final Branches branches;
  private final ScenarioParser parser = Orchestrators.parser();

  ScenarioRoute(Branches branches) {
    this.branches = branches;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    // Both take too long for the HTTP server's event loop.
    return CompletableFuture.supplyAsync(
            () -> respond(request),
            task -> Thread.ofPlatform().daemon().name("swarmsim-scenario").start(task))
        .exceptionally(SimulationControlApi::errorResponse)
        .thenApply(response -> ControlRoutes.forPage(request, response));
  }

  private synchronized HttpResponse respond(HttpRequest request) {
    try {
      return switch (request.method()) {
        case "GET" -> save(request);
        case "POST" ->
            open(parser.read(request.parameter("file").orElse("scenario"), request.body()));
        default -> HttpResponse.text(404, "page not found\n");
      };
    } catch (ScenarioException invalid) {
      return HttpResponse.text(
          400,
          invalid.getMessage()
              + (request.body().contains("cluster: {from:")
                  ? "\n"
                      + "The page cannot read an import beside the file; use: swarmsim serve FILE"
                      + " --steps\n"
                  : ""));
    }
  }

  private HttpResponse save(HttpRequest request) {
    String secrets = request.parameter("secrets").orElse("false");
    if (!secrets.matches("true|false")) {
      throw new IllegalArgumentException("\"secrets\" must be true or false");
    }
    var scenario = new SessionScenario();
    branches.select(request).replayTo(scenario);
    return HttpResponse.text(200, scenario.save(parser, secrets.equals("true")).text());
  }

  private HttpResponse open(ScenarioSpec file) {
    ScenarioSpec scenario = ScenarioGenerator.concrete(file, file.seed());
    var notes = new ArrayList<String>();
    notes.add("The page plays the steps, and swarmsim run checks the expectations.");
    if (!scenario.workload().isEmpty() || scenario.liveness().isPresent()) {
      notes.add("The page leaves out the keys workload and liveness.");
    }

    // A run boots at 0:00, and a served cluster before it. The steps keep their distance to the
    // boot.
    long leadNanos =
        SimStage.forRun(
                Orchestrators.plugin(scenario.orchestrator()), scenario, RunSettings.DEFAULT)
            .cluster()
            .bootLeadNanos();
    var steps = new ArrayList<>(scenario.steps());
    steps.removeIf(step -> step.action() instanceof Action.Skip);
    if (leadNanos > 0 && steps.stream().allMatch(step -> step.atNanos() >= leadNanos)) {
      steps.replaceAll(step -> step.at(step.atNanos() - leadNanos));
      notes.add(
          "Its clock starts after the boot, at " + Durations.format(leadNanos) + " of the file.");
    }

    ScenarioSpec played = scenario.but().steps(steps).build();

    for (Branches.Branch branch : branches.all()) {
      if (branch.label().startsWith(LABEL)) {
        branches.remove(branch.id());
      }
    }
    Branches.Branch branch =
        branches.open(
            LABEL + played.name(),
            played,
            Optional.of(leadNanos),
            (live, control) -> new SimulationControlApi(live, played.cluster(), parser),
            world -> {});
    return HttpResponse.json(
        200, Json.compact(new JsonObject().put("id", branch.id()).put("notes", notes).build()));
  }
}
