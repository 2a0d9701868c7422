package dev.swarmsim.server.live;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The last 200 log lines of a live world, numbered. Confined to the world's thread. */
public final class LiveLog implements Observer {
  private static final int MAX_LINES = 200;

  private record Numbered(long number, RunLogLine line) {}

  private final ArrayDeque<Numbered> last = new ArrayDeque<>();
  private final long originNanos;
  private long count;

  /**
   * Creates an empty log.
   *
   * @param originNanos virtual time that is shown as 0
   */
  LiveLog(long originNanos) {
    this.originNanos = originNanos;
  }

  @Override
  public void logged(RunLogLine line) {
    count++;
    last.add(new Numbered(count, line));
    if (last.size() > MAX_LINES) {
      last.remove();
    }
  }

  void clear() {
    last.clear();
  }

  /** Returns the number of lines so far. */
  public long count() {
    return count;
  }

  /** Returns what faults have done since {@link #count} had a value, as far as it is kept. */
  public List<String> faultsAfter(long number) {
    return last.stream()
        .filter(kept -> kept.number() > number && kept.line().kind() == RunLogLine.Kind.FAULT)
        .map(kept -> kept.line().text())
        .toList();
  }

  /** Returns the lines as JSON objects, oldest first. */
  public List<Map<String, Object>> lines() {
    return last.stream()
        .map(kept ->
            new JsonObject()
                .put("number", kept.number())
                .put("nanos", kept.line().timeNanos() - originNanos)
                .put("kind", kept.line().kind().name().toLowerCase(Locale.ROOT))
                .put("node", kept.line().node())
                .put("text", kept.line().text())
                .build())
        .toList();
  }
}
