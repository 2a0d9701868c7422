package dev.swarmsim.simulator.run.explain;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import java.util.ArrayList;
import java.util.List;

/** The lines of one explanation, in the layout of {@code explain}. */
public final class ExplanationText {
  private static final String DETAIL_INDENT = " ".repeat(12);

  private final long originNanos;
  private final List<String> lines = new ArrayList<>();

  /** Creates an empty text that shows the given virtual time as 0:00. */
  public ExplanationText(long originNanos) {
    this.originNanos = originNanos;
  }

  public long originNanos() {
    return originNanos;
  }

  /** Adds a line without a time. */
  public void title(String text) {
    lines.add(text);
  }

  /** Adds a line about a virtual time. */
  public void at(long nanos, String text) {
    lines.add("%10s  %s".formatted(VirtualTimes.clock(nanos - originNanos), text));
  }

  /** Adds an event with its reason. */
  public void event(HistoryEvent event) {
    at(event.timeNanos(), event.why().isEmpty() ? event.what() : event.what() + ": " + event.why());
  }

  /** Adds a line about the present. */
  public void now(String text) {
    lines.add("%10s  %s".formatted("now", text));
  }

  /** Adds a line that belongs to the one before. */
  public void detail(String text) {
    lines.add(DETAIL_INDENT + text);
  }

  /** Returns whether a line was added by {@link #detail}. */
  public static boolean isDetail(String line) {
    return line.startsWith(DETAIL_INDENT);
  }

  /** Adds what a setting has decided, and what to change. */
  public void conclude(Conclusion conclusion) {
    lines.add("conclusion: " + conclusion.effect());
    lines.add("   setting: " + conclusion.setting());
    lines.add(" to change: " + conclusion.remedy());
  }

  public List<String> lines() {
    return List.copyOf(lines);
  }
}
