package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Routes of the teacher's port. All are below a random path, which keeps out other users of this
 * machine and other sites in the teacher's browser.
 */
final class TeacherRoutes implements HttpHandler {
  private static final HttpResponse DONE = HttpResponse.text(200, "done\n");

  private final String root;
  private final Classroom classroom;
  private final Guesses guesses;
  private final List<String> joinUrls;
  private final Executor background;

  /**
   * @param key the secret part of the teacher's link
   * @param background runs the simulation that answers a revealed question
   */
  TeacherRoutes(
      String key,
      Classroom classroom,
      Guesses guesses,
      List<String> joinUrls,
      Executor background) {
    this.root = "/" + key + "/";
    this.classroom = classroom;
    this.guesses = guesses;
    this.joinUrls = joinUrls;
    this.background = background;
  }

  /** Returns the path of the teacher's page. */
  String root() {
    return root;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    String whole = request.path();
    if (whole.length() < root.length()
        || !AccessCodes.same(root, whole.substring(0, root.length()))) {
      throw new ClassroomException(
          403, "This port serves a class. Open the teacher's link that swarmsim serve printed.");
    }
    String path = whole.substring(root.length() - 1);
    Optional<SeatPath> seat = SeatPath.parse(path);
    if (seat.isPresent()) {
      return classroom.seat(seat.get().number()).handle(seat.get().inner(request));
    }
    if (request.method().equals("POST") && path.equals("/copy")) {
      return classroom.copyTeachersSwarm().thenApply(_ -> DONE);
    }
    if (request.method().equals("POST")) {
      change(path, request);
      return CompletableFuture.completedFuture(DONE);
    }
    return path.equals("/class") ? overview() : CompletableFuture.completedFuture(read(path));
  }

  private HttpResponse read(String path) {
    return switch (path) {
      case "/qr" ->
          HttpResponse.json(
              200,
              Json.compact(
                  joinUrls.stream()
                      .map(url -> QrCode.rows(url + "#" + classroom.joinCode()))
                      .toList()));
      case "/results.csv" ->
          new HttpResponse.Complete(
              200,
              "text/csv; charset=utf-8",
              Map.of("Content-Disposition", "attachment; filename=\"results.csv\""),
              ResultsCsv.of(classroom.names(), guesses.results()));
      default -> ClassroomPages.at(path, "teacher.html");
    };
  }

  private void change(String path, HttpRequest request) {
    switch (path) {
      case "/pause" -> classroom.pause(true);
      case "/resume" -> classroom.pause(false);
      case "/code" -> classroom.changeJoinCode();
      case "/start" -> classroom.startAll(request.parameter("id").orElse(""));
      case "/free" -> classroom.free(number(request, "seat"));
      case "/hold" -> guesses.hold(true);
      case "/release" -> guesses.hold(false);
      case "/reveal" -> reveal(number(request, "step"));
      default -> throw new ClassroomException(404, "page not found");
    }
  }

  private void reveal(int step) {
    StartingPoint start = classroom.start();
    for (Question question : guesses.reveal(step)) {
      start
          .lesson()
          .ifPresent(lesson ->
              background.execute(() ->
                  AnswerKey.of(question, lesson, start.header())
                      .ifPresent(option -> guesses.simulated(question, option))));
    }
  }

  private static int number(HttpRequest request, String name) {
    return request
        .parameter(name)
        .filter(text -> text.matches("[0-9]{1,4}"))
        .map(Integer::parseInt)
        .orElseThrow(() ->
            new ClassroomException(
                400, "\"%s\" must be the number of a %s.".formatted(name, name)));
  }

  private CompletableFuture<HttpResponse> overview() {
    JsonObject json = classroom.json().put("addresses", joinUrls);
    List<CompletableFuture<Map<String, Object>>> seats =
        classroom.seats().stream()
            .filter(seat -> seat.number() != Classroom.TEACHER_SEAT)
            .map(Seat::overview)
            .toList();
    return CompletableFuture.allOf(seats.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ ->
            HttpResponse.json(
                200,
                Json.compact(
                    json.put("seats", seats.stream().map(CompletableFuture::join).toList())
                        .build())));
  }
}
