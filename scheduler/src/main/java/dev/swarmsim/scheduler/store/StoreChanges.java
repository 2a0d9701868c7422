package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.StoreAction;
import dev.swarmsim.scheduler.model.StoreActions;
import java.util.List;
import java.util.Optional;

/**
 * The changes of a Raft entry, ready to be applied to any number of stores. Ids and names are read
 * from the objects once. Immutable.
 */
public final class StoreChanges {
  private final Change<?>[] changes;

  private StoreChanges(Change<?>[] changes) {
    this.changes = changes;
  }

  /**
   * Reads the changes of an entry.
   *
   * @throws IllegalArgumentException if one carries no object of a known kind
   */
  public static StoreChanges of(StoreActions entry) {
    var changes = new Change<?>[entry.getActionsCount()];
    for (int i = 0; i < changes.length; i++) {
      StoreAction action = entry.getActions(i);
      changes[i] = Change.fromAction(action);
    }
    return new StoreChanges(changes);
  }

  List<StoreEvent<?>> applyTo(StoreTables tables) {
    var events = new StoreEvent<?>[changes.length];
    int count = 0;
    for (Change<?> change : changes) {
      Optional<? extends StoreEvent<?>> event = change.applyTo(tables);
      if (event.isPresent()) {
        events[count++] = event.get();
      }
    }
    return new StoreEvents(events, count);
  }
}
