package dev.swarmsim.simulator.runner.meter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The periods of single replicas, and of their number. */
class ReplicaGaugeTest {
  private static ReplicaGauge<String> gauge(String... initial) {
    return new ReplicaGauge<>(List.of(initial), replica -> replica.substring(0, 1), 100);
  }

  private static void change(ReplicaGauge<String> gauge, String replica, boolean runs, long nanos) {
    gauge.update(replica, runs, nanos);
    gauge.sample(nanos);
  }

  @Test
  void restartOfTheOnlyReplicaIsAGap() {
    ReplicaGauge<String> gauge = gauge("a");

    change(gauge, "a", false, 110);
    change(gauge, "a", true, 140);

    assertEquals(
        List.of(new Period<>(1, 0, 10), new Period<>(0, 10, 40), new Period<>(1, 40)),
        gauge.levels());
    assertEquals(30, gauge.gapNanos());
    assertEquals(List.of("a"), gauge.stopped());
    assertEquals(List.of("a"), gauge.started());
  }

  @Test
  void firstStartAndLastingOutageAreNoGaps() {
    ReplicaGauge<String> gauge = gauge();

    change(gauge, "a", true, 110);
    change(gauge, "a", false, 140);
    gauge.sample(200);

    assertEquals(0, gauge.gapNanos());
    assertEquals(100, gauge.changedNanos());
    assertEquals(List.of(new Period<>("a", 110, 140)), gauge.lifetimes());
  }

  @Test
  void newVersionOfAReplicaContinuesItsPeriod() {
    ReplicaGauge<String> gauge = gauge("a1", "b1");

    assertFalse(gauge.update("a2", true, 110));

    assertEquals(List.of(Period.throughout("a2"), Period.throughout("b1")), gauge.lifetimes());
    assertEquals(List.of(), gauge.started());
  }
}
