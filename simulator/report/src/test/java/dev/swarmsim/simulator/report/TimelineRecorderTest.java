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
  void aRunLeavesTheSameTraceWithAndWithoutACamera() {
    Scenario scenario =
        Filmed.scenario(
            THREE_AND_TWO,
            """
              - {at: 20s, on: m1, docker: service create --name web --replicas 3 nginx}
              - {at: 40s, crash: leader, for: 30s}
            """);

    String without = ScenarioRunner.run(scenario, RunOptions.DEFAULT, line -> {}).traceHash();

    assertEquals(without, Filmed.run(scenario).result().traceHash());
  }

  @Test
  void aCrashLastsUntilItsMachinesAreUpAgain() {
    RunTimeline film =
        Filmed.of(
                THREE_AND_TWO,
                """
                  - {at: 30s, crash: [m2, w1]}
                  - {at: 40s, restart: m2}
                  - {at: 50s, restart: w1}
                """)
            .film();

    RunTimeline.Band crash = film.bands().getFirst();
    assertEquals(List.of("m2", "w1"), crash.nodes());
    assertEquals(seconds(30), crash.fromNanos());
    assertEquals(OptionalLong.of(seconds(50)), crash.toNanos());
    assertEquals(List.of("m2 loses power", "w1 loses power"), crash.effect().subList(0, 2));
  }

  @Test
  void aCutThatNobodyEndsLastsUntilItIsHealed() {
    RunTimeline film =
        Filmed.of(
                THREE_AND_TWO,
                """
                  - {at: 30s, isolate: m2, id: cut}
                  - {at: 45s, heal: cut}
                """)
            .film();

    assertEquals(OptionalLong.of(seconds(45)), film.bands().getFirst().toNanos());
  }

  @Test
  void aFaultWithALengthEndsByItself() {
    RunTimeline film = Filmed.of(THREE_AND_TWO, "  - {at: 30s, pause: m2, for: 7s}\n").film();

    assertEquals(OptionalLong.of(seconds(37)), film.bands().getFirst().toNanos());
  }

  @Test
  void whatIsSentToADeadManagerNeverArrives() {
    RunTimeline film = Filmed.of(THREE_AND_TWO, "  - {at: 30s, crash: m3}\n").film();

    List<RunTimeline.SentMessage> late =
        film.messages().stream()
            .filter(letter -> letter.to().equals("m3") && letter.sentNanos() > seconds(31))
            .toList();
    assertFalse(late.isEmpty());
    assertTrue(late.stream().allMatch(letter -> letter.arrivedNanos().isEmpty()));
  }

  @Test
  void allElseArrivesAfterItWasSent() {
    RunTimeline film = Filmed.of(THREE_AND_TWO, "").film();

    assertTrue(film.messages().size() > 200);
    for (RunTimeline.SentMessage letter : film.messages()) {
      if (letter.sentNanos() < seconds(119)) {
        assertTrue(letter.arrivedNanos().orElseThrow() > letter.sentNanos(), letter.toString());
      }
    }
  }

  @Test
  void frameUsesTheQuorumRuleOfTheScenario() {
    RunTimeline timeline = Filmed.of("managers: 2, quorum-rule: half", "").film();

    TimelineFrame.Quorum quorum = new TimelineFrame(timeline, seconds(10)).quorum().orElseThrow();
    assertEquals(2, quorum.voters().size());
    assertEquals(1, quorum.needed());
  }

  @Test
  void theVotersAreSeenToJoinOneByOne() {
    RunTimeline film = Filmed.of(THREE_AND_TWO, "").film();

    assertEquals(List.of("m1"), film.memberships().getFirst().voters());
    assertEquals(3, film.memberships().getLast().voters().size());
  }

  @Test
  void rolesFollowTheElection() {
    RunTimeline film = Filmed.of(THREE_AND_TWO, "  - {at: 30s, crash: m1}\n").film();

    RunTimeline.RoleChange next =
        film.roles().stream()
            .filter(part -> part.role() == Effect.Role.LEADER)
            .filter(part -> part.timeNanos() > seconds(30))
            .findFirst()
            .orElseThrow();
    assertFalse(next.node().equals("m1"));
    assertTrue(next.term() > 2);
    assertTrue(film.elections().stream().anyMatch(one -> one.term() == next.term()));
  }

  @Test
  void aTaskKnowsItsStatesItsNodesAndWhyItIsThere() {
    RunTimeline film =
        Filmed.of(
                THREE_AND_TWO,
                "  - {at: 20s, on: m1, docker: service create --name web --constraint"
                    + " node.hostname==w2 nginx}\n")
            .film();

    RunTimeline.TaskStrip task = film.tasks().getFirst();
    assertEquals("web.1", task.name());
    assertEquals("w2", task.states().getLast().node());
    assertTrue(
        task.events().stream()
            .anyMatch(moment -> moment.what().equals("assigned to w2") && !moment.why().isEmpty()),
        task.events().toString());
    assertEquals(
        List.of("web"), film.services().stream().map(RunTimeline.ServiceStrip::name).toList());
  }

  @Test
  void aCommandIsKeptWithItsExitCodeAndItsOutput() {
    RunTimeline film =
        Filmed.of(
                THREE_AND_TWO,
                "  - {at: 20s, on: m2, docker: service rm nothing, refused: nothing}\n")
            .film();

    var refused = film.commands().getFirst();
    assertEquals("m2", refused.node());
    assertEquals(1, refused.exitCode());
    assertTrue(refused.output().contains("nothing"), refused.output());
  }

  private static long seconds(long seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
