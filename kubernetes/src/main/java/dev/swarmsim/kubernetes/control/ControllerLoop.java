package dev.swarmsim.kubernetes.control;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Runs controllers on one shared cache, once every kind has been listed.
 *
 * <p>While a watch is broken, they keep acting on what the cache has. Only a key that has created
 * or deleted pods waits until the cache shows that, as with Kubernetes' expectations.
 */
public final class ControllerLoop {
  private static final long FIRST_RETRY_NANOS = 5 * Times.MILLISECOND;
  private static final int MAX_DOUBLINGS = 17;
  private static final long EXPECTATION_NANOS = 5 * Times.MINUTE;

  private final ApiClient client;
  private final Timers timers;
  private final RandomGenerator random;
  private final ObjectCache objects = new ObjectCache();
  private final Map<ApiKind, CachingWatcher> watchers = new EnumMap<>(ApiKind.class);

  /** The ends of the waits for the next list of each kind. */
  private final Map<ApiKind, Set<Runnable>> expectations = new EnumMap<>(ApiKind.class);

  private final List<Worker> workers;
  private final Deque<Work> ready = new ArrayDeque<>();
  private boolean started;
  private boolean draining;

  /** Starts to watch some kinds for the controllers. */
  public ControllerLoop(
      ApiClient client,
      Timers timers,
      RandomGenerator random,
      List<ApiKind> kinds,
      List<Controller> controllers) {
    this.client = client;
    this.timers = timers;
    this.random = random;
    this.workers = controllers.stream().map(Worker::new).toList();
    for (ApiKind kind : kinds) {
      if (kind.isRare()) {
        client.whenUsed(kind, () -> watch(kind));
      } else {
        watch(kind);
      }
    }
  }

  private void watch(ApiKind kind) {
    watchers.put(kind, new CachingWatcher(kind, objects, this::changed, () -> listed(kind)));
    client.watch(ObjectFilter.all(kind), watchers.get(kind));
  }

  private boolean isFilled() {
    for (CachingWatcher watcher : watchers.values()) {
      if (!watcher.hasListed()) {
        return false;
      }
    }
    return true;
  }

  private void listed(ApiKind listed) {
    List.copyOf(expectations.getOrDefault(listed, Set.of())).forEach(Runnable::run);
    if (!started && isFilled()) {
      started = true;
      Stream.of(ApiKind.values())
          .forEach(kind ->
              objects
                  .unsorted(kind)
                  .forEach(object -> changed(new CacheChange(kind, Tree.EMPTY, object, objects))));
    }
    drainSoon();
  }

  private void changed(CacheChange change) {
    if (started) {
      workers.forEach(worker -> worker.controller.changed(change, worker));
    }
  }

  private void drainSoon() {
    if (!draining) {
      draining = true;
      timers.after(
          0,
          () -> {
            for (int left = isFilled() ? ready.size() : 0; left > 0; left--) {
              ready.remove().sync();
            }
            draining = false;
          });
    }
  }

  /**
   * Returns whether the cache lacks a write that the next sync would repeat. An open watch reports
   * a write before its response, and a later list has it.
   */
  private boolean isExpected(ApiRequest request) {
    boolean counts =
        request.verb() == ApiRequest.Verb.CREATE
            ? request.subresource().isEmpty()
                && (request.kind() == ApiKind.POD || request.tree().has("metadata.generateName"))
            : request.verb() == ApiRequest.Verb.DELETE && request.kind() == ApiKind.POD;
    return counts
        && watchers.containsKey(request.kind())
        && !watchers.get(request.kind()).isCurrent();
  }

  /** Runs a task after the next list of a kind, or when the expectation expires. */
  private void expect(ApiKind kind, Runnable task) {
    Set<Runnable> waiting = expectations.computeIfAbsent(kind, _ -> new LinkedHashSet<>());
    var once =
        new Runnable() {
          @Override
          public void run() {
            if (waiting.remove(this)) {
              task.run();
            }
          }
        };
    waiting.add(once);
    timers.after(EXPECTATION_NANOS, once);
  }

  /** One controller and its keys. It accepts a key to sync. */
  private final class Worker implements Consumer<String> {
    private final Controller controller;
    private final EventRecorder events;
    private final Map<String, Work> keys = new LinkedHashMap<>();

    Worker(Controller controller) {
      this.controller = controller;
      this.events = new EventRecorder(client, timers, controller.name(), "");
    }

    @Override
    public void accept(String key) {
      keys.computeIfAbsent(key, _ -> new Work(this, key)).enqueue();
    }
  }

  /** The state of a key that is queued, being synced, or waiting for a timer. */
  private final class Work {
    private final Worker worker;
    private final String key;
    private Runnable cancelTimer = () -> {};
    private Runnable cancelPoll = () -> {};
    private boolean dirty;
    private int unfinished;
    private int failures;
    private boolean failed;

    Work(Worker worker, String key) {
      this.worker = worker;
      this.key = key;
    }

    void enqueue() {
      if (!dirty && unfinished == 0) {
        ready.add(this);
        drainSoon();
      }
      dirty = true;
    }

    void sync() {
      cancelTimer.run();
      cancelPoll.run();
      dirty = false;
      failed = false;
      var plan =
          new SyncPlan(
              objects,
              timers.dateNanos(),
              timers.monotonicNanos(),
              timers.routine().monotonicNanos(),
              random);
      worker.controller.sync(key, plan);
      plan.notices().forEach(worker.events::record);
      long beganNanos = timers.monotonicNanos();
      unfinished = 1;
      timers.after(plan.busyNanos(), () -> finishPart(plan, beganNanos));
      send(plan, 0, beganNanos);
    }

    private void send(SyncPlan plan, int from, long beganNanos) {
      for (SyncPlan.Step step : plan.steps().subList(from, plan.steps().size())) {
        unfinished++;
        client.send(
            step.request(),
            result -> {
              failed |=
                  !result.succeeded()
                      && (result.code() != 404 || step.request().verb() == ApiRequest.Verb.CREATE);
              int planned = plan.steps().size();
              step.ended(result).ifPresent(worker.events::record);
              send(plan, planned, beganNanos);
              if (result.succeeded() && isExpected(step.request())) {
                expect(step.request().kind(), () -> finishPart(plan, beganNanos));
              } else {
                finishPart(plan, beganNanos);
              }
            });
      }
    }

    private void finishPart(SyncPlan plan, long beganNanos) {
      if (--unfinished > 0) {
        return;
      }
      long delay =
          Math.min(
              plan.dueNanos(),
              failed
                  ? (timers.monotonicNanos() - beganNanos) + (FIRST_RETRY_NANOS << failures)
                  : Long.MAX_VALUE);
      failures = failed ? Math.min(failures + 1, MAX_DOUBLINGS) : 0;
      if (dirty) {
        dirty = false;
        enqueue();
      } else if (delay == Long.MAX_VALUE && plan.pollNanos() == Long.MAX_VALUE) {
        worker.keys.remove(key);
      } else {
        if (delay != Long.MAX_VALUE) {
          cancelTimer = timers.after(delay - (timers.monotonicNanos() - beganNanos), this::enqueue);
        }
        if (plan.pollNanos() != Long.MAX_VALUE) {
          long passedNanos = timers.routine().monotonicNanos() - plan.routineNanos();
          cancelPoll =
              timers.poll(plan.pollNanos() - passedNanos, plan::steadyNanos, this::enqueue);
        }
      }
    }
  }
}
