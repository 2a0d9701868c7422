package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.machine.TraceHash;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares a replay with its journal: every recorded trace hash, response and stream. */
final class FullComparison implements Journal, JournalReplayer.Comparison {
  /** Recorded trace hashes by event count; never iterated. */
  private final Map<Long, String> hashes = new HashMap<>();

  /** Digest of each stream at its end, by request number; never iterated. */
  private final Map<Long, ResponseDigest> streams = new HashMap<>();

  private final ResponseDifferences responses = new ResponseDifferences();

  /** Replayed requests by number, to report differences in their streams; never iterated. */
  private final Map<Long, Exchange> exchanges = new HashMap<>();

  private final boolean stopsAtDivergence;
  private long current;
  private long equalEvents;
  private Optional<SessionReplayResult.EventRange> divergence = Optional.empty();

  /**
   * Creates a comparison with the given journal lines.
   *
   * @param stopsAtDivergence whether the replay stops at the first event that differs
   */
  FullComparison(List<SessionLine> lines, boolean stopsAtDivergence) {
    this.stopsAtDivergence = stopsAtDivergence;
    lines.forEach(this::expect);
  }

  private void expect(SessionLine line) {
    SessionFile.mark(line).ifPresent(mark -> hashes.put(mark.events(), mark.hash()));
    switch (line) {
      case SessionLine.Call call -> {}
      case SessionLine.Response response -> {}
      case SessionLine.Ended ended -> streams.put(ended.number(), ended.digest());
      case SessionLine.Disconnected gone ->
          gone.digest().ifPresent(digest -> streams.put(gone.number(), digest));
      case SessionLine.Opened opened -> {}
      case SessionLine.Sent sent -> {}
      case SessionLine.Checkpoint passed -> {}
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
        String expected = hashes.get(number);
        if (expected == null || diverged()) {
          return;
        }
        if (expected.equals(TraceHash.hash(hash))) {
          equalEvents = number;
        } else {
          divergence = Optional.of(new SessionReplayResult.EventRange(equalEvents, number));
        }
      }
    };
  }

  /** Returns whether an event differs. */
  @Override
  public boolean diverged() {
    return divergence.isPresent();
  }

  @Override
  public boolean stopsAtDivergence() {
    return stopsAtDivergence;
  }

  /** Compares the event count with the recorded count at the same virtual time. */
  @Override
  public void reached(TracePosition expected, TracePosition now) {
    if (!diverged() && expected.events() != now.events()) {
      long common = Math.min(expected.events(), now.events());
      divergence =
          Optional.of(
              new SessionReplayResult.EventRange(Math.min(equalEvents, common), common + 1));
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
    responses.submitted(recorded);
  }

  /** Returns the recorded request number, which identifies the stream to compare with. */
  @Override
  public long called(WorldStage stage, String endpoint, HttpRequest request) {
    return current;
  }

  @Override
  public void noted(Exchange recorded, String difference, WorldStage stage) {
    responses.noted(recorded, difference, stage);
  }

  @Override
  public void responded(Exchange recorded, HttpResponse response, WorldStage stage) {
    responses.responded(recorded, response, stage, diverged());
  }

  @Override
  public void ended(long number, WorldStage stage, ResponseDigest streamed) {
    streamed(number, stage, streamed);
  }

  @Override
  public void disconnected(long number, WorldStage stage, Optional<ResponseDigest> streamed) {
    streamed.ifPresent(digest -> streamed(number, stage, digest));
  }

  private void streamed(long number, WorldStage stage, ResponseDigest now) {
    ResponseDigest expected = streams.get(number);
    if (expected != null && !expected.equals(now) && !diverged()) {
      responses.streamed(exchanges.get(number), expected, now, stage);
    }
  }

  /** Returns the number of compared responses. */
  long compared() {
    return responses.compared();
  }

  /** Returns the range of events in which the replay diverged. */
  Optional<SessionReplayResult.EventRange> divergence() {
    return divergence;
  }

  /** Returns the differing responses and, unless the replay stopped early, the missing ones. */
  List<String> differingResponses(WorldStage stage) {
    return diverged() && stopsAtDivergence ? responses.lines() : responses.linesAtTheEnd(stage);
  }
}
