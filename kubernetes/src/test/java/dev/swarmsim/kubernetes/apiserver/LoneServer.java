package dev.swarmsim.kubernetes.apiserver;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.ControllerLoop;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** An API server on a store without Raft, with a clock that the test advances. */
public final class LoneServer implements EtcdClient, Timers, ApiClient {
  private record Timer(long atNanos, long order, Runnable task) {}

  private final RevisionStore store = new RevisionStore();
  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::atNanos).thenComparingLong(Timer::order));
  private final SplittableRandom random = new SplittableRandom(1);
  private final ApiServer server =
      new ApiServer(
          this, this, random, expression -> Optional.of(Pattern.compile(expression).asPredicate()));
  private final Map<ApiKind, Runnable> untilUsed = new EnumMap<>(ApiKind.class);
  private long nowNanos;
  private long scheduled;

  /** Starts it with the controllers that a test needs. */
  public LoneServer(List<Controller> controllers) {
    server.load(store.revision(), List.of());
    var _ = new ControllerLoop(this, this, random, ControllerTable.KINDS, controllers);
    pass(1);
  }

  public ObjectCache objects() {
    return server.cache().objects();
  }

  public WatchCache cache() {
    return server.cache();
  }

  public void pass(long seconds) {
    long endNanos = nowNanos + seconds * Times.SECOND;
    runUntil(endNanos, () -> false);
    nowNanos = endNanos;
  }

  private void runUntil(long endNanos, BooleanSupplier done) {

    while (!done.getAsBoolean() && timers.element().atNanos() <= endNanos) {
      nowNanos = timers.element().atNanos();
      timers.remove().task().run();
    }
  }

  /** Sends a request as a user, and waits for its result. */
  public ApiResult call(ApiRequest request) {
    var result = new CompletableFuture<ApiResult>();
    server.handle(
        request.option("fieldManager").isEmpty() ? request.with("fieldManager", "test") : request,
        result::complete);
    runUntil(Long.MAX_VALUE, result::isDone);
    return result.join();
  }

  /** Like {@link #call}, for a request that must succeed. */
  public Tree must(ApiRequest request) {
    ApiResult result = call(request);
    assertTrue(result.succeeded(), result.message());
    return result.body();
  }

  public Tree create(Tree object) {
    return must(ApiRequest.create(ApiKind.of(object).orElseThrow(), object));
  }

  @Override
  public void commit(
      List<StoreTransaction.Put> puts, long compactTo, boolean patient, Callback callback) {
    after(
        Times.MILLISECOND,
        () -> {
          long before = store.revision();
          boolean applied = store.apply(new StoreTransaction("", puts, 0));
          store.since(before).orElseThrow().forEach(server::changed);
          cache().rareKindsInUse().stream()
              .map(untilUsed::remove)
              .filter(Objects::nonNull)
              .forEach(Runnable::run);
          callback.ended(applied ? Ending.DONE : Ending.CONFLICT, store.revision());
        });
  }

  @Override
  public void catchUp(Callback callback) {
    after(0, () -> callback.ended(Ending.DONE, store.revision()));
  }

  @Override
  public long dateNanos() {
    return 1_800_000_000 * Times.SECOND + nowNanos;
  }

  @Override
  public long monotonicNanos() {
    return nowNanos;
  }

  @Override
  public Runnable after(long delayNanos, Runnable task) {
    var timer = new Timer(nowNanos + Math.max(0, delayNanos), scheduled++, task);
    timers.add(timer);
    return () -> timers.remove(timer);
  }

  @Override
  public void send(ApiRequest request, Consumer<ApiResult> result) {
    after(0, () -> server.handle(request, result));
  }

  @Override
  public void watch(ObjectFilter filter, Watcher watcher) {
    after(
        0,
        () -> {
          watcher.listed(objects().matching(filter).toList());
          var _ =
              cache()
                  .watch(
                      filter,
                      cache().revision(),
                      new WatchCache.Subscriber() {
                        @Override
                        public void event(WatchEvent event) {
                          watcher.changed(event);
                        }

                        @Override
                        public void expired() {
                          watcher.broken();
                        }
                      });
        });
  }

  @Override
  public void whenUsed(ApiKind kind, Runnable task) {
    untilUsed.put(kind, task);
  }
}
