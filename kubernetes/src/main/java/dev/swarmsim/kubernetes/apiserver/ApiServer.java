package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.access.DefaultRoles;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.custom.Patterns;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One API server: answers requests from its cache, and writes through etcd.
 *
 * <p>A read first waits until the cache has caught up with the quorum, unless it accepts stale
 * data. A write is computed from the cache as it is, since etcd rejects it if its objects have
 * changed. Any other outcome of a write, such as "not found", counts only after the cache has
 * caught up.
 */
public final class ApiServer {
  /** The message of a write that etcd has not committed in time. */
  public static final String STORE_TIMEOUT = "etcdserver: request timed out";

  /** The message of a write while etcd has the alarm NOSPACE. */
  public static final String STORE_FULL = "etcdserver: mvcc: database space exceeded";

  private static final long REQUEST_TIMEOUT_NANOS = 60 * Times.SECOND;

  private static final long HOUSEKEEPING_NANOS = 5 * Times.MINUTE;
  private static final long EVENT_LIFE_NANOS = 60 * Times.MINUTE;

  private final EtcdClient etcd;
  private final Timers timers;
  private final RandomGenerator random;
  private final Patterns patterns;

  private final List<Runnable> untilLoaded = new ArrayList<>();

  /** The writes that wait for a quota of their namespace, which they would all conflict on. */
  private final Map<String, Deque<Runnable>> quotaQueues = new LinkedHashMap<>();

  private BiFunction<ApiRequest, Consumer<ApiResult>, Consumer<ApiResult>> audit =
      (_, result) -> result;
  private WatchCache cache = new WatchCache();
  private WatchCache watchCache = cache;
  private boolean loaded;
  private long compactTo;

  /** The new pods that etcd has yet to commit. */
  private int unstoredPods;

  public ApiServer(EtcdClient etcd, Timers timers, RandomGenerator random, Patterns patterns) {
    this.patterns = patterns;
    this.etcd = etcd;
    this.timers = timers;
    this.random = random;
  }

  /** Returns the cache, which is empty until it is loaded. */
  public WatchCache cache() {
    return cache;
  }

  /** Returns the cache for lists and watches. It is {@link #cache}, unless it {@link #isStale}. */
  public WatchCache watchCache() {
    return watchCache;
  }

  /** Returns whether its lists and watches still show a history that etcd has given up. */
  public boolean isStale() {
    return watchCache != cache;
  }

  /**
   * Receives all keys of an etcd that was restored under its open watch.
   *
   * <p>A real server does not notice that. Its watch waits until etcd has passed the revision that
   * it knows, so lists and watches keep what was given up, and miss all changes until then. Other
   * requests go to etcd, and see the restored objects.
   *
   * @param later etcd's changes after the revision of the {@link #watchCache}
   */
  public void loadUnnoticed(long revision, List<StoreChange> entries, List<StoreChange> later) {
    cache = new WatchCache();
    cache.startedWith(watchCache.imported());
    cache.replace(revision, entries);
    compactTo = 0;
    later.stream()
        .filter(change -> change.revision() > watchCache.revision())
        .forEach(watchCache::apply);
  }

  /** Receives all of etcd's keys: at the start, and if changes were missed. */
  public void load(long revision, List<StoreChange> entries) {
    cache = watchCache;
    cache.replace(revision, entries);
    if (!loaded) {
      loaded = true;
      housekeeping();
      untilLoaded.forEach(Runnable::run);
      untilLoaded.clear();
    }
  }

  /** Receives the next change from etcd. */
  public void changed(StoreChange change) {
    cache.apply(change);
    if (change.revision() > watchCache.revision()) {
      watchCache.apply(change);
    }
  }

  /** Sets a function that sees each request as it begins, and wraps the receiver of its result. */
  public void auditWith(BiFunction<ApiRequest, Consumer<ApiResult>, Consumer<ApiResult>> function) {
    audit = function;
  }

  /** Handles a request. The result may be passed before this returns. */
  public void handle(ApiRequest request, Consumer<ApiResult> receiver) {
    if (request.kind().isRare()
        && request.kind().resource().group().equals(ApiKind.ROLE.resource().group())) {
      withRoles(receiver, () -> serve(request, receiver));
    } else {
      serve(request, receiver);
    }
  }

  /**
   * Runs a task once the default roles exist. They are created when something first needs them, so
   * a cluster without users and roles pays nothing for them.
   *
   * @param failed receives the error if they cannot be created, or if the task throws one
   */
  public void withRoles(Consumer<ApiResult> failed, Runnable task) {
    List<Tree> missing = DefaultRoles.missingIn(cache.objects());
    if (missing.isEmpty()) {
      guarded(failed, task);
      return;
    }
    var results = new ArrayList<ApiResult>();
    for (Tree object : missing) {
      serve(
          ApiRequest.create(ApiKind.of(object).orElseThrow(), object),
          result -> {
            results.add(result);
            if (results.size() == missing.size()) {
              // A webhook may reject one, which must not fail every request.
              results.stream()
                  .filter(one -> one.code() == 504 || one.message().equals(STORE_TIMEOUT))
                  .findFirst()
                  .ifPresentOrElse(failed, () -> guarded(failed, task));
            }
          });
    }
  }

  private static void guarded(Consumer<ApiResult> failed, Runnable task) {
    try {
      task.run();
    } catch (ApiError rejected) {
      failed.accept(rejected.result());
    }
  }

  private void serve(ApiRequest request, Consumer<ApiResult> receiver) {
    Consumer<ApiResult> result = audit.apply(request, receiver);
    long deadline = timers.routine().monotonicNanos() + REQUEST_TIMEOUT_NANOS;
    if (request.verb() == ApiRequest.Verb.LIST && request.isFromUser()) {
      try {
        RequestOptions.checkList(request);
      } catch (ApiError rejected) {
        result.accept(rejected.result());
        return;
      }
    }
    if (request.isRead()) {
      await(request, deadline, result, () -> result.accept(read(request)));
    } else if (!loaded) {
      catchUp(deadline, result, () -> write(request, deadline, true, result));
    } else if (request.verb() == ApiRequest.Verb.CREATE
        && request.kind() != ApiKind.EVENT
        && !cache.objects().in(ApiKind.QUOTA, request.namespace()).isEmpty()) {
      inTurn(request, deadline, result);
    } else {
      write(request, deadline, false, result);
    }
  }

  /**
   * Runs a task once the cache is as recent as a read or a watch demands.
   *
   * @param failed receives the error if that takes too long
   */
  public void whenRecent(ApiRequest request, Consumer<ApiResult> failed, Runnable task) {
    await(request, timers.routine().monotonicNanos() + REQUEST_TIMEOUT_NANOS, failed, task);
  }

  private void await(ApiRequest request, long deadline, Consumer<ApiResult> failed, Runnable task) {
    String version = request.option("resourceVersion");
    if (!version.isEmpty() && !version.matches("[0-9]{1,18}")) {
      failed.accept(
          ApiError.badRequest(
                  "invalid resource version: resourceVersion: Invalid value: \"%s\": strconv.ParseUint: parsing \"%1$s\": invalid syntax"
                      .formatted(version))
              .result());
    } else if (loaded && !version.isEmpty() && Long.parseLong(version) <= cache.revision()) {
      task.run();
    } else {
      catchUp(
          deadline,
          failed,
          () -> {
            if (request.numberOption("resourceVersion") <= watchCache.revision()) {
              task.run();
            } else {
              failed.accept(
                  new ApiError(
                          504,
                          "Timeout",
                          "Timeout: Too large resource version: %s, current: %d"
                              .formatted(version, cache.revision()),
                          Tree.of(
                              "causes",
                              List.of(
                                  Tree.of(
                                      "reason",
                                      "ResourceVersionTooLarge",
                                      "message",
                                      "Too large resource version"))))
                      .result());
            }
          });
    }
  }

  private void catchUp(long deadline, Consumer<ApiResult> failed, Runnable task) {
    etcd.catchUp((ending, _) -> {
      if (ending == EtcdClient.Ending.DONE) {
        task.run();
      } else if (timers.routine().monotonicNanos() < deadline) {
        catchUp(deadline, failed, task);
      } else {
        failed.accept(timeout());
      }
    });
  }

  /** Returns the result of a request that has taken too long. */
  public static ApiResult timeout() {
    return new ApiError(
            504, "Timeout", "Timeout: request did not complete within the allotted timeout")
        .result();
  }

  /** Reports whether etcd has a quorum, for the server's health. */
  public void checkStore(Consumer<Boolean> healthy) {
    etcd.catchUp((ending, _) -> healthy.accept(ending == EtcdClient.Ending.DONE));
  }

  private ApiResult read(ApiRequest request) {
    try {
      return ObjectLists.read(request.verb() == ApiRequest.Verb.LIST ? watchCache : cache, request);
    } catch (ApiError rejected) {
      return rejected.result();
    }
  }

  private void inTurn(ApiRequest request, long deadline, Consumer<ApiResult> result) {
    Deque<Runnable> queue =
        quotaQueues.computeIfAbsent(request.namespace(), _ -> new ArrayDeque<>());
    queue.add(() ->
        write(
            request,
            deadline,
            false,
            response -> {
              queue.remove();
              if (queue.isEmpty()) {
                quotaQueues.remove(request.namespace());
              } else {
                timers.after(0, queue.element());
              }
              result.accept(response);
            }));
    if (queue.size() == 1) {
      queue.element().run();
    }
  }

  private void write(
      ApiRequest request, long deadline, boolean recent, Consumer<ApiResult> result) {
    if (timers.routine().monotonicNanos() > deadline) {
      result.accept(timeout());
      return;
    }
    var puts = new ArrayList<StoreTransaction.Put>();
    ApiResult response = attempt(request, puts);
    if (!puts.isEmpty() && isTooLarge(request, response.body())) {
      result.accept(tooLarge());
    } else if (!puts.isEmpty()) {
      Runnable release;
      try {
        release = cache.storedBytes().reserve(request, puts, cache);
      } catch (ApiError full) {
        result.accept(full.result());
        return;
      }
      int newPods =
          request.kind() == ApiKind.POD && response.code() == 201 && request.subresource().isEmpty()
              ? 1
              : 0;
      unstoredPods += newPods;
      etcd.commit(
          puts,
          0,
          request.isAcknowledged() || request.options().has(ApiRequest.PATIENT),
          (ending, revision) -> {
            unstoredPods -= newPods;
            release.run();
            switch (ending) {
              case DONE ->
                  result.accept(
                      response.body().has("metadata.uid")
                          ? new ApiResult(
                              response.code(),
                              response.body().atRevision(revision),
                              response.warnings())
                          : response);
              case CONFLICT -> write(request, deadline, true, result);
              case TIMED_OUT -> result.accept(new ApiError(500, "", STORE_TIMEOUT).result());
              case TOO_LARGE -> result.accept(tooLarge());
              case NO_SPACE -> result.accept(new ApiError(500, "", STORE_FULL).result());
            }
          });
    } else if (recent || response.code() == 400 || response.code() == 413) {
      result.accept(response);
    } else {
      catchUp(deadline, result, () -> write(request, deadline, true, result));
    }
  }

  /** etcd sees only what a write changes, so a client could grow an object patch by patch. */
  private static boolean isTooLarge(ApiRequest request, Tree object) {
    return request.isFromUser()
        && request.verb() != ApiRequest.Verb.DELETE_COLLECTION
        && !request.isAcknowledged()
        && object.toString().length() > EtcdClient.MAX_REQUEST_BYTES;
  }

  /** Kubernetes passes on etcd's 500, which clients retry, although it can never succeed. */
  private static ApiResult tooLarge() {
    return ApiError.tooLarge(
            "swarmsim stores at most %d bytes (1.5 MiB) in one write, as etcd does; make the object smaller"
                .formatted(EtcdClient.MAX_REQUEST_BYTES))
        .result();
  }

  /** Computes a write. If it succeeds, adds what etcd must store. */
  private ApiResult attempt(ApiRequest request, List<StoreTransaction.Put> puts) {
    var warnings = new ArrayList<String>();
    try {
      var attempt =
          new WriteAttempt(
              cache, request, timers.dateNanos(), random, patterns, unstoredPods, warnings);
      ApiResult response = attempt.run();
      puts.addAll(attempt.puts());
      return response;
    } catch (ApiError rejected) {
      // What swarmsim does not simulate is of no interest in an object that is not stored.
      warnings.removeIf(warning -> warning.contains("swarmsim"));
      return new ApiResult(rejected.result().code(), rejected.result().body(), warnings);
    }
  }

  /** Creates what is missing, deletes old events, and compacts etcd to the previous round. */
  private void housekeeping() {
    createMissing(InitialObjects.missingIn(cache.objects()).iterator());
    String oldest = Times.format(timers.dateNanos() - EVENT_LIFE_NANOS);
    List<Tree> expired =
        cache.objects().unsorted(ApiKind.EVENT).stream()
            .filter(event -> lastSeen(event).compareTo(oldest) < 0)
            .toList();
    expired.forEach(event -> handle(ApiRequest.delete(ApiKind.EVENT, event), _ -> {}));
    if (compactTo > 0) {
      etcd.commit(List.of(), compactTo, false, (_, _) -> {});
    }
    compactTo = cache.revision();
    if (cache.objects().unsorted(ApiKind.EVENT).isEmpty()) {
      timers.poll(HOUSEKEEPING_NANOS, this::tidyForNanos, this::housekeeping);
    } else {
      timers.after(HOUSEKEEPING_NANOS, this::housekeeping);
    }
  }

  private static String lastSeen(Tree event) {
    return event.text("lastTimestamp", event.text("metadata.creationTimestamp"));
  }

  /** Returns for how long housekeeping has nothing to create or delete. */
  private long tidyForNanos() {
    if (!InitialObjects.missingIn(cache.objects()).isEmpty()) {
      return 0;
    }
    return cache.objects().unsorted(ApiKind.EVENT).stream()
        .map(ApiServer::lastSeen)
        .min(Comparator.naturalOrder())
        .map(oldest -> Times.parse(oldest) + EVENT_LIFE_NANOS - timers.dateNanos())
        .orElse(Long.MAX_VALUE);
  }

  private void createMissing(Iterator<Tree> objects) {
    if (objects.hasNext()) {
      Tree object = objects.next();
      handle(
          ApiRequest.create(ApiKind.of(object).orElseThrow(), object),
          result -> {
            // Without space, the next round of housekeeping tries again.
            if (!result.message().equals(STORE_FULL)) {
              createMissing(
                  result.isServerError()
                      ? InitialObjects.missingIn(cache.objects()).iterator()
                      : objects);
            }
          });
    }
  }
}
