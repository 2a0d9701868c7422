package dev.swarmsim.kubernetes.control;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The input of one sync, and its effects: requests, events, and when to sync again. */
public final class SyncPlan {
  /** A planned request. */
  public static final class Step {
    private final ApiRequest request;
    private Function<ApiResult, Optional<Notice>> outcome = _ -> Optional.empty();

    private Consumer<ApiResult> observer = _ -> {};

    private Step(ApiRequest request) {
      this.request = request;
    }

    public ApiRequest request() {
      return request;
    }

    /** Sets the event that follows if the request succeeds. */
    public void reports(Tree object, String reason, String message) {
      then(result ->
          Optional.of(Notice.normal(object, reason, message)).filter(_ -> result.succeeded()));
    }

    /** Sets the function that receives the result, and returns the event about it. */
    public void then(Function<ApiResult, Optional<Notice>> function) {
      outcome = function;
    }

    /** Sets a function that receives the result, and may plan further requests of this sync. */
    public void next(Consumer<ApiResult> function) {
      then(result -> {
        function.accept(result);
        return Optional.empty();
      });
    }

    /** Adds a receiver of the result that has no part in the decisions, such as a check. */
    public void observe(Consumer<ApiResult> receiver) {
      observer = observer.andThen(receiver);
    }

    /** Passes the result to that function. */
    public Optional<Notice> ended(ApiResult result) {
      observer.accept(result);
      return outcome.apply(result);
    }
  }

  private final ObjectCache objects;
  private final long nowNanos;
  private final long monotonicNanos;
  private final long routineNanos;
  private final RandomGenerator random;
  private final List<Step> steps = new ArrayList<>();
  private final List<Notice> notices = new ArrayList<>();
  private long againNanos = Long.MAX_VALUE;
  private long pollNanos = Long.MAX_VALUE;
  private BooleanSupplier steady = () -> false;
  private long busyNanos = Times.MILLISECOND;

  /** Creates the plan of a process that has skipped no time. */
  public SyncPlan(ObjectCache objects, long nowNanos, long monotonicNanos, RandomGenerator random) {
    this(objects, nowNanos, monotonicNanos, monotonicNanos, random);
  }

  SyncPlan(
      ObjectCache objects,
      long nowNanos,
      long monotonicNanos,
      long routineNanos,
      RandomGenerator random) {
    this.routineNanos = routineNanos;
    this.objects = objects;
    this.nowNanos = nowNanos;
    this.monotonicNanos = monotonicNanos;
    this.random = random;
  }

  public ObjectCache objects() {
    return objects;
  }

  /** Returns the date. */
  public long nowNanos() {
    return nowNanos;
  }

  public long monotonicNanos() {
    return monotonicNanos;
  }

  /**
   * Returns the time by which heartbeats are judged; see {@link
   * dev.swarmsim.kubernetes.api.Timers#routine}.
   */
  public long routineNanos() {
    return routineNanos;
  }

  public RandomGenerator random() {
    return random;
  }

  /** Plans a request. If it fails, the key is synced again after a back-off. */
  public Step send(ApiRequest request) {
    steps.add(new Step(request));
    return steps.getLast();
  }

  /** Plans an update of the status, unless it is the same. */
  public void setStatus(ApiKind kind, Tree old, Tree object) {
    if (!TreeDecoder.normal(kind.type(), object).equals(old)) {
      send(ApiRequest.updateStatus(kind, object));
    }
  }

  public void report(Notice notice) {
    notices.add(notice);
  }

  /** Asks for another sync after a delay at the latest. */
  public void againAfter(long delayNanos) {
    againNanos = Math.min(againNanos, Math.max(0, delayNanos));
  }

  /**
   * Asks for the next of a periodic sync, on the clock of {@link #routineNanos}.
   *
   * @param isSteady tells at any time until then whether that sync would find nothing to do
   */
  public void pollAfter(long delayNanos, BooleanSupplier isSteady) {
    pollNanos = Math.max(0, delayNanos);
    steady = isSteady;
  }

  /** Asks for another sync at a date, unless that has passed or is {@code Long.MAX_VALUE}. */
  public void againAt(long dateNanos) {
    if (dateNanos > nowNanos && dateNanos != Long.MAX_VALUE) {
      againAfter(dateNanos - nowNanos);
    }
  }

  /**
   * Lets the sync take 0.1 ms for each of some objects. Changes meanwhile cause only one more sync,
   * so a large workload does not cost the square of its size.
   */
  public void examined(int count) {
    busyNanos += count * Times.MILLISECOND / 10;
  }

  public List<Step> steps() {
    return steps;
  }

  public List<Notice> notices() {
    return notices;
  }

  /** Returns the delay of the next sync; {@code Long.MAX_VALUE} for none. */
  public long againNanos() {
    return Math.min(againNanos, pollNanos);
  }

  /** Like {@link #againNanos}, without a poll. */
  long dueNanos() {
    return againNanos;
  }

  long pollNanos() {
    return pollNanos;
  }

  /** Returns for how long the poll may be postponed. */
  long steadyNanos() {
    return steady.getAsBoolean() ? Long.MAX_VALUE : 0;
  }

  long busyNanos() {
    return busyNanos;
  }
}
