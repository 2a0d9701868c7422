package dev.swarmsim.simulator.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Scenario;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimelineRecorderTest {
  private static final String THREE_AND_TWO = "managers: 3, workers: 2";

  @Test
  void recordingDoesNotChangeTheTrace() {
    Scenario scenario =
        RecordedTimeline.scenario(
            THREE_AND_TWO,
            """
              - {at: 20s, on: m1, docker: service create --name web --replicas 3 nginx}
              - {at: 40s, crash: leader, for: 30s}
            """);

    String without = ScenarioRunner.run(scenario, RunOptions.DEFAULT).traceHash();

    assertEquals(without, RecordedTimeline.run(scenario).result().traceHash());
  }

  @Test
  void crashLastsUntilItsMachinesAreUpAgain() {
    RunTimeline recorded =
        RecordedTimeline.of(
                THREE_AND_TWO,
                """
                  - {at: 30s, crash: [m2, w1]}
                  - {at: 40s, restart: m2}
                  - {at: 50s, restart: w1}
                """)
            .timeline();

    RunTimeline.Band crash = recorded.bands().getFirst();
    assertEquals(List.of("m2", "w1"), crash.nodes());
    assertEquals(seconds(30), crash.fromNanos());
    assertEquals(OptionalLong.of(seconds(50)), crash.toNanos());
    assertEquals(List.of("m2 loses power", "w1 loses power"), crash.effect().subList(0, 2));
  }

  @Test
  void cutWithoutADurationLastsUntilItIsHealed() {
    RunTimeline recorded =
        RecordedTimeline.of(
                THREE_AND_TWO,
                """
                  - {at: 30s, isolate: m2, id: cut}
                  - {at: 45s, heal: cut}
                """)
            .timeline();

    assertEquals(OptionalLong.of(seconds(45)), recorded.bands().getFirst().toNanos());
  }

  @Test
  void faultWithADurationEndsByItself() {
    RunTimeline recorded =
        RecordedTimeline.of(THREE_AND_TWO, "  - {at: 30s, pause: m2, for: 7s}\n").timeline();

    assertEquals(OptionalLong.of(seconds(37)), recorded.bands().getFirst().toNanos());
  }

  @Test
  void messagesToADeadManagerNeverArrive() {
    RunTimeline recorded =
        RecordedTimeline.of(THREE_AND_TWO, "  - {at: 30s, crash: m3}\n").timeline();

    List<RunTimeline.SentMessage> late =
        recorded.messages().stream()
            .filter(message -> message.to().equals("m3") && message.sentNanos() > seconds(31))
            .toList();
    assertFalse(late.isEmpty());
    assertTrue(late.stream().allMatch(message -> message.arrivedNanos().isEmpty()));
  }

  @Test
  void otherMessagesArriveAfterTheyAreSent() {
    RunTimeline recorded = RecordedTimeline.of(THREE_AND_TWO, "").timeline();

    assertTrue(recorded.messages().size() > 200);
    for (RunTimeline.SentMessage message : recorded.messages()) {
      if (message.sentNanos() < seconds(119)) {
        assertTrue(message.arrivedNanos().orElseThrow() > message.sentNanos(), message.toString());
      }
    }
  }

  @Test
  void frameUsesTheQuorumRuleOfTheScenario() {
    RunTimeline timeline = RecordedTimeline.of("managers: 2, quorum-rule: half", "").timeline();

    TimelineFrame.Quorum quorum = new TimelineFrame(timeline, seconds(10)).quorum().orElseThrow();
    assertEquals(2, quorum.voters().size());
    assertEquals(1, quorum.needed());
  }

  @Test
  void votersAreSeenToJoinOneByOne() {
    RunTimeline recorded = RecordedTimeline.of(THREE_AND_TWO, "").timeline();

    assertEquals(List.of("m1"), recorded.memberships().getFirst().voters());
    assertEquals(3, recorded.memberships().getLast().voters().size());
  }

  @Test
  void rolesFollowTheElection() {
    RunTimeline recorded =
        RecordedTimeline.of(THREE_AND_TWO, "  - {at: 30s, crash: m1}\n").timeline();

    RunTimeline.RoleChange next =
        recorded.roles().stream()
            .filter(part -> part.role() == Effect.Role.LEADER)
            .filter(part -> part.timeNanos() > seconds(30))
            .findFirst()
            .orElseThrow();
    assertFalse(next.node().equals("m1"));
    assertTrue(next.term() > 2);
    assertTrue(recorded.elections().stream().anyMatch(one -> one.term() == next.term()));
  }

  @Test
  void taskKnowsItsStatesItsNodesAndWhyItIsThere() {
    RunTimeline recorded =
        RecordedTimeline.of(
                THREE_AND_TWO,
                "  - {at: 20s, on: m1, docker: service create --name web --constraint"
                    + " node.hostname==w2 nginx}\n")
            .timeline();

    RunTimeline.TaskStrip task = recorded.tasks().getFirst();
    assertEquals("web.1", task.name());
    assertEquals("w2", task.states().getLast().node());
    assertTrue(
        task.events().stream()
            .anyMatch(at -> at.what().equals("assigned to w2") && !at.why().isEmpty()),
        task.events().toString());
    assertEquals(
        List.of("web"), recorded.services().stream().map(RunTimeline.ServiceStrip::name).toList());
  }

  @Test
  void commandIsKeptWithItsExitCodeAndItsOutput() {
    RunTimeline recorded =
        RecordedTimeline.of(
                THREE_AND_TWO,
                "  - {at: 20s, on: m2, docker: service rm nothing, refused: nothing}\n")
            .timeline();

    var rejected = recorded.commands().getFirst();
    assertEquals("m2", rejected.node());
    assertEquals(1, rejected.exitCode());
    assertTrue(rejected.output().contains("nothing"), rejected.output());
  }

  private static long seconds(long seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
