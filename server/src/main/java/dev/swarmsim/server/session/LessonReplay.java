package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.simulator.lessons.LessonAction;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonPlay.Phase;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Gives each move of a learner its recorded outcome, although the lesson's actions now end earlier
 * or later. With the recorded timings it changes nothing.
 */
final class LessonReplay {
  private static final String SOLVE = "/lesson/do";
  private static final int WRONG_PHASE = 409;
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The phase that accepts each move; never iterated. */
  private static final Map<String, Phase> MOVES =
      Map.ofEntries(
          Map.entry("/lesson/choose", Phase.CHOOSE),
          Map.entry("/lesson/guess", Phase.GUESS),
          Map.entry(SOLVE, Phase.TASK),
          Map.entry("/lesson/next", Phase.RESULT));

  private final SessionWorld world;
  private final JournalReplayer.Comparison comparison;
  private final LongConsumer delay;

  /**
   * Creates a replay.
   *
   * @param delay lets some nanoseconds pass, and postpones all later input by them
   */
  LessonReplay(SessionWorld world, JournalReplayer.Comparison comparison, LongConsumer delay) {
    this.world = world;
    this.comparison = comparison;
    this.delay = delay;
  }

  /** Waits until the lesson is ready for a request, and returns whether to send that request. */
  boolean prepare(Exchange recorded) {
    Phase accepting = MOVES.get(recorded.call().request().path());
    Optional<LessonPlay> lesson = world.live().lesson();
    if (accepting == null || !recorded.isControl() || lesson.isEmpty()) {
      return true;
    }
    LessonPlay play = lesson.get();
    if (!recorded.succeeded()) {
      boolean wasRejected =
          recorded.response().filter(known -> known.digest().status() == WRONG_PHASE).isPresent();
      return !wasRejected || play.phase() != accepting;
    }

    awaitActions(play);
    if (accepting == Phase.RESULT && play.phase() == Phase.TASK) {
      finishTask(play, recorded);
    }
    // A task whose goal is already reached needs no solution.
    return accepting != Phase.TASK || play.phase() != Phase.RESULT;
  }

  /** Ends a task whose goal the learner's own commands had reached in the recording. */
  private void finishTask(LessonPlay play, Exchange next) {
    for (long nanos = 0;
        play.phase() == Phase.TASK && nanos < LessonAction.MAX_NANOS;
        nanos += SLICE_NANOS) {
      delay.accept(SLICE_NANOS);
    }
    if (play.phase() == Phase.TASK) {
      comparison.noted(
          next,
          "your commands no longer reach the goal of step %s, so its solution has run"
              .formatted(play.stepNumber()),
          world.cluster());
      var solve = new HttpRequest("POST", SOLVE, Map.of(), Map.of(), "");
      var _ = world.endpoint(next.call().endpoint()).handle(solve);
    }
    awaitActions(play);
  }

  /** Every action has a time limit, so this ends. */
  private void awaitActions(LessonPlay play) {
    while (play.phase() == Phase.RUNNING) {
      delay.accept(SLICE_NANOS);
    }
  }
}
