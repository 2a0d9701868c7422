package dev.swarmsim.server.session;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Contents of a journal file.
 *
 * @param header parameters from which the world was created
 * @param lines lines after the header, in order
 * @param torn whether the last line is truncated because the process was killed while writing it
 * @param damage error for the first damaged line; {@code lines} ends before it
 */
public record SessionFile(
    SessionHeader header,
    List<SessionLine> lines,
    boolean torn,
    Optional<SessionException> damage) {
  public SessionFile {
    lines = List.copyOf(lines);
  }

  /** Returns the virtual time of the last line, in nanoseconds. */
  public long endNanos() {
    return lines.isEmpty() ? header.beginsNanos() : atNanos(lines.getLast());
  }

  /**
   * Returns the lines up to a virtual time. Omits a skip that ends later, since it only advances
   * time.
   */
  List<SessionLine> until(long nanos) {
    List<SessionLine> early = lines.stream().takeWhile(line -> atNanos(line) <= nanos).toList();
    Set<Long> responded = new HashSet<>();
    for (SessionLine line : early) {
      if (line instanceof SessionLine.Response response) {
        responded.add(response.number());
      }
    }
    return early.stream()
        .filter(line ->
            !(line instanceof SessionLine.Call call
                && call.request().path().equals("/skip")
                && !responded.contains(call.number())))
        .toList();
  }

  /** Returns the virtual time of a line, in nanoseconds. */
  public static long atNanos(SessionLine line) {
    return switch (line) {
      case SessionLine.Response responded -> responded.atNanos();
      case SessionLine.Ended ended -> ended.atNanos();
      default -> mark(line).orElseThrow().atNanos();
    };
  }

  static Optional<TracePosition> mark(SessionLine line) {
    return switch (line) {
      case SessionLine.Call call -> Optional.of(call.mark());
      case SessionLine.Response responded -> Optional.empty();
      case SessionLine.Opened opened -> Optional.of(opened.mark());
      case SessionLine.Sent sent -> Optional.of(sent.mark());
      case SessionLine.Ended ended -> Optional.empty();
      case SessionLine.Disconnected gone -> Optional.of(gone.mark());
      case SessionLine.Checkpoint passed -> Optional.of(passed.mark());
      case SessionLine.Closed closed -> Optional.of(closed.mark());
      case SessionLine.Failed failed -> Optional.of(failed.mark());
      case SessionLine.Full full -> Optional.of(full.mark());
    };
  }

  /** Returns the number of recorded requests. */
  public long calls() {
    return lines.stream().filter(SessionLine.Call.class::isInstance).count();
  }
}
