package dev.swarmsim.server.lesson;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.page.DiagramFeed;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonAction;
import dev.swarmsim.simulator.lessons.page.LessonJson;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.Rewind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Starts a lesson in a session, and serves its routes on the control port.
 *
 * <ul>
 *   <li>{@code GET /lesson}: its state as JSON; an empty object without a lesson
 *   <li>{@code POST /lesson/choose?n=0}, {@code /lesson/guess?n=0}, {@code /lesson/do}, {@code
 *       /lesson/next}
 *   <li>{@code POST /lesson/skip}: advances time until the lesson waits for the learner
 *   <li>{@code POST /lesson/undo}, {@code /lesson/retry}, {@code /lesson/back}: see {@link
 *       Rewind.To}. They respond with the branch that has the lesson afterwards
 * </ul>
 */
public final class LessonSessions {
  /** The request that puts a lesson's file into the journal. Clients cannot send it. */
  static final String BEGIN = "/lesson/begin";

  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private LessonSessions() {}

  /**
   * Starts a lesson and runs its setup.
   *
   * @param world a new session of the lesson's scenario, started or not
   */
  public static void begin(SessionWorld world, Lesson lesson) {
    post(world, BEGIN, Map.of(), lesson.source());
    advanceWhile(world.live(), play -> play.stepNumber() == 0).join();
  }

  /**
   * Starts a lesson, and repeats a learner's moves at the times that they have in its recording. So
   * the cluster is the one that the learner has seen there.
   *
   * @param world a new session of the lesson's scenario, not started
   * @param moves as in {@code choose:0,guess:2,do,next}
   * @throws IllegalArgumentException if a move does not fit the lesson
   */
  public static void resume(SessionWorld world, Lesson lesson, String moves) {
    post(world, BEGIN, Map.of(), lesson.source());
    LessonPlay play = world.live().lesson().orElseThrow();
    play.settle();
    for (String move : moves.isEmpty() ? new String[0] : moves.split(",", -1)) {
      if (!move.matches("(choose|guess):[0-9]+|do|next")) {
        throw new IllegalArgumentException(
            "a move is choose:N, guess:N, do or next, not \"" + move + "\"");
      }
      String[] words = move.split(":", 2);
      // A replay runs the due events before each request.
      world.cluster().runFor(0);
      post(world, "/lesson/" + words[0], Map.of("n", List.of(words[words.length - 1])), "");
      play.settle();
    }
  }

  private static void post(
      SessionWorld world, String path, Map<String, List<String>> query, String body) {
    HttpResponse response =
        world
            .endpoint("control")
            .handle(new HttpRequest("POST", path, query, Map.of(), body))
            .join();
    if (response instanceof HttpResponse.Complete whole && whole.status() != 200) {
      throw new IllegalArgumentException(path + ": " + whole.body().strip());
    }
  }

  /** Returns whether a request is for the lesson. */
  public static boolean handles(HttpRequest request) {
    return request.path().equals("/lesson") || request.path().startsWith("/lesson/");
  }

  /** Responds to a client's request for the lesson. */
  public static CompletableFuture<HttpResponse> respond(
      Branches branches, Branches.Branch branch, HttpRequest request) {
    SessionWorld world = branch.world();
    LiveWorld live = world.live();
    return switch (request.method() + " " + request.path()) {
      case "GET /lesson" ->
          live.enter(_ ->
              HttpResponse.json(
                  200,
                  Json.compact(
                      live.lesson().map(play -> LessonJson.of(play).build()).orElse(Map.of()))));
      case "POST /lesson/skip" ->
          advanceWhile(live, play -> play.phase() == LessonPlay.Phase.RUNNING)
              .thenApply(_ -> HttpResponse.text(200, "ok\n"));
      case "POST /lesson/choose", "POST /lesson/guess", "POST /lesson/do", "POST /lesson/next" ->
          world.endpoint("control").handle(request);
      case "POST /lesson/undo" -> rewind(branches, branch, Rewind.To.UNDO);
      case "POST /lesson/retry" -> rewind(branches, branch, Rewind.To.RETRY);
      case "POST /lesson/back" -> rewind(branches, branch, Rewind.To.BACK);
      default -> CompletableFuture.completedFuture(HttpResponse.text(404, "page not found\n"));
    };
  }

  private static CompletableFuture<HttpResponse> rewind(
      Branches branches, Branches.Branch branch, Rewind.To to) {
    LiveWorld live = branch.world().live();
    return live.enter(_ -> live.lesson().flatMap(play -> play.rewind(to)))
        .thenCompose(found ->
            found
                .map(point ->
                    branches
                        .rewind(branch, point.inputs(), point.atNanos())
                        .thenApply(
                            now -> HttpResponse.json(200, Json.compact(DiagramFeed.json(now)))))
                .orElseGet(() ->
                    CompletableFuture.completedFuture(
                        HttpResponse.text(409, "there is nothing to go back to\n"))));
  }

  /** Advances time while a test holds, but for no longer than one action may take. */
  private static CompletableFuture<Void> advanceWhile(LiveWorld live, Predicate<LessonPlay> test) {
    return live.enter(_ -> {
      for (long nanos = 0;
          nanos < LessonAction.MAX_NANOS && live.lesson().filter(test).isPresent();
          nanos += SLICE_NANOS) {
        live.skip(SLICE_NANOS).join();
      }
      return null;
    });
  }
}
