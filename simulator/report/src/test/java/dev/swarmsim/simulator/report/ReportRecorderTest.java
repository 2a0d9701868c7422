package dev.swarmsim.simulator.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The rows that the swim lanes draw. */
class ReportRecorderTest {
  private static final String THREE_AND_TWO = "managers: 3, workers: 2";
  private static final long SECOND = 1_000_000;

  private static List<List<Object>> ends(RecordedRun run) {
    return run.rows("over").stream().map(row -> List.of(row.key(), row.micros() / SECOND)).toList();
  }

  @Test
  void recordingDoesNotChangeTheTrace() {
    ScenarioSpec scenario =
        RecordedRun.scenario(
            THREE_AND_TWO,
            """
              - {at: 20s, on: m1, docker: service create --name web --replicas 3 nginx}
              - {at: 40s, crash: leader, for: 30s}
            """);

    assertEquals(
        ScenarioRunner.run(scenario, RunOptions.DEFAULT).traceHash(),
        RecordedRun.run(scenario).result().traceHash());
  }

  @Test
  void crashLastsUntilAllItsMachinesAreUpAgain() {
    RecordedRun run =
        RecordedRun.of(
            THREE_AND_TWO,
            """
              - {at: 30s, crash: [m2, w1]}
              - {at: 40s, restart: m2}
              - {at: 50s, restart: w1}
            """);

    assertEquals(30 * SECOND, run.rows("fault").getFirst().micros());
    assertEquals(List.of("m2", "w1"), run.rows("fault").getFirst().field(2));
    assertEquals(List.of(List.of(1L, 50L)), ends(run));
    assertEquals(
        List.of("m2 loses power", "w1 loses power"),
        run.rows("effect").stream()
            .filter(row -> row.key().equals(1L))
            .map(RecordedRun.Row::value)
            .toList());
  }

  @Test
  void faultEndsAfterItsDurationOrWhenItCanBeHealed() {
    RecordedRun run =
        RecordedRun.of(
            THREE_AND_TWO,
            """
              - {at: 20s, pause: m3, for: 7s}
              - {at: 30s, isolate: m2}
              - {at: 31s, crash: w1}
              - {at: 45s, heal: all}
              - {at: 60s, restart: w1}
            """);

    assertEquals(List.of(List.of(1L, 27L), List.of(2L, 45L), List.of(3L, 60L)), ends(run));
  }

  @Test
  void everyMessageArrivesUnlessItsReceiverIsDown() {
    RecordedRun run = RecordedRun.of(THREE_AND_TWO, "  - {at: 30s, crash: m3}\n");
    Set<Object> arrived =
        run.rows("arrived").stream().map(RecordedRun.Row::key).collect(Collectors.toSet());
    List<RecordedRun.Row> sent =
        run.rows("sent").stream()
            .filter(row -> row.micros() > 31 * SECOND && row.micros() < 119 * SECOND)
            .toList();

    assertTrue(sent.size() > 200);
    sent.forEach(row ->
        assertEquals(!row.field(1).equals("m3"), arrived.contains(row.key()), row::toString));
  }

  @Test
  void electionHasItsCauseItsVotesAndItsOutcome() {
    RecordedRun run = RecordedRun.of(THREE_AND_TWO, "  - {at: 30s, crash: m1}\n");

    RecordedRun.Row won = run.rows("election").getLast();

    assertTrue(
        won.field("cause").toString().contains("no heartbeat from leader m1"), won::toString);
    assertEquals(List.of("m1"), won.field("silent"));
    assertEquals(1, ((List<?>) won.field("votes")).size());
    assertEquals(won.field("candidate"), run.rows("quorum").getLast().field("leader"));
  }

  @Test
  void taskHasItsEndingAndTheReasonForItsNode() {
    RecordedRun run =
        RecordedRun.of(
            THREE_AND_TWO,
            """
              - {at: 20s, on: m1, docker: service create --name web --constraint node.hostname==w2 nginx}
              - {at: 40s, die: web.1}
            """);

    RecordedRun.Row ended = run.rows("ended").getFirst();
    List<RecordedRun.Row> histories = run.rows("history");

    assertEquals("failed", ended.value());
    assertEquals(
        List.of("service:web", "task:" + ended.key()),
        histories.stream().limit(2).map(RecordedRun.Row::key).toList());
    assertTrue(
        histories.get(1).value().toString().matches(".*assigned to w2, \\w.*"),
        histories::toString);
  }

  @Test
  void queryStepKeepsWhatItPrinted() {
    RecordedRun run = RecordedRun.of(THREE_AND_TWO, "  - {at: 20s, explain: elections}\n");

    assertTrue(run.rows("answer").toString().contains("only manager"));
  }

  @Test
  void liveRecordingGetsReasonsOnlyOnRequest() {
    var diagram = new DiagramRecorder(0);
    var explained = new Explainer();
    var _ =
        ScenarioRunner.run(
            RecordedRun.scenario("managers: 1", ""),
            RunOptions.DEFAULT.watchedBy(explained).watchedBy(diagram));
    assertFalse(diagram.json().contains("\"election\""));

    new DiagramReasons(diagram, explained).write("elections");
    String once = diagram.json();
    new DiagramReasons(diagram, explained).write("elections");
    new DiagramReasons(diagram, explained).write("service:none");

    assertTrue(once.contains("it is the only manager"));
    assertEquals(once, diagram.json());
  }
}
