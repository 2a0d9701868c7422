package dev.swarmsim.simulator.base.time;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class EventQueueProperties {
  private record Event(long timeNanos, int order) {}

  @Property(tries = 300)
  void eventsRunByTimeAndThenInsertion(@ForAll long seed) {
    var random = new Random(seed);
    var queue = new EventQueue();
    List<Event> expected = new ArrayList<>();
    List<Event> ran = new ArrayList<>();

    int spread = 1 + random.nextInt(40);
    int stepsInTen = random.nextInt(10);

    for (int order = 0; order < 500; order++) {
      long delay = random.nextInt(20) == 0 ? 1000 : random.nextInt(spread);
      var event = new Event(queue.nowNanos() + delay, order);
      EventQueue.Scheduled scheduled = queue.at(event.timeNanos(), () -> ran.add(event));
      if (random.nextInt(5) == 0) {
        scheduled.cancel();
      } else {
        expected.add(event);
      }
      if (random.nextInt(10) < stepsInTen) {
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
