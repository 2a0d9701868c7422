package dev.swarmsim.simulator.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.WorldChange.MachineState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimelineFrameTest {
  @Test
  void withTwoOfThreeDownNothingCanBeWrittenAndTheTasksAreStillThere() {
    RecordedTimeline recorded =
        RecordedTimeline.of(
            "managers: 3, workers: 2",
            """
              - {at: 20s, on: m1, docker: service create --name web --replicas 4 --constraint node.role==worker nginx}
              - {at: 60s, crash: [m1, m2]}
            """);

    TimelineFrame.Quorum quorum = recorded.at(100).quorum().orElseThrow();
    assertFalse(quorum.writable());
    assertEquals(List.of("m3"), quorum.reachable());
    assertEquals(2, quorum.needed());
    assertEquals(Optional.empty(), quorum.leader());
    assertEquals(4, recorded.at(100).tasks().values().stream().mapToInt(List::size).sum());
  }

  @Test
  void minorityLeaderIsNotDrawnAsTheLeader() {
    RecordedTimeline recorded =
        RecordedTimeline.of("managers: 5", "  - {at: 30s, isolate: [m1, m2]}\n");

    TimelineFrame.Quorum soon = recorded.at(33).quorum().orElseThrow();
    TimelineFrame.Quorum later = recorded.at(80).quorum().orElseThrow();
    assertEquals(3, soon.reachable().size());
    assertFalse(soon.leader().equals(Optional.of("m1")));
    assertTrue(List.of("m3", "m4", "m5").contains(later.leader().orElseThrow()));
    assertEquals(
        List.of(List.of("m1", "m2"), List.of("m3", "m4", "m5")),
        recorded.at(80).groups(List.of("m1", "m2", "m3", "m4", "m5")));
  }

  @Test
  void pausedManagerIsDrawnAsUnreachable() {
    RecordedTimeline recorded =
        RecordedTimeline.of("managers: 3", "  - {at: 30s, pause: m3, for: 20s}\n");

    assertEquals(MachineState.PAUSED, recorded.at(40).machineState("m3"));
    assertEquals(2, recorded.at(40).quorum().orElseThrow().reachable().size());
    assertEquals(3, recorded.at(60).quorum().orElseThrow().reachable().size());
  }

  @Test
  void ringIsDrawnForAnyTime() {
    RecordedTimeline recorded =
        RecordedTimeline.of("managers: 3, workers: 3", "  - {at: 30s, isolate: m3}\n");

    for (int second = 0; second <= 120; second += 5) {
      String svg = RingDrawing.svg(recorded.timeline(), TimeUnit.SECONDS.toNanos(second));
      assertTrue(svg.startsWith("<svg xmlns=\"http://www.w3.org/2000/svg\""), svg);
      assertTrue(svg.endsWith("</svg>\n"), svg);
    }
    String cut = RingDrawing.svg(recorded.timeline(), TimeUnit.SECONDS.toNanos(60));
    assertTrue(cut.contains("class=\"cut\""), cut);
    assertTrue(cut.contains("2 of 3 reachable, quorum 2, may lose 0 more"), cut);
  }
}
