package dev.swarmsim.browser.worker;

import dev.swarmsim.server.control.ClientFaultStep;
import dev.swarmsim.server.control.LessonPickerRoutes;
import dev.swarmsim.server.control.SessionRoutes;
import dev.swarmsim.server.control.SimulationControlApi;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.runner.exercise.ExerciseMatch;
import dev.swarmsim.simulator.runner.exercise.ExercisePlay;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The server's {@link SessionRoutes}, within the limits of a browser, and these:
 *
 * <ul>
 *   <li>{@code GET /link?at=90s&secrets=false}: see {@link SharedRun}
 *   <li>{@code GET /link?by=NAME&hints=2} in an exercise: the same, with the answer up to now. With
 *       {@code unsolved=true}, it has no answer
 *   <li>{@code GET /input}: the scenario and the requests with which a page can repeat the branch
 *   <li>{@code POST /exercise} with a scenario: the {@link ExerciseMatch} of the open exercise with
 *       it
 *   <li>{@code POST /problems} and {@code POST /verdict} with a scenario: see {@link
 *       ScenarioReview}
 * </ul>
 */
final class WorkerRoutes implements HttpHandler {
  private final SessionRoutes shared;
  private final Branches branches;
  private final LessonPickerRoutes lessons;
  private final ScenarioReader reader;
  private final ScenarioReview review;

  /** The texts of the open scenarios. A branch has the header of its parent. */
  private final IdentityHashMap<SessionHeader, String> sources = new IdentityHashMap<>();

  WorkerRoutes(SessionWorld main, ScenarioReader reader) {
    this.shared = new SessionRoutes(main, "swarmsim");
    this.branches = main.branches();
    this.lessons = new LessonPickerRoutes(branches, true);
    this.reader = reader;
    this.review = new ScenarioReview(reader);
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    if (ClientFaultStep.in(request).isPresent()) {
      throw new IllegalArgumentException(
          "this fault hits real clients, which need the installed program: swarmsim serve");
    }
    return switch (request.method() + " " + request.path()) {
      case "POST /scenario" -> open(request);
      case "POST /lessons" -> lessons.handle(request);
      case "GET /link" -> link(request).thenApply(run -> json(run.json()));
      case "GET /input" -> {
        SessionWorld world = branches.select(request);
        yield world.live().enter(_ -> json(input(world)));
      }
      case "POST /exercise" -> {
        ScenarioSpec open = branches.select(request).scenario();
        ScenarioSpec own = review.requireRunnable("the site's exercise", request.body());
        boolean comparable = open.exercise().isPresent() && own.exercise().isPresent();
        ExerciseMatch match = comparable ? ExerciseMatch.of(open, own) : ExerciseMatch.OTHER_START;
        yield CompletableFuture.completedFuture(json(Map.of("match", Prose.word(match))));
      }
      case "POST /problems" ->
          CompletableFuture.completedFuture(json(review.problems(request.body())));
      case "POST /verdict" ->
          CompletableFuture.completedFuture(json(review.verdict(request.body())));
      default -> shared.handle(request);
    };
  }

  private CompletableFuture<HttpResponse> open(HttpRequest request) {
    review.requireRunnable(request.parameter("file").orElse("scenario"), request.body());
    return shared
        .handle(request)
        .thenApply(response -> {
          if (response.status() == 200) {
            keepSource(request.body());
          }
          return response;
        });
  }

  private void keepSource(String text) {
    List<SessionHeader> open =
        branches.all().stream().map(branch -> branch.world().header()).toList();
    sources.keySet().removeIf(header -> !open.contains(header));
    sources.put(open.getLast(), text);
  }

  private CompletableFuture<SharedRun> link(HttpRequest request) {
    SessionWorld world = branches.select(request);
    if (world.live().exercise().isPresent()) {
      String by = request.parameter("by").orElse("").strip();
      int hints = Integer.parseInt(request.parameter("hints").orElse("0"));
      ExercisePlay play = world.live().exercise().get();
      Exercise given = play.exercise();
      return world
          .live()
          .enter(stage ->
              SharedRun.ofExercise(
                  stage,
                  request.flag("unsolved")
                      ? given.unsolved()
                      : given.answeredBy(play.answer(by, hints))));
    }
    long atNanos = SimulationControlApi.duration(request.parameter("at").orElse(""));
    if (!world.hasInput() && sources.containsKey(world.header())) {
      return CompletableFuture.completedFuture(
          SharedRun.ofFile(sources.get(world.header()), atNanos, review));
    }
    return world
        .replay()
        .thenApplyAsync(
            replay -> SharedRun.ofSession(replay, atNanos, request.flag("secrets"), reader),
            branches::runInBackground);
  }

  private Map<String, Object> input(SessionWorld world) {
    var requests = new ArrayList<Object>();
    for (SessionLine.Call call : world.requests()) {
      requests.add(
          new JsonObject()
              .put("at", SessionFile.atNanos(call) / 1_000)
              .put("nanos", Long.toString(SessionFile.atNanos(call)))
              .put("path", call.request().path().substring(1))
              .put("on", call.request().parameter("on").orElse(""))
              .put("body", call.request().body())
              .build());
    }
    return new JsonObject()
        .put("scenario", sources.getOrDefault(world.header(), world.header().scenario()))
        .put("at", Math.ceilDiv(world.cluster().nowNanos(), 1_000))
        .put("requests", requests)
        .build();
  }

  private static HttpResponse json(Object value) {
    return HttpResponse.json(200, Json.compact(value));
  }
}
