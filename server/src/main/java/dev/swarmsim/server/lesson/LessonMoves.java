package dev.swarmsim.server.lesson;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.lessons.experiment.ExperimentCache;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Executes the recorded requests of a lesson. None of them advances time, so a branch can start
 * between any two events.
 */
public final class LessonMoves implements HttpHandler {
  /** Shared by all worlds, so that a class runs each experiment once. */
  public static final ExperimentCache EXPERIMENTS = new ExperimentCache();

  private final LiveWorld world;
  private final ScenarioReader reader;

  public LessonMoves(LiveWorld world, ScenarioReader reader) {
    this.world = world;
    this.reader = reader;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    return world.enter(stage ->
        request.path().equals(LessonSessions.BEGIN)
            ? begin(stage, request.body())
            : world
                .lesson()
                .map(play -> move(play, request))
                .orElseGet(() -> HttpResponse.text(409, "this swarm has no lesson\n")));
  }

  private HttpResponse begin(WorldStage stage, String source) {
    try {
      Lesson lesson = LessonReader.read("the lesson", source, reader);
      world.attach(
          new LessonPlay(
              lesson, stage, lesson.scenario().seed(), EXPERIMENTS, world::latestRequest));
      return HttpResponse.text(200, "ok\n");
    } catch (ScenarioException invalid) {
      return HttpResponse.text(400, invalid.getMessage());
    }
  }

  private static HttpResponse move(LessonPlay play, HttpRequest request) {
    try {
      switch (request.path()) {
        case "/lesson/choose" -> play.choose(index(request));
        case "/lesson/guess" -> play.guess(OptionalInt.of(index(request)));
        case "/lesson/do" -> play.solve();
        case "/lesson/next" -> play.next();
        default -> {
          return HttpResponse.text(404, "page not found\n");
        }
      }
      return HttpResponse.text(200, "ok\n");
    } catch (IndexOutOfBoundsException | NumberFormatException invalid) {
      return HttpResponse.text(400, "\"n\" must be the index of a choice or option, from 0\n");
    } catch (IllegalStateException wrongPhase) {
      return HttpResponse.text(409, wrongPhase.getMessage() + "\n");
    }
  }

  private static int index(HttpRequest request) {
    return Integer.parseInt(request.parameter("n").orElse(""));
  }
}
