package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpAnswer;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.world.Trace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares a replay with its journal: every recorded trace hash, response and stream. */
final class Expected implements Journal, JournalReplayer.Comparison {
  /** Recorded trace hashes by event count; never iterated. */
  private final Map<Long, String> hashes = new HashMap<>();

  /** Digest of each stream at its end, by request number; never iterated. */
  private final Map<Long, Print> streams = new HashMap<>();

  private final AnswerDifferences answers = new AnswerDifferences();

  /** Replayed requests by number, to report differences in their streams; never iterated. */
  private final Map<Long, Exchange> exchanges = new HashMap<>();

  private final boolean ends;
  private long current;
  private long equalEvents;
  private Optional<Replayed.Stretch> stretch = Optional.empty();

  /**
   * Creates a comparison with the given journal lines.
   *
   * @param ends whether the replay stops at the first event that differs
   */
  Expected(List<SessionLine> lines, boolean ends) {
    this.ends = ends;
    lines.forEach(this::expect);
  }

  private void expect(SessionLine line) {
    SessionFile.mark(line).ifPresent(mark -> hashes.put(mark.events(), mark.hash()));
    switch (line) {
      case SessionLine.Call call -> {}
      case SessionLine.Answered answered -> {}
      case SessionLine.Ended ended -> streams.put(ended.number(), ended.print());
      case SessionLine.Gone gone ->
          gone.print().ifPresent(print -> streams.put(gone.number(), print));
      case SessionLine.Opened opened -> {}
      case SessionLine.Sent sent -> {}
      case SessionLine.Passed passed -> {}
      case SessionLine.Closed closed -> {}
      case SessionLine.Failed failed -> {}
      case SessionLine.Full full -> {}
    }
  }

  /** Returns an observer that compares the trace hashes. */
  Observer events() {
    return new Observer() {
      @Override
      public void recorded(
          long number, long timeNanos, String node, String what, long detail, long hash) {
        String wanted = hashes.get(number);
        if (wanted == null || diverged()) {
          return;
        }
        if (wanted.equals(Trace.hash(hash))) {
          equalEvents = number;
        } else {
          stretch = Optional.of(new Replayed.Stretch(equalEvents, number));
        }
      }
    };
  }

  /** Returns whether an event differs. */
  @Override
  public boolean diverged() {
    return stretch.isPresent();
  }

  @Override
  public boolean endsThere() {
    return ends;
  }

  /** Compares the event count with the recorded count at the same virtual time. */
  @Override
  public void reached(Mark wanted, Mark now) {
    if (!diverged() && wanted.events() != now.events()) {
      long common = Math.min(wanted.events(), now.events());
      stretch = Optional.of(new Replayed.Stretch(Math.min(equalEvents, common), common + 1));
    }
  }

  @Override
  public String about() {
    return "replaying";
  }

  @Override
  public void submitted(Exchange recorded) {
    exchanges.put(recorded.call().number(), recorded);
    current = recorded.call().number();
    answers.submitted(recorded);
  }

  /** Returns the recorded request number, which identifies the stream to compare with. */
  @Override
  public long called(WorldStage stage, String door, HttpRequest request) {
    return current;
  }

  @Override
  public void answered(Exchange recorded, HttpAnswer answer, WorldStage stage) {
    answers.answered(recorded, answer, stage, diverged());
  }

  @Override
  public void ended(long number, WorldStage stage, Print streamed) {
    streamed(number, stage, streamed);
  }

  @Override
  public void gone(long number, WorldStage stage, Optional<Print> streamed) {
    streamed.ifPresent(print -> streamed(number, stage, print));
  }

  private void streamed(long number, WorldStage stage, Print now) {
    Print expected = streams.get(number);
    if (expected != null && !expected.equals(now) && !diverged()) {
      answers.streamed(exchanges.get(number), expected, now, stage);
    }
  }

  /** Returns the number of compared responses. */
  long compared() {
    return answers.compared();
  }

  /** Returns the range of events in which the replay diverged. */
  Optional<Replayed.Stretch> stretch() {
    return stretch;
  }

  /** Returns the differing responses and, unless the replay stopped early, the missing ones. */
  List<String> otherAnswers(WorldStage stage) {
    return diverged() && ends ? answers.lines() : answers.linesAtTheEnd(stage);
  }
}
