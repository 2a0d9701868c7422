package dev.swarmsim.simulator.machine.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.raft.LogPosition;
import java.util.HashMap;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ByPositionProperties {
  @Property(tries = 100)
  void behavesAsAMap(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    var table = new ByPosition<Integer>();
    var expected = new HashMap<LogPosition, Integer>();
    long lowest = random.nextLong(1, Long.MAX_VALUE / 2);
    for (int i = 0; i < 200; i++) {
      var position = new LogPosition(lowest + random.nextInt(40), 1 + random.nextInt(4));

      assertEquals(expected.get(position), table.get(position.index(), position.term()));
      if (expected.putIfAbsent(position, i) == null) {
        table.add(position.index(), position.term(), i);
      }
    }
  }
}
