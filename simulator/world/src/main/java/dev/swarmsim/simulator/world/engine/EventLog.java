package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.time.VirtualClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What one daemon tells those who listen for events, and the last 256 of it, as the Engine keeps
 * them. A manager tells of nodes, services, networks, secrets and configs; tasks are not told of.
 */
public final class EventLog {
  private static final int KEPT = 256;

  private final VirtualClock clock;
  private final Deque<Happened> past = new ArrayDeque<>();
  private final List<Consumer<EngineEvent>> listeners = new ArrayList<>();
  private boolean listens;

  /** Something to be told of. Put into words only when somebody asks: mostly nobody does. */
  private sealed interface Happened {
    EngineEvent told();

    record Here(EngineEvent told) implements Happened {}

    record InSwarm(long timeNanos, StoreEvent<?> event) implements Happened {
      @Override
      public EngineEvent told() {
        return SwarmEvents.told(timeNanos, event);
      }
    }
  }

  public EventLog(VirtualClock clock) {
    this.clock = clock;
  }

  public List<EngineEvent> past() {
    return past.stream().map(Happened::told).toList();
  }

  public Runnable listen(Consumer<EngineEvent> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  public int listeners() {
    return listeners.size();
  }

  void publish(
      String scope, String type, String action, String id, SortedMap<String, String> attributes) {
    keep(new Happened.Here(new EngineEvent(clock.nowNanos(), scope, type, action, id, attributes)));
  }

  /**
   * A transaction of the swarm was committed, and this manager has it. An Engine listens to its
   * swarm from when its node is ready on: of what was before it tells nothing.
   *
   * @param ready whether this node is ready by now
   */
  public void committed(List<StoreEvent<?>> events, BooleanSupplier ready) {
    listens = listens || ready.getAsBoolean();
    if (!listens) {
      return;
    }
    for (StoreEvent<?> event : events) {
      if (SwarmEvents.isTold(event)) {
        keep(new Happened.InSwarm(clock.nowNanos(), event));
      }
    }
  }

  private void keep(Happened happened) {
    past.addLast(happened);
    if (past.size() > KEPT) {
      past.removeFirst();
    }
    if (!listeners.isEmpty()) {
      EngineEvent told = happened.told();
      List.copyOf(listeners).forEach(listener -> listener.accept(told));
    }
  }
}
