package dev.swarmsim.server.sweep;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.observed.ApiCall;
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

  private final Set<Content> contents = new HashSet<>();
  private final List<Rest.Request> writes = new ArrayList<>();
  private final List<Rest.Request> reads = new ArrayList<>();
  private final Set<Rest.Request> watches = new LinkedHashSet<>();

  /** How often each read was sent since the objects last changed. */
  private final Map<ApiCall, Integer> idleReads = new HashMap<>();

  private int usefulWrites;

  /** Records a write, and returns whether it is new. */
  boolean addWrite(Rest.Request write, HttpRequest http) {
    ApiCall call = write.call();
    String name = call.object().name();
    // Equal requests for an object without a name each create another one.
    boolean unnamed = call.verb().equals("create") && (name.isEmpty() || name.endsWith("*"));
    return writes.size() < MAX_REQUESTS
        && (unnamed || contents.add(new Content(call, Objects.hash(http.body(), http.query()))))
        && writes.add(write);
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
    return contents.add(new Content(read.call(), hash)) && reads.add(read);
  }

  /** Records a watch that has delivered an event. */
  void addWatch(Rest.Request watch) {
    watches.add(watch);
  }

  void objectsChanged() {
    usefulWrites = writes.size();
    idleReads.clear();
  }

  /**
   * Returns the requests to try. Of the writes after the last change, such as heartbeats, these are
   * only the first of each kind.
   */
  List<Rest.Request> requests() {
    var requests = new ArrayList<>(writes.subList(0, usefulWrites));
    var seen = new HashSet<>(requests);
    writes.stream().skip(usefulWrites).filter(seen::add).forEach(requests::add);
    requests.addAll(watches);
    requests.addAll(reads);
    return requests;
  }

  /** Returns the reads that were repeated although nothing has changed. */
  Set<ApiCall> polls() {
    var polls = new HashSet<>(idleReads.keySet());
    polls.removeIf(read -> read.opensWatch() || idleReads.get(read) < 2);
    return polls;
  }
}
