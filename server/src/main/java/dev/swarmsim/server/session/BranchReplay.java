package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;

/** Builds a branch: repeats a world's input up to a time, and verifies the trace at each input. */
final class BranchReplay implements JournalReplayer.Comparison {
  private static final long MAX_SECONDS = 45;

  /** Virtual time between two checks of the time limit. */
  private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** What a replay is for, in the words of its errors. */
  enum Purpose {
    BRANCH("branch", "serve --resume DIR --at TIME"),
    SAVE("save", "the recording: swarmsim report DIR -o FILE.yaml");

    private final String verb;
    private final String alternative;

    Purpose(String verb, String alternative) {
      this.verb = verb;
      this.alternative = alternative;
    }
  }

  private final Purpose purpose;
  private final List<SessionLine> lines;
  private final long untilNanos;

  /**
   * Copies the input. Call it on the parent's thread.
   *
   * @param atNanos virtual time since the start of the session
   * @param lastRequest the number of the last request to repeat, if later ones have the same time
   * @throws IllegalArgumentException if the input up to that time is not known
   */
  BranchReplay(SessionWorld parent, long atNanos, long lastRequest, Purpose purpose) {
    this.purpose = purpose;
    long began = parent.cluster().beganNanos();
    long now = parent.cluster().nowNanos() - began;
    // The page's times are rounded up to microseconds.
    if (atNanos < 0 || atNanos >= now + 1_000) {
      throw new IllegalArgumentException(
          "cannot branch at that time: the swarm is at " + VirtualTimes.clock(now));
    }
    untilNanos = began + Math.min(atNanos, now);
    if (untilNanos > parent.input().completeToNanos()) {
      throw new IllegalArgumentException(
          "cannot %s after %s: the requests exceed 4 MiB; use %s"
              .formatted(
                  purpose.verb,
                  VirtualTimes.clock(parent.input().completeToNanos() - began),
                  purpose.alternative));
    }
    lines =
        parent.input().until(untilNanos).stream()
            .takeWhile(
                line -> !(line instanceof SessionLine.Call call && call.number() > lastRequest))
            .toList();
  }

  /** Replays into a world in its initial state, and leaves it paused. */
  void into(SessionWorld world) {
    var sliced = new ArrayList<>(lines);
    long slice = Math.max(SLICE_NANOS, (untilNanos - world.cluster().nowNanos()) / 10_000);
    for (long at = untilNanos; at > world.cluster().nowNanos(); at -= slice) {
      sliced.add(new SessionLine.Checkpoint(new TracePosition(at, 0, "")));
    }
    sliced.sort(Comparator.comparingLong(SessionFile::atNanos));
    long started = System.nanoTime();
    var replayer = new JournalReplayer(world, sliced, this);
    try {
      replayer.replay(() -> System.nanoTime() - started > TimeUnit.SECONDS.toNanos(MAX_SECONDS));
    } catch (CancellationException slow) {
      throw new IllegalArgumentException(
          "cannot %s: the replay takes more than %s s; with the installed program, use %s"
              .formatted(purpose.verb, MAX_SECONDS, purpose.alternative),
          slow);
    }
    replayer.disconnectAll();

    world.pauseBeforeStart();
  }

  @Override
  public void reached(TracePosition expected, TracePosition actual) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException(
          "the branch diverged: expected " + expected + ", got " + actual);
    }
  }

  @Override
  public boolean diverged() {
    return false;
  }

  @Override
  public boolean stopsAtDivergence() {
    return true;
  }

  @Override
  public void submitted(Exchange recorded) {
    // Only trace positions are compared.
  }

  @Override
  public void responded(Exchange recorded, HttpResponse response, WorldStage stage) {
    // Responses are not kept in memory.
  }
}
