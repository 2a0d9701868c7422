package dev.swarmsim.server.control;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.saved.PlayedScenario;
import dev.swarmsim.server.saved.SessionScenario;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * {@code GET /scenario} returns a branch as a scenario. {@code POST /scenario} plays the scenario
 * in its body as a new branch, in place of the one that was opened before. With {@code
 * paused=true}, its clock stands still.
 */
final class ScenarioRoute implements HttpHandler {
  static final String PATH = "/scenario";
  private static final String LABEL = "Scenario ";

  private final Branches branches;
  private final ScenarioReader reader = ScenarioRunner.reader();

  /** Whether the session's clusters have the time to boot before their clocks start. */
  private final boolean startsAfterBoot;

  ScenarioRoute(SessionWorld world) {
    this.branches = world.branches();
    this.startsAfterBoot = world.header().beginsNanos() > 0;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(this::route)
        .exceptionally(SimulationControlApi::errorResponse)
        .thenApply(response -> ControlRoutes.forPage(request, response));
  }

  private CompletableFuture<HttpResponse> route(HttpRequest request) {
    return switch (request.method()) {
      case "GET" ->
          branches
              .select(request)
              .replay()
              .thenApplyAsync(
                  replay -> save(replay, isTrue(request, "secrets")), branches::runInBackground);
      case "POST" -> CompletableFuture.supplyAsync(() -> open(request), branches::runInBackground);
      default -> CompletableFuture.completedFuture(HttpResponse.text(404, "page not found\n"));
    };
  }

  private static boolean isTrue(HttpRequest request, String name) {
    String value = request.parameter(name).orElse("false");
    if (!value.matches("true|false")) {
      throw new IllegalArgumentException("\"" + name + "\" must be true or false");
    }
    return value.equals("true");
  }

  private synchronized HttpResponse save(Consumer<Journal> replay, boolean withSecrets) {
    var scenario = new SessionScenario();
    replay.accept(scenario);
    return HttpResponse.text(200, scenario.save(reader, withSecrets).text());
  }

  private synchronized HttpResponse open(HttpRequest request) {
    try {
      ScenarioSpec file = reader.read(request.parameter("file").orElse("scenario"), request.body());
      return play(PlayedScenario.of(file, startsAfterBoot), isTrue(request, "paused"));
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

  private HttpResponse play(PlayedScenario file, boolean paused) {
    ScenarioSpec played = file.scenario();
    for (Branches.Branch branch : branches.all()) {
      if (branch.label().startsWith(LABEL)) {
        branches.remove(branch.id());
      }
    }
    Branches.Branch branch =
        branches.open(
            LABEL + played.name(),
            played,
            Optional.of(file.beginsNanos()),
            (live, _) -> new SimulationControlApi(live, played.cluster(), reader),
            world -> {
              if (paused) {
                world.pauseBeforeStart();
              }
            });
    long firstNanos = played.steps().stream().mapToLong(Step::atNanos).min().orElse(0);
    JsonObject opened =
        new JsonObject()
            .put("id", branch.id())
            .put("notes", file.notes())
            .put("firstStep", firstNanos / 1_000);
    played
        .exercise()
        .map(task -> task.answer().map(Exercise.Answer::untilNanos).orElse(task.startNanos()))
        .ifPresent(nanos -> opened.put("exerciseAt", Math.ceilDiv(nanos, 1_000)));
    return HttpResponse.json(200, Json.compact(opened.build()));
  }
}
