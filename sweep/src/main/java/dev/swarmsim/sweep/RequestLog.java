package dev.swarmsim.sweep;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The different requests of the program in one phase. A loop that repeats a request has one. */
final class RequestLog {
  /** The most writes, and the most reads, that are recorded. */
  static final int MAX_REQUESTS = 10_000;

  /** The parameters that select what a read returns. */
  private static final List<String> SELECTORS =
      List.of("labelSelector", "fieldSelector", "filters");

  private record Content(ApiCall call, int hash) {}

  private final Set<Content> readContents = new HashSet<>();
  private final Map<ObjectName, Set<Content>> writtenContents = new HashMap<>();
  private final Map<ObjectName, String> writtenInstances = new HashMap<>();
  private final List<Rest.Request> writes = new ArrayList<>();
  private final List<Rest.Request> reads = new ArrayList<>();
  private final Set<Rest.Request> watches = new LinkedHashSet<>();

  /** How often each read was sent since the objects last changed. */
  private final Map<ApiCall, Integer> idleReads = new HashMap<>();

  /** For each kind of write, the number of writes up to the last one that changed its object. */
  private final Map<ApiCall, Integer> usefulWrites = new HashMap<>();

  boolean hasWritten(ObjectName object) {
    return writtenContents.containsKey(object);
  }

  /**
   * Records a write, unless it is a repetition.
   *
   * @param instance the id of what it addresses. No write to a new instance is a repetition or a
   *     heartbeat, such as the second deletion of a stateful set's pod
   * @return for a new write, what to call if it changes its object. The earlier writes to that
   *     object are then new again
   */
  Optional<Runnable> addWrite(Rest.Request write, HttpRequest http, Optional<String> instance) {
    if (writes.size() == MAX_REQUESTS) {
      return Optional.empty();
    }
    ApiCall call = write.call();
    var content = new Content(call, Objects.hash(http.body(), http.query()));
    Set<Content> contents = writtenContents.computeIfAbsent(call.object(), _ -> new HashSet<>());
    if (instance.isPresent() && isReplaced(call.object(), instance.get())) {
      contents.clear();
      usefulWrites.put(call, writes.size() + 1);
    }
    if (!contents.add(content) && !createsUnnamed(call)) {
      return Optional.empty();
    }
    writes.add(write);
    int count = writes.size();
    return Optional.of(() -> {
      usefulWrites.merge(call, count, Math::max);
      contents.retainAll(Set.of(content));
    });
  }

  /** Records the instance of an object, and returns whether the last write had another. */
  private boolean isReplaced(ObjectName object, String instance) {
    String last = writtenInstances.put(object, instance);
    return last != null && !last.equals(instance);
  }

  /** Equal requests for an object without a name each create another one. */
  private static boolean createsUnnamed(ApiCall call) {
    String name = call.object().name();
    return call.verb().equals("create") && (name.isEmpty() || name.endsWith("*"));
  }

  /**
   * Records a read, and returns whether it is new.
   *
   * @param found whether it has found an object. Only then does it harm to take an error for "not
   *     found", so the same read is new again once its object exists
   */
  boolean addRead(Rest.Request read, HttpRequest http, boolean found) {
    if (reads.size() == MAX_REQUESTS) {
      return false;
    }
    idleReads.merge(read.call(), 1, Integer::sum);
    List<Optional<String>> selectors = SELECTORS.stream().map(http::parameter).toList();
    int hash = Objects.hash(selectors, found, read.versioned(), http.flag("continue"));
    return readContents.add(new Content(read.call(), hash)) && reads.add(read);
  }

  /** Records a watch that has delivered an event. */
  void addWatch(Rest.Request watch) {
    watches.add(watch);
  }

  void objectsChanged() {
    idleReads.clear();
  }

  /**
   * Returns the requests to try.
   *
   * @param ended whether the program has ended. Otherwise the number of its heartbeats depends on
   *     the time, so each kind of write counts only up to its last change, and at least once
   */
  List<Rest.Request> requests(boolean ended) {
    var requests = new ArrayList<Rest.Request>();
    var seen = new HashSet<Rest.Request>();
    for (int i = 0; i < writes.size(); i++) {
      Rest.Request write = writes.get(i);
      boolean useful =
          i < usefulWrites.getOrDefault(write.call(), 0) || createsUnnamed(write.call());
      if (seen.add(write) || useful || ended) {
        requests.add(write);
      }
    }
    requests.addAll(watches);
    requests.addAll(reads);
    return requests;
  }

  /** Returns all recorded writes, also the heartbeats that {@link #requests} leaves out. */
  List<Rest.Request> writes() {
    return List.copyOf(writes);
  }

  /** Returns the reads that were repeated although nothing has changed. */
  Set<ApiCall> polls() {
    var polls = new HashSet<>(idleReads.keySet());
    polls.removeIf(read -> read.opensWatch() || idleReads.get(read) < 2);
    return polls;
  }
}
