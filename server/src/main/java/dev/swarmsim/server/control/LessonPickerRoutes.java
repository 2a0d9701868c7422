package dev.swarmsim.server.control;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.lesson.LessonSessions;
import dev.swarmsim.server.page.DiagramFeed;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.lessons.page.CoursePage;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code GET /lessons} lists the numbered lessons, and {@code GET /lessons?by=chapter} the whole
 * course. {@code POST /lessons?name=NAME} starts one as a branch with its own swarm, in place of
 * the one started before. With {@code moves}, it continues a recording; see {@link
 * LessonSessions#resume}. These routes are apart from {@link ControlRoutes}, because a class
 * decides whether its students may use them.
 */
public final class LessonPickerRoutes implements HttpHandler {
  public static final String PATH = "/lessons";

  private final Branches branches;
  private final boolean takesFiles;
  private final ScenarioReader reader = ScenarioRunner.reader();

  /** The shipped lessons, read once for all sessions of a class. */
  private static final class Shipped {

    static final List<Lesson> LESSONS = LessonLibrary.scripts(ScenarioRunner.reader());

    private Shipped() {}
  }

  public LessonPickerRoutes(Branches branches) {
    this(branches, false);
  }

  /**
   * Creates the routes.
   *
   * @param takesFiles whether a request may have a lesson's file as its body, in place of a name
   */
  public LessonPickerRoutes(Branches branches, boolean takesFiles) {
    this.branches = branches;
    this.takesFiles = takesFiles;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    // Forming a swarm takes too long for the HTTP server's event loop.
    return CompletableFuture.supplyAsync(() -> respond(request), branches::runInBackground)
        .exceptionally(SimulationControlApi::errorResponse)
        .thenApply(response -> ControlRoutes.forPage(request, response));
  }

  private HttpResponse respond(HttpRequest request) {
    return switch (request.method()) {
      case "GET" -> HttpResponse.json(200, Json.compact(listing(request.parameter("by"))));
      case "POST" ->
          lesson(request)
              .map(lesson -> start(lesson, request.parameter("moves")))
              .orElseGet(() -> HttpResponse.text(404, "no such lesson; GET /lessons lists them\n"));
      default -> HttpResponse.text(404, "page not found\n");
    };
  }

  private Optional<Lesson> lesson(HttpRequest request) {
    try {
      return takesFiles && !request.body().isEmpty()
          ? Optional.of(LessonReader.read("the lesson", request.body(), reader))
          : LessonLibrary.script(request.parameter("name").orElse(""), reader);
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  private static List<Map<String, Object>> listing(Optional<String> by) {
    if (by.filter(order -> !order.equals("chapter")).isPresent()) {
      throw new IllegalArgumentException("\"by\" must be chapter, not \"" + by.get() + "\"");
    }
    return by.isPresent()
        ? CoursePage.chapters(Shipped.LESSONS)
        : Shipped.LESSONS.stream()
            .filter(lesson -> LessonLibrary.names().contains(lesson.name()))
            .map(CoursePage::entry)
            .toList();
  }

  private synchronized HttpResponse start(Lesson lesson, Optional<String> moves) {

    branches.all().stream()
        .filter(branch -> Course.names().contains(branch.label()))
        .forEach(previous -> branches.remove(previous.id()));
    Branches.Branch branch =
        branches.open(
            lesson.name(),
            lesson.scenario(),
            Optional.empty(),
            (live, _) -> new SimulationControlApi(live, lesson.scenario().cluster(), reader),
            world ->
                moves.ifPresentOrElse(
                    made -> LessonSessions.resume(world, lesson, made),
                    () -> LessonSessions.begin(world, lesson)));
    return HttpResponse.json(200, Json.compact(DiagramFeed.json(branch)));
  }
}
