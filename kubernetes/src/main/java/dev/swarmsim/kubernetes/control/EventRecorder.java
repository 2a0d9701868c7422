package dev.swarmsim.kubernetes.control;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Writes the events of one source, with the limits of client-go. A repeated event is counted. From
 * the tenth message with one reason in ten minutes on, they are combined. An object gets 25 events,
 * and then one in five minutes.
 *
 * <p>An event that cannot be written is lost.
 */
public final class EventRecorder {
  private static final int MAX_OBJECTS = 4096;
  private static final int MAX_MESSAGES = 10;
  private static final int BURST = 25;
  private static final long REFILL_NANOS = 5 * Times.MINUTE;
  private static final long SIMILAR_NANOS = 10 * Times.MINUTE;

  /** What has been recorded about one object. */
  private static final class History {
    private final Map<Notice, Tree> written = new LinkedHashMap<>();
    private final Map<String, Set<String>> messages = new TreeMap<>();
    private long lastNanos;

    /** When the object has its whole burst again. */
    private long refilledNanos;
  }

  private final ApiClient client;
  private final Timers timers;
  private final Tree source;
  private final SequencedMap<String, History> objects = new LinkedHashMap<>();
  private long lastStamp;

  /**
   * Creates a recorder.
   *
   * @param host the node of a kubelet; otherwise empty
   */
  public EventRecorder(ApiClient client, Timers timers, String component, String host) {
    this.client = client;
    this.timers = timers;
    this.source = Tree.of("component", component, "host", host.isEmpty() ? null : host);
  }

  public void record(Notice notice) {
    long now = timers.monotonicNanos();
    History history = objects.computeIfAbsent(notice.involved().text("uid"), _ -> new History());
    if (objects.size() > MAX_OBJECTS) {
      objects.pollFirstEntry();
    }
    if (now - history.lastNanos > SIMILAR_NANOS) {
      history.messages.clear();
      history.written.keySet().retainAll(List.of(notice));
    }
    history.lastNanos = now;
    Set<String> messages = history.messages.computeIfAbsent(notice.reason(), _ -> new TreeSet<>());
    boolean combined =
        messages.size() >= MAX_MESSAGES
            || (messages.add(notice.message()) && messages.size() == MAX_MESSAGES);
    Notice key =
        combined ? new Notice(notice.involved(), notice.type(), notice.reason(), "") : notice;
    Tree old = history.written.getOrDefault(key, Tree.EMPTY);
    Tree event =
        (old.isEmpty() ? created(notice) : old)
            .put("count", old.number("count") + 1)
            .put("lastTimestamp", Times.format(timers.dateNanos()))
            .put(
                "message", (combined ? "(combined from similar events): " : "") + notice.message());
    history.written.put(key, event);
    if (history.refilledNanos - now <= (BURST - 1) * REFILL_NANOS) {
      history.refilledNanos = Math.max(history.refilledNanos, now) + REFILL_NANOS;
      write(
          event,
          old.isEmpty(),
          () ->
              history.written.computeIfPresent(
                  key, (_, latest) -> latest.put("metadata", created(notice).get("metadata"))));
    }
  }

  private Tree created(Notice notice) {
    lastStamp = Math.max(lastStamp + 1, timers.dateNanos());
    String name = notice.involved().text("name");
    return ApiKind.EVENT
        .named(
            notice.involved().text("namespace", "default"),
            name.substring(0, Math.min(name.length(), 230)) + "." + Long.toHexString(lastStamp))
        .putAll(
            Tree.of(
                "involvedObject",
                notice.involved(),
                "type",
                notice.type(),
                "reason",
                notice.reason(),
                "source",
                source,
                "firstTimestamp",
                Times.format(timers.dateNanos()),
                "reportingComponent",
                source.get("component"),
                "reportingInstance",
                source.get("host")));
  }

  /**
   * Sends an event.
   *
   * @param renamed gives it another name, and returns it; null if it has been forgotten
   */
  private void write(Tree event, boolean isNew, Supplier<Tree> renamed) {
    client.send(
        isNew ? ApiRequest.create(ApiKind.EVENT, event) : ApiRequest.update(ApiKind.EVENT, event),
        result -> {
          if (!isNew && result.code() == 404) {
            write(event, true, renamed);
          } else if (isNew && result.code() == 409 && event.number("count") == 1) {
            // Two simulated components can react in the same nanosecond, which is part of the name.
            Optional.ofNullable(renamed.get()).ifPresent(other -> write(other, true, renamed));
          }
        });
  }
}
