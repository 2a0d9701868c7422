package dev.swarmsim.simulator.base.time;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The event queue of a simulated world. All events run here, ordered by virtual time and then
 * insertion; this single total order makes runs repeatable.
 *
 * <p>Single-threaded. Time is in virtual nanoseconds since the world began and jumps from event to
 * event.
 *
 * <p>This is the simulator's hottest path. The next events wait in a sorted array, which holds all
 * events of a small world. A heap holds the rest.
 */
public final class EventQueue {
  private static final int INITIAL_CAPACITY = 64;
  private static final int MAX_NEAR = 96;

  /** Events that precede all in the heap, the next one last. */
  private final Scheduled[] near = new Scheduled[MAX_NEAR];

  private final long[] nearTimes = new long[MAX_NEAR];
  private int nearCount;

  private Scheduled[] heap = new Scheduled[INITIAL_CAPACITY];

  /** The times of the events in {@link #heap}, so that sifting reads one array. */
  private long[] times = new long[INITIAL_CAPACITY];

  private int size;
  private long nowNanos;
  private long inserted;
  private long executed;

  private final ChangeCounter changes = new ChangeCounter(this);
  private final Instants instants = new Instants(this);

  /** Returns the observers of the state between these events. */
  public Instants instants() {
    return instants;
  }

  /** Returns the changes of the world that these events make. */
  public ChangeCounter changes() {
    return changes;
  }

  /** Returns the current virtual time. */
  public long nowNanos() {
    return nowNanos;
  }

  /** Returns the number of events executed. */
  public long executed() {
    return executed;
  }

  /**
   * Schedules an action. A time in the past means now, after the events already due.
   *
   * @return a handle to cancel it
   */
  public Scheduled at(long timeNanos, Runnable action) {
    var scheduled = new Scheduled(Math.max(timeNanos, nowNanos), inserted++, action);
    if (size > 0 && scheduled.timeNanos >= times[0]) {
      addToHeap(scheduled, scheduled.timeNanos);
    } else {
      addToNear(scheduled);
    }
    return scheduled;
  }

  /** Schedules an action after a delay. */
  public Scheduled after(long delayNanos, Runnable action) {
    return at(nowNanos + Math.max(0, delayNanos), action);
  }

  /** Returns when the next event is due; {@link Long#MAX_VALUE} if there is none. */
  public long nextNanos() {
    Scheduled next = peek();
    return next == null ? Long.MAX_VALUE : next.timeNanos;
  }

  /**
   * Runs the next event.
   *
   * @return false if there is none
   */
  public boolean step() {
    Scheduled next = peek();
    if (next == null) {
      return false;
    }
    removeFirst();
    nowNanos = next.timeNanos;
    executed++;
    Runnable action = next.action;
    next.action = null;
    action.run();
    return true;
  }

  /** Advances time without running an event; no earlier event may be pending. */
  public void advanceTo(long timeNanos) {
    if (timeNanos < nowNanos || nextNanos() < timeNanos) {
      throw new IllegalStateException(
          "cannot jump from " + nowNanos + " to " + timeNanos + ", next event at " + nextNanos());
    }
    nowNanos = timeNanos;
  }

  /** Returns the time beyond which {@link #skip} must not move; {@link Long#MAX_VALUE} for none. */
  public long skipLimitNanos() {
    return pending()
        .mapToLong(event -> event.isRoutine() ? event.routineUntil.getAsLong() : event.timeNanos)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the time of the next event that is not routine; {@link Long#MAX_VALUE} for none. */
  public long nextDueNanos() {
    return pending()
        .filter(event -> !event.isRoutine())
        .mapToLong(Scheduled::timeNanos)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns whether an event is pending that {@linkplain Scheduled#endsTransit ends a transit}. */
  public boolean isInTransit() {
    return pending().anyMatch(event -> event.endsTransit);
  }

  /** Returns the time by which each routine event that is pending will have run. */
  public long routineDoneNanos() {
    return pending()
        .filter(Scheduled::isRoutine)
        .mapToLong(Scheduled::timeNanos)
        .max()
        .orElse(nowNanos);
  }

  /**
   * Advances time, and postpones all {@linkplain Scheduled#routine() routine} events by as much.
   *
   * @throws IllegalStateException if another event is due earlier
   */
  public void skip(long nanos) {
    Scheduled[] events = pending().toArray(Scheduled[]::new);
    for (Scheduled event : events) {
      event.timeNanos += event.isRoutine() ? nanos : 0;
    }
    Arrays.sort(
        events,
        Comparator.comparingLong(Scheduled::timeNanos).thenComparingLong(event -> event.order));
    Arrays.fill(near, null);
    nearCount = 0;
    size = events.length;
    // A sorted array is a heap.
    heap = Arrays.copyOf(events, size + INITIAL_CAPACITY);
    times = new long[heap.length];
    for (int i = 0; i < size; i++) {
      times[i] = heap[i].timeNanos;
    }
    advanceTo(nowNanos + nanos);
  }

  private Stream<Scheduled> pending() {
    return Stream.concat(Arrays.stream(near, 0, nearCount), Arrays.stream(heap, 0, size))
        .filter(event -> event.action != null);
  }

  /** Drops cancelled events and returns the next one; null if there is none. */
  private Scheduled peek() {
    while (true) {
      Scheduled next = nearCount > 0 ? near[nearCount - 1] : heap[0];
      if (next == null || next.action != null) {
        return next;
      }
      removeFirst();
    }
  }

  private void removeFirst() {
    if (nearCount > 0) {
      near[--nearCount] = null;
      return;
    }
    if (--size > 0) {
      siftDownLast();
    }
    heap[size] = null;
  }

  /** Inserts a new event that precedes the heap. If the array is full, its latest event leaves. */
  private void addToNear(Scheduled scheduled) {
    if (nearCount == MAX_NEAR) {
      Scheduled latest = nearTimes[0] <= scheduled.timeNanos ? scheduled : near[0];
      addToHeap(latest, Long.MIN_VALUE);
      if (latest == scheduled) {
        return;
      }
      moveNear(1, 0, --nearCount);
    }
    int place = nearCount;
    // The new event is the last of its time.
    while (place > 0 && nearTimes[place - 1] <= scheduled.timeNanos) {
      place--;
    }
    if (place < nearCount) {
      moveNear(place, place + 1, nearCount - place);
    }
    near[place] = scheduled;
    nearTimes[place] = scheduled.timeNanos;
    nearCount++;
  }

  private void moveNear(int from, int to, int count) {
    System.arraycopy(near, from, near, to, count);
    System.arraycopy(nearTimes, from, nearTimes, to, count);
  }

  /** Adds an event, and sifts it up past those that are due after {@code afterNanos}. */
  private void addToHeap(Scheduled scheduled, long afterNanos) {
    if (size == heap.length) {
      heap = Arrays.copyOf(heap, 2 * size);
      times = Arrays.copyOf(times, 2 * size);
    }
    int place = size++;
    while (place > 0) {
      int parent = (place - 1) >>> 1;
      if (times[parent] <= afterNanos) {
        break;
      }
      put(place, heap[parent], times[parent]);
      place = parent;
    }
    put(place, scheduled, scheduled.timeNanos);
  }

  /** Sifts the event after the end of the heap down from the free root. */
  private void siftDownLast() {
    int place = 0;
    int child = 1;
    while (child < size) {
      if (child + 1 < size && isBefore(child + 1, child)) {
        child++;
      }
      if (!isBefore(child, size)) {
        break;
      }
      put(place, heap[child], times[child]);
      place = child;
      child = 2 * place + 1;
    }
    put(place, heap[size], times[size]);
  }

  private boolean isBefore(int one, int other) {
    return times[one] != times[other]
        ? times[one] < times[other]
        : heap[one].order < heap[other].order;
  }

  private void put(int place, Scheduled scheduled, long timeNanos) {
    heap[place] = scheduled;
    times[place] = timeNanos;
  }

  /** A handle to a scheduled event. */
  public static final class Scheduled {

    private final long order;
    private long timeNanos;
    private Runnable action;

    /** Null unless the event is routine. */
    private LongSupplier routineUntil;

    private boolean endsTransit;

    private Scheduled(long timeNanos, long order, Runnable action) {
      this.timeNanos = timeNanos;
      this.order = order;
      this.action = action;
    }

    /** Returns its due time, in virtual nanoseconds. */
    public long timeNanos() {
      return timeNanos;
    }

    /**
     * Marks the event as routine, and returns it. Such an event, like a heartbeat, recurs with the
     * same result while nothing else happens, so {@link EventQueue#skip} may postpone it.
     */
    public Scheduled routine() {
      return routineUntil(() -> Long.MAX_VALUE);
    }

    /** Like {@link #routine()}, for an event that has another result from some virtual time on. */
    public Scheduled routineUntil(LongSupplier nanos) {
      routineUntil = nanos;
      return this;
    }

    /**
     * Marks the event as the arrival of a message or the end of a sync. Routine timeouts race with
     * it, so they must not be postponed while it is pending.
     */
    public void endsTransit() {
      endsTransit = true;
    }

    private boolean isRoutine() {
      return routineUntil != null;
    }

    /** Cancels the event; does nothing if it has already run. */
    public void cancel() {
      action = null;
    }
  }
}
