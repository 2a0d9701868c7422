package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.WriteJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Passes the events of a control plane to its checks and listeners, and keeps the committed state.
 *
 * <p>Each {@link StoreHistory} is checked by itself. Listeners see only one of them, and receive
 * the differences as changes when the cluster turns to another.
 */
public final class PlaneEvents {
  private final Infrastructure infrastructure;
  private final Function<CommittedObjects, List<PlaneListener>> checks;
  private final List<PlaneListener> listeners = new ArrayList<>();
  private final List<StoreHistory> histories = new ArrayList<>();
  private final Set<String> warned = new TreeSet<>();
  private final WriteJournal journal = new WriteJournal();
  private StoreHistory shown;
  private Optional<AbandonedWrites> abandoned = Optional.empty();

  /** Begins the first history. The function creates the checks of each. */
  public PlaneEvents(
      Infrastructure infrastructure, Function<CommittedObjects, List<PlaneListener>> checks) {
    this.infrastructure = infrastructure;
    this.checks = checks;
    this.shown = begin("the return to the first cluster", Optional.empty(), 0, new RevisionStore());
  }

  /** Begins a history with the keys of a store; see {@link StoreHistory} for the rest. */
  public StoreHistory begin(
      String origin, Optional<StoreHistory> parent, long forkRevision, RevisionStore first) {
    var committed = new CommittedObjects();
    var history =
        new StoreHistory(
            histories.size() + 1, origin, parent, forkRevision, committed, checks.apply(committed));
    histories.add(history);
    parent.ifPresent(
        from -> journal.forked(history.number(), new DataVersion(from.number(), forkRevision)));
    committed.load(
        infrastructure.nowNanos(),
        first,
        change -> history.check(check -> check.committed(change)));
    return history;
  }

  /** Returns the users' writes in all histories. */
  public WriteJournal journal() {
    return journal;
  }

  StoreHistory history(int number) {
    return histories.get(number - 1);
  }

  /** Returns the history that listeners see. */
  public StoreHistory shown() {
    return shown;
  }

  /** Returns the state of that history. Its cache of objects is always the same instance. */
  public CommittedObjects committed() {
    return shown.committed();
  }

  /** Turns to another history, and reports the writes that this gives up. */
  public void show(StoreHistory next) {
    long fromRevision = committed().revision();
    List<CommittedChange> changes =
        next.committed().takeOver(infrastructure.nowNanos(), committed());
    shown = next;
    infrastructure.changes().report(WorldPart.MACHINES);
    var writes = AbandonedWrites.of(next.origin(), fromRevision, committed().revision(), changes);
    abandoned = Optional.of(writes);
    if (writes.named().isEmpty()) {
      infrastructure.log(writes.describe());
    } else {
      infrastructure.addFinding(writes.describe());
    }
    for (CommittedChange change : changes) {
      committed().show(change);
      infrastructure.changes().report(WorldPart.OBJECTS);
      publish(listener -> listener.committed(change));
    }
    // Whether the cluster is writable depends on its namespaces, which are only now the new ones.
    infrastructure.changes().report(WorldPart.MACHINES);
  }

  /** Returns whether a client is found for the first time not to have noticed a history. */
  boolean isFirstWarning(String client, StoreHistory history) {
    return warned.add(client + " " + history.number());
  }

  /** Returns what the last turn to another history has given up. */
  public Optional<AbandonedWrites> abandoned() {
    return abandoned;
  }

  public void listen(PlaneListener listener) {
    listeners.add(listener);
  }

  /** Passes an event to the listeners, and to no check. */
  public void publish(Consumer<PlaneListener> event) {
    for (int i = 0; i < listeners.size(); i++) {
      event.accept(listeners.get(i));
    }
  }

  /** Passes an event to the checks of a history, and then to the listeners. */
  void publish(StoreHistory history, Consumer<PlaneListener> event) {
    history.check(event);
    publish(event);
  }

  /** Takes in a change that a member of etcd has made to its store. */
  public void applied(StoreHistory history, String node, StoreChange stored) {
    Optional<CommittedChange> change = history.committed().apply(infrastructure.nowNanos(), stored);
    if (change.isPresent()) {
      if (!change.get().renewsLease()) {
        infrastructure.changes().report(WorldPart.OBJECTS);
        UserWrites.note(change.get(), history, journal);
      }
      if (change.get().kind() == ApiKind.NAMESPACE && history.beganEmpty()) {
        // Whether such a cluster is writable depends on its namespaces.
        infrastructure.changes().report(WorldPart.MACHINES);
      }
      history.check(check -> check.committed(change.get()));
      if (history.number() == shown.number()) {
        publish(listener -> listener.committed(change.get()));
      }
    }
    history.check(check -> check.applied(node, stored));
  }

  /**
   * Returns a receiver that first passes each value to those checks and listeners that ask for it.
   *
   * @param checked whether a value still belongs to the history
   */
  <T> Consumer<T> tap(
      StoreHistory history,
      BooleanSupplier checked,
      Function<PlaneListener, Optional<Consumer<T>>> asks,
      Consumer<T> receiver) {
    Consumer<T> checking = tap(history.checks(), asks, _ -> {});
    return tap(
        listeners,
        asks,
        value -> {
          if (checked.getAsBoolean()) {
            checking.accept(value);
          }
          receiver.accept(value);
        });
  }

  private static <T> Consumer<T> tap(
      List<PlaneListener> asked,
      Function<PlaneListener, Optional<Consumer<T>>> asks,
      Consumer<T> receiver) {
    Consumer<T> all = receiver;
    for (int i = 0; i < asked.size(); i++) {
      Optional<Consumer<T>> own = asks.apply(asked.get(i));
      all = own.isPresent() ? own.get().andThen(all) : all;
    }
    return all;
  }

  /** Returns a controller whose plans are published. */
  public Controller watched(Controller controller) {
    return new Controller() {
      @Override
      public String name() {
        return controller.name();
      }

      @Override
      public void changed(CacheChange change, Consumer<String> enqueue) {
        controller.changed(change, enqueue);
      }

      @Override
      public void sync(String key, SyncPlan plan) {
        controller.sync(key, plan);
        if (!plan.steps().isEmpty()) {
          publish(shown, listener -> listener.planned(controller.name(), key, plan));
        }
      }
    };
  }
}
