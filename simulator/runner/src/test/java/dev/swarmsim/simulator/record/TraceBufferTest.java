package dev.swarmsim.simulator.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.TraceHash;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TraceBufferTest {
  @Test
  void unboundedBufferReturnsEveryRecord() {
    TraceBuffer buffer = filled(TraceBuffer.whole(), 10_000, -1);

    assertEquals(10_000, buffer.length());
    assertEquals(1, buffer.firstKept());
    assertEquals("m1", buffer.at(7_777).orElseThrow().node());
    assertEquals(7_777, buffer.at(7_777).orElseThrow().detail());
    assertEquals(9, buffer.checkpoints());
    assertEquals(buffer.at(1024).orElseThrow().hash(), buffer.checkpoint(0));
    assertEquals(buffer.at(10_000).orElseThrow().hash(), buffer.hash());
  }

  @Test
  void ringKeepsTheLastRecordsAndEveryCheckpoint() {
    TraceBuffer whole = filled(TraceBuffer.whole(), 50_000, -1);

    TraceBuffer ring = filled(TraceBuffer.lastOf(5_000), 50_000, -1);

    assertTrue(ring.firstKept() > 50_000 - 5_000 - 3 * 4096, "kept from " + ring.firstKept());
    assertTrue(ring.firstKept() <= 45_001, "kept from " + ring.firstKept());
    assertEquals(Optional.empty(), ring.at(ring.firstKept() - 1));
    assertEquals(whole.at(ring.firstKept()), ring.at(ring.firstKept()));
    assertEquals(whole.at(50_000), ring.at(50_000));
    assertEquals(48, ring.checkpoints());
    assertEquals(whole.checkpoint(3), ring.checkpoint(3));
  }

  @Test
  void checkpointOnlyBufferKeepsNoRecord() {
    TraceBuffer buffer = filled(TraceBuffer.lastOf(0), 3_000, -1);

    assertEquals(Optional.empty(), buffer.at(3_000));
    assertEquals(2, buffer.checkpoints());
    assertEquals(3_001, buffer.firstKept());
  }

  /**
   * Records so many events.
   *
   * @param odd the number of the event that is another one than usual; -1 for none
   */
  static TraceBuffer filled(TraceBuffer buffer, int events, int odd) {
    var trace = new TraceHash();
    trace.listen(buffer::recorded);
    for (int i = 1; i <= events; i++) {
      trace.record(i * 1_000_000L, "m" + i % 2, i == odd ? "odd" : "Woken", i);
    }
    return buffer;
  }
}
