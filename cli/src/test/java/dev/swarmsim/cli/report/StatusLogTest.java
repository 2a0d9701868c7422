package dev.swarmsim.cli.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines on the quorum and on short services, in real runs. */
final class StatusLogTest {
  private static final String LOST =
      "the quorum is lost: 1 of 3 managers up and connected, 2 needed";
  private static final String WEB =
      "{at: 5s, on: m1, docker: service create -d --name web --replicas 4 --constraint"
          + " node.role==worker nginx}";

  @Test
  void stalledDiskStopsWritesInSpiteOfAQuorum() throws ScenarioException {
    assertEquals(
        List.of(
            "0:10.000 not writable: every write waits for the stalled disk of m1",
            "0:30.000 writable again"),
        lines("{managers: 1}", "{at: 10s, stall: m1, for: 20s}"));
  }

  @Test
  void minorityThatIsCutOffDoesNotCostTheQuorum() throws ScenarioException {
    assertEquals(List.of(), lines("{managers: 3}", "{at: 10s, partition: [[m1], [m2, m3]]}"));
  }

  @Test
  void partitionWithoutAMajorityCostsTheQuorumUntilItHeals() throws ScenarioException {
    assertEquals(
        List.of(
            "0:10.000 the quorum is lost: 2 of 4 managers up and connected, 3 needed",
            "0:30.000 the quorum is back: 4 of 4 managers up and connected, 3 needed"),
        lines("{managers: 4}", "{at: 10s, partition: [[m1, m2], [m3, m4]], for: 20s}"));
  }

  @Test
  void pausedManagersDoNotCount() throws ScenarioException {
    assertEquals(
        List.of(
            "0:10.000 " + LOST,
            "0:15.000 the quorum is back: 3 of 3 managers up and connected, 2 needed"),
        lines("{managers: 3}", "{at: 10s, pause: [m2, m3], for: 5s}"));
  }

  @Test
  void lockedManagerCountsOnlyOnceItIsUnlocked() throws ScenarioException {
    assertEquals(
        List.of(
            "0:10.000 " + LOST,
            "0:40.000 the quorum is back: 2 of 3 managers up and connected, 2 needed"),
        lines(
            "{managers: 3}",
            "{at: 5s, on: m1, docker: swarm update --autolock=true}",
            "{at: 6s, on: m1, docker: swarm unlock-key -q, as: KEY}",
            "{at: 10s, crash: [m2, m3]}",
            "{at: 20s, restart: m3}",
            "{at: 40s, on: m3, docker: swarm unlock <<< $KEY}"));
  }

  @Test
  void promotionAndDemotionKeepTheQuorum() throws ScenarioException {
    assertEquals(
        List.of(),
        lines(
            "{managers: 1, workers: 1}",
            "{at: 10s, on: m1, docker: node promote w1}",
            "{at: 30s, on: m1, docker: node demote m1}"));
  }

  @Test
  void serviceIsShortFromTheCrashUntilItsTasksAreReplaced() throws ScenarioException {
    List<String> lines = lines("{managers: 1, workers: 2}", WEB, "{at: 20s, crash: w1}");

    assertEquals(2, lines.size(), lines.toString());
    assertEquals("0:20.000 web is short: 2 of 4 tasks running", lines.getFirst());
    assertTrue(
        lines.getLast().endsWith(" web is whole again: 4 of 4 tasks running"), lines.toString());
  }

  @Test
  void scalingAndACutOffWorkerDoNotMakeAServiceShort() throws ScenarioException {
    assertEquals(
        List.of(),
        lines(
            "{managers: 1, workers: 2}",
            WEB,
            "{at: 15s, on: m1, docker: service scale -d web=8}",
            "{at: 25s, on: m1, docker: service scale -d web=2}",
            "{at: 40s, partition: [[w1], [m1, w2]]}"));
  }

  @Test
  void containerThatNeverGetsHealthyIsNotReportedAsRunning() throws ScenarioException {
    assertEquals(
        List.of(),
        lines(
            "{managers: 1}",
            "{at: 5s, on: m1, docker: service create -d --health-cmd false --health-interval 1s"
                + " nginx}"));
  }

  @Test
  void manyServicesShareAFewLines() throws ScenarioException {
    Stream<String> services = IntStream.range(10, 40).mapToObj(i -> WEB.replace("web", "s" + i));

    List<String> lines =
        lines(
            "{managers: 1, workers: 2}",
            Stream.concat(services, Stream.of("{at: 20s, crash: w1}")).toArray(String[]::new));

    assertTrue(
        lines.getFirst().startsWith("0:20.000 30 services are short: s10, s11, "),
        lines.toString());
    assertTrue(lines.getLast().endsWith(" more changes, no service is short"), lines.toString());
    assertTrue(lines.size() < 10, lines.toString());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void randomFaultsCommitNothingWhileTheQuorumIsLost(long seed) {
    var lost = new TreeMap<Long, Boolean>(Map.of(-1L, false));
    var log =
        new StatusLog((time, line) -> {
          if (line.text().contains("quorum")) {
            lost.put(time, !line.good());
          }
        });
    var writes = new Writes();
    RunOptions options = RunOptions.DEFAULT.withSeed(seed);

    RunResult watched =
        ScenarioRunner.run(DefaultCampaign.scenario(), options.watchedBy(log).watchedBy(writes));
    log.end();

    assertFalse(writes.committedNanos.isEmpty());
    writes.committedNanos.forEach((entry, committedNanos) -> {
      Map.Entry<Long, Boolean> state = lost.lowerEntry(writes.appendedNanos.get(entry));
      assertFalse(
          state.getValue() && state.equals(lost.floorEntry(committedNanos)), entry + " in " + lost);
    });
    assertEquals(
        ScenarioRunner.run(DefaultCampaign.scenario(), options).traceHash(), watched.traceHash());
  }

  /** Notes when leaders append and commit their entries. */
  private static final class Writes implements Observer {
    private final Map<String, Long> appendedNanos = new TreeMap<>();
    private final Map<String, Long> committedNanos = new TreeMap<>();

    @Override
    public void stepped(String group, RaftStep step) {
      if (step.raft().role() == Effect.Role.LEADER) {
        String term = group + " " + step.raft().term() + " ";
        appendedNanos.putIfAbsent(term + step.raft().log().lastIndex(), step.timeNanos());
        if (appendedNanos.containsKey(term + step.raft().commitIndex())) {
          committedNanos.putIfAbsent(term + step.raft().commitIndex(), step.timeNanos());
        }
      }
    }
  }

  private static List<String> lines(String cluster, String... steps) throws ScenarioException {
    String text =
        "{scenario: 1, name: status, cluster: %s, steps: [%s, {at: 80s, on: m1, docker: version}]}"
            .formatted(cluster, String.join(", ", steps));
    var lines = new ArrayList<String>();
    var log =
        new StatusLog((time, line) -> lines.add(VirtualTimes.clock(time) + " " + line.text()));
    RunResult result =
        ScenarioRunner.run(
            ScenarioRunner.reader().read("status.yaml", text), RunOptions.DEFAULT.watchedBy(log));
    log.end();
    assertTrue(result.held(), result.checks().toString());
    return lines;
  }
}
