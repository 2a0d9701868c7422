package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Passes one seat's lesson requests on, and reports its guesses and results to the {@link Guesses}.
 *
 * <p>The guess at a held question does not enter the swarm, so no route can show what follows from
 * it. {@code GET /lesson} returns it as {@code held}, and passes it on once it is revealed.
 */
final class LessonGate {
  private static final String GUESS = "/lesson/guess";

  private final int seat;
  private final Guesses guesses;

  /** World, step and phase that the student saw last. */
  private volatile String seen = "";

  LessonGate(int seat, Guesses guesses) {
    this.seat = seat;
    this.guesses = guesses;
  }

  CompletableFuture<HttpResponse> handle(
      SessionWorld world, HttpRequest request, HttpHandler routes) {
    // On the world's thread, so that the lesson cannot move between the test and the request.
    return world
        .live()
        .enterAsync(_ ->
            world
                .live()
                .lesson()
                .map(play -> handle(world, play, request, routes))
                .orElseGet(() -> routes.handle(request)));
  }

  private CompletableFuture<HttpResponse> handle(
      SessionWorld world, LessonPlay play, HttpRequest request, HttpHandler routes) {
    observe(world, play);
    if (play.phase() != LessonPlay.Phase.GUESS) {
      return routes.handle(request);
    }
    Question question = guesses.question(play);
    if (seat == Classroom.TEACHER_SEAT) {
      return routes.handle(request);
    }
    return switch (request.method() + " " + request.path()) {
      case "POST " + GUESS ->
          guesses.guess(seat, question, option(request, question))
              ? CompletableFuture.completedFuture(HttpResponse.text(200, "held\n"))
              : routes.handle(request);
      case "GET /lesson" -> state(question, request, routes);
      default -> routes.handle(request);
    };
  }

  private void observe(SessionWorld world, LessonPlay play) {
    String now = world.id() + " " + play.stepNumber() + " " + play.phase();
    if (!now.equals(seen)) {
      seen = now;
      var _ = StoredSwarm.markTime(world);
    }
    // A swarm that differs from the lesson's assumptions says nothing about the question.
    play.result()
        .filter(result -> result.problems().isEmpty() && result.right().isPresent())
        .ifPresent(
            result -> guesses.decided(seat, guesses.question(play), result.right().getAsInt()));
  }

  private CompletableFuture<HttpResponse> state(
      Question question, HttpRequest request, HttpHandler routes) {
    Optional<Integer> waiting = guesses.waiting(seat, question);
    if (waiting.isEmpty()) {
      return routes.handle(request);
    }
    if (guesses.guess(seat, question, waiting.get())) {
      return routes.handle(request).thenApply(response -> withHeld(response, waiting.get()));
    }
    var query = new TreeMap<>(request.query());
    query.put("n", List.of(waiting.get().toString()));
    return routes
        .handle(new HttpRequest("POST", GUESS, query, Map.of(), ""))
        .thenCompose(_ -> routes.handle(request));
  }

  private static HttpResponse withHeld(HttpResponse response, int option) {
    if (response instanceof HttpResponse.Complete whole
        && whole.status() == 200
        && Json.parse(whole.body()) instanceof Map<?, ?> fields) {
      var state = new LinkedHashMap<Object, Object>(fields);
      state.put("held", option);
      return HttpResponse.json(200, Json.compact(state));
    }
    return response;
  }

  private static int option(HttpRequest request, Question question) {
    return request
        .parameter("n")
        .filter(text -> text.matches("[0-9]{1,4}"))
        .map(Integer::parseInt)
        .filter(index -> index < question.options().size())
        .orElseThrow(
            () -> new ClassroomException(400, "\"n\" must be the index of an option, from 0"));
  }
}
