package dev.swarmsim.scheduler.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.scheduler.model.Node;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoreEventsTest {
  @Test
  void listEndsAtItsSizeAndEqualsAnyOtherList() {
    var event =
        new StoreEvent<>(ObjectKind.NODE, Optional.empty(), Optional.of(Node.getDefaultInstance()));

    var events = new StoreEvents(new StoreEvent<?>[] {event, null}, 1);
    Iterator<StoreEvent<?>> iterator = events.iterator();

    assertEquals(List.of(event), events);
    assertEquals(event, iterator.next());
    assertFalse(iterator.hasNext());
    assertThrows(NoSuchElementException.class, iterator::next);
    assertThrows(IndexOutOfBoundsException.class, () -> events.get(1));
  }
}
