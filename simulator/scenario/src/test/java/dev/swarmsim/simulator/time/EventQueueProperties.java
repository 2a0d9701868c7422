package dev.swarmsim.simulator.time;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class EventQueueProperties {
  private record Event(long timeNanos, int order) {}

  @Property(tries = 100)
  void eventsRunByTimeAndThenInsertion(@ForAll long seed) {
    var random = new Random(seed);
    var queue = new EventQueue();
    List<Event> expected = new ArrayList<>();
    List<Event> ran = new ArrayList<>();

    for (int order = 0; order < 500; order++) {
      var event = new Event(queue.nowNanos() + random.nextInt(20), order);
      EventQueue.Scheduled scheduled = queue.at(event.timeNanos(), () -> ran.add(event));
      if (random.nextInt(5) == 0) {
        scheduled.cancel();
      } else {
        expected.add(event);
      }
      if (random.nextInt(3) == 0) {
        queue.step();
      }
    }
    while (queue.nextNanos() != Long.MAX_VALUE) {
      queue.step();
    }

    expected.sort(Comparator.comparingLong(Event::timeNanos).thenComparingInt(Event::order));
    assertEquals(expected, ran);
  }
}
