package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Journal that keeps a world's input in memory, for {@link Branches}, and passes everything to
 * another journal. It works without a recording, and stops keeping input at 4 MiB.
 */
final class InputLog implements Journal {
  private static final long MAX_BYTES = 4L << 20;
  private static final int LINE_OVERHEAD_BYTES = 300;

  /** Requests that only move the clock. A replay does that itself. */
  private static final Set<String> TIME_CONTROLS = Set.of("/skip", "/pause", "/resume", "/speed");

  private final Journal next;
  private final List<SessionLine> lines = new ArrayList<>();

  /** The next journal's numbers of unfinished requests; never iterated. */
  private final Map<Long, Long> numbers = new HashMap<>();

  private long calls;
  private long bytes;
  private long completeToNanos = Long.MAX_VALUE;
  private long clientNanos = Long.MIN_VALUE;
  private int openStreams;

  InputLog(Journal next) {
    this.next = next;
  }

  /** Returns the virtual time up to which all input is kept. */
  long completeToNanos() {
    return completeToNanos;
  }

  boolean isEmpty() {
    return bytes == 0;
  }

  List<SessionLine> until(long nanos) {
    return lines.stream().takeWhile(line -> SessionFile.atNanos(line) <= nanos).toList();
  }

  /** Returns whether an Engine or published port has an open stream, or a request since then. */
  boolean hasClientsSince(long nanos) {
    return openStreams > 0 || clientNanos >= nanos;
  }

  @Override
  public String about() {
    return next.about();
  }

  @Override
  public long called(WorldStage stage, String endpoint, HttpRequest request) {
    numbers.put(++calls, next.called(stage, endpoint, request));
    boolean control = endpoint.equals("control");
    if (!control) {
      clientNanos = stage.nowNanos();
    }
    if (completeToNanos == Long.MAX_VALUE && !(control && TIME_CONTROLS.contains(request.path()))) {
      keep(
          new SessionLine.Call(calls, TracePosition.of(stage), endpoint, request, new TreeMap<>()),
          request.toString().length());
    }
    return calls;
  }

  @Override
  public void responded(long number, WorldStage stage, HttpResponse response) {
    next.responded(nextNumber(number), stage, response);
    if (!(response instanceof HttpResponse.Streamed)) {
      numbers.remove(number);
    }
  }

  @Override
  public void opened(long number, WorldStage stage) {
    next.opened(nextNumber(number), stage);
    openStreams++;
    keep(new SessionLine.Opened(number, TracePosition.of(stage)), 0);
  }

  @Override
  public void sent(long number, WorldStage stage, Optional<String> text) {
    next.sent(nextNumber(number), stage, text);
    keep(new SessionLine.Sent(number, TracePosition.of(stage), text), text.orElse("").length());
  }

  @Override
  public void ended(long number, WorldStage stage, ResponseDigest streamed) {
    next.ended(nextNumber(number), stage, streamed);
  }

  @Override
  public void disconnected(long number, WorldStage stage, Optional<ResponseDigest> streamed) {
    next.disconnected(nextNumber(number), stage, streamed);
    openStreams -= numbers.remove(number) == null ? 0 : 1;
    keep(new SessionLine.Disconnected(number, TracePosition.of(stage), streamed), 0);
  }

  private long nextNumber(long number) {
    return numbers.getOrDefault(number, number);
  }

  private void keep(SessionLine line, int contentBytes) {
    bytes += LINE_OVERHEAD_BYTES + contentBytes;
    if (bytes <= MAX_BYTES) {
      lines.add(line);
    } else {
      completeToNanos = Math.min(completeToNanos, SessionFile.atNanos(line) - 1);
    }
  }
}
