package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.base.time.LocalClock;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The last lines of a program's log, in the formats of Kubernetes and etcd. */
public final class ProgramLog {
  private static final int MAX_LINES = 300;
  private static final int MAX_LINE_LENGTH = 2_000;

  /** A repeated message is written at most once in this time. */
  private static final long REPEAT_NANOS = 10 * Times.SECOND;

  /**
   * One line.
   *
   * @param number counts all lines of the log, from 1
   * @param message the part of the text that is the same when it is repeated
   */
  public record Line(long number, long dateNanos, String text, String message) {}

  private final LocalClock clock;
  private final Runnable onChange;
  private final Deque<Line> lines = new ArrayDeque<>();
  private long count;

  public ProgramLog(LocalClock clock, Runnable onChange) {
    this.clock = clock;
    this.onChange = onChange;
  }

  public List<Line> lines() {
    return List.copyOf(lines);
  }

  public void clear() {
    lines.clear();
  }

  /** Returns the wall-clock time of the log's machine. */
  public long dateNanos() {
    return ProcessTimers.EPOCH_NANOS + clock.wallNanos();
  }

  /** Adds a line as it is. */
  public void print(String text) {
    add("", text, "");
  }

  /**
   * Adds a line of Kubernetes' klog.
   *
   * @param severity I, W, E or F
   * @param source the file and line that it names
   */
  public void klog(char severity, String source, String message) {
    String date = Times.formatMicros(dateNanos());
    add(
        severity
            + date.substring(5, 7)
            + date.substring(8, 10)
            + " "
            + date.substring(11, 26)
            + "       1 "
            + source
            + "] ",
        message,
        "");
  }

  /**
   * Adds a line of etcd.
   *
   * @param fields names and values in turn
   */
  void json(String level, String message, String... fields) {
    var text = new StringBuilder(TreeJson.of(message));
    for (int i = 0; i < fields.length; i += 2) {
      text.append(",\"").append(fields[i]).append("\":").append(TreeJson.of(fields[i + 1]));
    }
    add(
        "{\"level\":\"%s\",\"ts\":\"%s\",\"msg\":"
            .formatted(level, Times.formatMicros(dateNanos())),
        text.toString(),
        "}");
  }

  private void add(String before, String given, String after) {
    String message =
        given.substring(0, Math.min(given.length(), MAX_LINE_LENGTH)).replace('\n', ' ');
    long nowNanos = dateNanos();
    for (Line line : lines.reversed()) {
      if (before.isEmpty() || Math.abs(nowNanos - line.dateNanos()) >= REPEAT_NANOS) {
        break;
      } else if (line.message().equals(message)) {
        return;
      }
    }
    lines.add(new Line(++count, nowNanos, before + message + after, message));
    if (lines.size() > MAX_LINES) {
      lines.remove();
    }
    onChange.run();
  }
}
