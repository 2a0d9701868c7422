package dev.swarmsim.testkit;

import static dev.swarmsim.testkit.Failures.assertContains;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimelinesTest {
  private static final Timelines SWARM = Timelines.on(SimulatedSwarm.of(3, 2));

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void timelinesAndTheirVariantsKeepTheSettings(long seed) {
    Timelines narrow =
        SWARM
            .kinds("crash", "pause")
            .targets("w1", "m2")
            .lengths(ofSeconds(7), ofSeconds(20))
            .maxFaults(2)
            .moments()
            .commands("node ls")
            .maxCommands(3);
    for (Shrinkable<FaultTimeline> one :
        draw(narrow, seed)
            .flatMap(drawn -> Stream.concat(Stream.of(drawn), drawn.shrink()))
            .toList()) {
      List<TimelineEntry> faults =
          one.value().entries().stream().filter(entry -> !entry.isCommand()).toList();
      assertTrue(
          faults.size() <= 2 && one.value().entries().size() - faults.size() <= 3,
          one.value().toString());
      for (TimelineEntry fault : faults) {
        assertTrue(fault.toString().matches("at \\S+ (crash|pause) (w1|m2) .*"), fault.toString());
        assertEquals(
            Math.clamp(fault.lengthNanos(), ofSeconds(7).toNanos(), ofSeconds(20).toNanos()),
            fault.lengthNanos());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void writtenStepKeepsItsValuesWhileItShrinks(long seed) {
    draw(SWARM.kinds("{isolate: w1, one-way: in, for: 10m}"), seed)
        .flatMap(Shrinkable::shrink)
        .flatMap(one -> one.value().entries().stream())
        .forEach(entry -> assertContains("isolate w1 (in) for 10m", entry.toString()));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void shrinkingEndsWhicheverVariantFails(long seed) {
    var random = new Random(seed);
    for (Shrinkable<FaultTimeline> drawn : draw(SWARM.commands("node ls"), seed).toList()) {
      var seen = new HashSet<FaultTimeline>();
      for (var variants = List.of(drawn); !variants.isEmpty(); ) {
        Shrinkable<FaultTimeline> next = variants.get(random.nextInt(variants.size()));
        assertTrue(seen.add(next.value()), next.value().toString());
        variants = next.shrink().toList();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void lengthsLieOnBothSidesOfAnEviction(long seed) {
    LongSummaryStatistics lengths =
        draw(Timelines.on(SimulatedKubernetes.of(3, 2)).kinds("crash"), seed)
            .flatMap(one -> one.value().entries().stream())
            .mapToLong(TimelineEntry::lengthNanos)
            .summaryStatistics();
    assertTrue(
        lengths.getMin() < ofSeconds(1).toNanos() && lengths.getMax() > ofMinutes(6).toNanos(),
        lengths.toString());
  }

  @Test
  void mistakenSettingsAreRejectedWithTheirCause() {
    assertRejected("crash", () -> SWARM.kinds("crsh"));
    assertRejected("w7", () -> SWARM.targets("w7"));
    assertRejected("node-down", () -> SWARM.moments("node-dwon"));
    assertRejected("--replics", () -> SWARM.commands("service create --replics 2 nginx"));
    assertRejected("remove shows", () -> SWARM.commands("{docker: node ls, shows: m1}"));
    assertRejected("cannot apply", () -> SWARM.kinds("partition").targets("w1").generator(1));
    assertRejected(
        "same nodes",
        () ->
            SimulatedSwarm.of(1, 0)
                .start()
                .inject(draw(SWARM, 1).findFirst().orElseThrow().value()));
  }

  private static void assertRejected(String text, Executable setting) {
    assertContains(text, assertThrows(IllegalArgumentException.class, setting).getMessage());
  }

  private static Stream<Shrinkable<FaultTimeline>> draw(Timelines timelines, long seed) {
    return timelines.generator(1).stream(new Random(seed)).limit(100);
  }
}
