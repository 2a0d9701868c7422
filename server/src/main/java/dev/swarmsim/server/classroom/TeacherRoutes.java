package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Routes of the teacher's port. All are below a random path, which keeps out other users of this
 * machine and other sites in the teacher's browser.
 */
final class TeacherRoutes implements HttpHandler {
  private static final HttpResponse DONE = HttpResponse.text(200, "done\n");

  private final String root = "/" + AccessCodes.token() + "/";
  private final Classroom classroom;
  private final List<String> joinUrls;

  TeacherRoutes(Classroom classroom, List<String> joinUrls) {
    this.classroom = classroom;
    this.joinUrls = joinUrls;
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
      return classroom
          .seat(Classroom.TEACHER_SEAT)
          .copy("copy", "Copy of the teacher's swarm")
          .thenAccept(classroom::startStudents)
          .thenApply(done -> DONE);
    }
    if (request.method().equals("POST")) {
      change(path, request);
      return CompletableFuture.completedFuture(DONE);
    }
    return path.equals("/class")
        ? overview()
        : CompletableFuture.completedFuture(ClassroomPages.at(path, "teacher.html"));
  }

  private void change(String path, HttpRequest request) {
    switch (path) {
      case "/pause" -> classroom.pause(true);
      case "/resume" -> classroom.pause(false);
      case "/code" -> classroom.changeJoinCode();
      case "/start" -> classroom.startAll(request.parameter("id").orElse(""));
      case "/free" ->
          classroom.free(
              request
                  .parameter("seat")
                  .filter(text -> text.matches("[0-9]{1,4}"))
                  .map(Integer::parseInt)
                  .orElseThrow(
                      () -> new ClassroomException(400, "\"seat\" must be the number of a seat.")));
      default -> throw new ClassroomException(404, "page not found");
    }
  }

  private CompletableFuture<HttpResponse> overview() {
    JsonObject json = classroom.json().put("addresses", joinUrls);
    List<CompletableFuture<Map<String, Object>>> seats =
        classroom.seats().stream()
            .filter(seat -> seat.number() != Classroom.TEACHER_SEAT)
            .map(Seat::overview)
            .toList();
    return CompletableFuture.allOf(seats.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            done ->
                HttpResponse.json(
                    200,
                    Json.compact(
                        json.put("seats", seats.stream().map(CompletableFuture::join).toList())
                            .build())));
  }
}
