package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.EngineEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Publishes a daemon's events to listeners and keeps the last 256, as the Engine does.
 *
 * <p>A manager also publishes events for nodes, services, networks, secrets and configs, but not
 * for tasks.
 */
public final class EventLog {
  private static final int KEPT = 256;

  private final VirtualClock clock;
  private final Deque<Entry> past = new ArrayDeque<>();
  private final List<Consumer<EngineEvent>> listeners = new ArrayList<>();
  private boolean listens;
  private long count;

  /** A stored event. It is converted lazily because most events are never read. */
  private interface Entry {
    EngineEvent toEngineEvent();

    record Local(EngineEvent toEngineEvent) implements Entry {}

    record InSwarm(long timeNanos, StoreEvent<?> event) implements Entry {
      @Override
      public EngineEvent toEngineEvent() {
        return SwarmEvents.toEngineEvent(timeNanos, event);
      }
    }
  }

  public EventLog(VirtualClock clock) {
    this.clock = clock;
  }

  public List<EngineEvent> past() {
    return past.stream().map(Entry::toEngineEvent).toList();
  }

  public Runnable listen(Consumer<EngineEvent> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** Returns the number of events published so far. */
  public long count() {
    return count;
  }

  public int listeners() {
    return listeners.size();
  }

  void publish(
      String scope, String type, String action, String id, SortedMap<String, String> attributes) {
    keep(new Entry.Local(new EngineEvent(clock.nowNanos(), scope, type, action, id, attributes)));
  }

  /**
   * Publishes the changes of a transaction that this manager has applied. An Engine starts to watch
   * the store when its node is ready, so earlier changes produce no events.
   *
   * @param ready whether this node is ready
   */
  public void committed(List<StoreEvent<?>> events, BooleanSupplier ready) {
    listens = listens || ready.getAsBoolean();
    if (!listens) {
      return;
    }
    for (StoreEvent<?> event : events) {
      if (SwarmEvents.isPublished(event)) {
        keep(new Entry.InSwarm(clock.nowNanos(), event));
      }
    }
  }

  /** Publishes a local event whose attributes are built only if it is read. */
  void publishLazily(
      String type, String action, String id, Supplier<SortedMap<String, String>> attributes) {
    long timeNanos = clock.nowNanos();
    keep(() -> new EngineEvent(timeNanos, "local", type, action, id, attributes.get()));
  }

  private void keep(Entry entry) {
    count++;
    past.addLast(entry);
    if (past.size() > KEPT) {
      past.removeFirst();
    }
    if (!listeners.isEmpty()) {
      EngineEvent event = entry.toEngineEvent();
      List.copyOf(listeners).forEach(listener -> listener.accept(event));
    }
  }
}
