package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which nodes the faults of groups and directions hit, and how the swarm reacts. */
final class GroupFaultTest {
  /** The targets of a run's faults, and the connectivity that resulted. */
  private static final class Seen implements Observer {
    private final List<String> meant = new ArrayList<>();
    private final List<String> cut = new ArrayList<>();
    private SwarmRun result;

    @Override
    public void faultBegan(FaultBegan fault) {
      meant.add(fault.action().toString());
    }

    @Override
    public void worldChanged(WorldChange change) {
      if (!change.cut().isEmpty()) {
        cut.add(
            String.join(
                " ", change.cut().stream().map(link -> link.from() + ">" + link.to()).toList()));
      }
    }

    static Seen of(String managers, String step, String... expectations) throws ScenarioException {
      String text =
          "scenario: 1\nname: groups\ncluster: {managers: %s}\nnetwork: {wire: direct}\nsteps:\n  - %s\n"
              .formatted(managers, step);
      String expect =
          expectations.length == 0
              ? ""
              : "expect:\n  at:\n    - " + String.join("\n    - ", expectations);
      var seen = new Seen();
      seen.result =
          SwarmRun.of(
              SwarmRun.READER.read("groups.yaml", text + expect + "\n"),
              RunOptions.DEFAULT.watchedBy(seen));
      assertTrue(seen.result.held(), seen.result.toString());
      return seen;
    }
  }

  @Test
  void bridgeConnectsTwoSeparatedHalves() throws ScenarioException {
    var seen =
        Seen.of(
            "5",
            "{at: 20s, bridge: m3, among: managers, for: 60s}",
            "{time: 78s, that: leader exists}");

    assertEquals(
        "m1>m4 m1>m5 m2>m4 m2>m5 m4>m1 m4>m2 m5>m1 m5>m2",
        seen.cut.getFirst(),
        seen.cut.toString());
  }

  @Test
  void lessThanAThirdOfSevenIsTwo() throws ScenarioException {
    var seen = Seen.of("7", "{at: 20s, crash: minority-third}", "{time: 60s, that: leader exists}");

    assertTrue(seen.meant.getFirst().matches("crash \\[m[1-7], m[1-7]]"), seen.meant.toString());
  }

  @Test
  void lessThanAThirdOfThreeIsZero() throws ScenarioException {
    var seen = Seen.of("3", "{at: 20s, crash: minority-third, may-fail: true}");

    assertEquals(List.of(), seen.meant);
  }

  @Test
  void powerIsLostBetweenTwoWritesOfOneBatch() {
    var run =
        FaultRun.of(
            "{at: 5s, id: trap, crash-at: m2, point: between-writes, losing: unsynced, for: 20s}",
            "{at: 6s, id: busy, pause: m2, for: 3s}",
            "{at: 6s, on: m1, docker: service create --detach --name a nginx}",
            "{at: 7s, on: m1, docker: service create --detach --name b nginx}",
            "{at: 60s, on: m1, docker: node ls, lacks: Down}");

    assertTrue(run.mentions("m2 reaches between-writes, occurrence 1"), run.toString());
    assertTrue(run.effect("trap").startsWith("m2 lost power, 1 write and "), run.toString());
    assertTrue(run.result().held(), run.toString());
  }

  @Test
  void leaderThatCannotSendIsReplacedAndOneThatCannotReceiveStepsDown() throws ScenarioException {
    for (String way : List.of("out", "in")) {
      var seen =
          Seen.of(
              "3",
              "{at: 20s, isolate: m1, one-way: %s, for: 90s}".formatted(way),
              "{time: 105s, that: \"leader exists and leader != m1\"}");

      List<String> links = List.of(seen.cut.getFirst().split(" "));
      assertEquals(2, links.size(), way + ": " + links);
      assertFalse(
          links.stream().anyMatch(link -> link.startsWith("m1>") != way.equals("out")),
          way + ": " + links);
    }
  }
}
