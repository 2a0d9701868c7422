package dev.swarmsim.cli.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunLogLine.Kind;
import dev.swarmsim.simulator.run.explain.ExplanationText;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogCondenserTest {
  @Test
  void earlierTaskIsLoggedBeforeTheLastTaskOfAnotherService() {
    var lines = new ArrayList<RunLogLine>();
    var digest = new LogCondenser(ClusterWords.DEFAULT, lines::add);

    digest.accept(new RunLogLine(1, Kind.TASK, "w1", "web.1 is running"));
    digest.accept(new RunLogLine(2, Kind.TASK, "w2", "db.1 is running"));
    digest.accept(new RunLogLine(3, Kind.TASK, "w3", "web.2 is running"));
    digest.end();

    assertEquals(
        List.of(
            new RunLogLine(2, Kind.TASK, "w2", "db.1 is reported as started"),
            new RunLogLine(3, Kind.TASK, "", "web: 2 tasks are reported as started")),
        lines);
  }

  @Test
  void podsOfOneWorkloadShareALine() {
    var texts = new ArrayList<String>();
    var digest =
        new LogCondenser(OrchestratorProfile.KUBERNETES.words(), line -> texts.add(line.text()));

    for (String pod :
        List.of(
            "web-79f6f599c4-68rq2",
            "web-79f6f599c4-x2zbd",
            "web-cache-5d8f7b6c4-9hkqw",
            "log-agent-7tq2m",
            "log-agent-bb4xz",
            "db-0",
            "db-1",
            "debug",
            "debug-shell")) {
      digest.accept(new RunLogLine(1, Kind.TASK, "w1", pod + " is terminating"));
    }
    digest.end();

    assertEquals(
        List.of(
            "web: 2 pods are terminating",
            "web-cache-5d8f7b6c4-9hkqw is terminating",
            "log-agent: 2 pods are terminating",
            "db: 2 pods are terminating",
            "debug is terminating",
            "debug-shell is terminating"),
        texts);
  }

  @Test
  void outputStandsDirectlyUnderItsCommand() {
    var texts = new ArrayList<String>();
    var digest = new LogCondenser(ClusterWords.DEFAULT, line -> texts.add(line.text()));

    digest.accept(new RunLogLine(1, Kind.COMMAND, "m1", "docker first"));
    digest.accept(new RunLogLine(2, Kind.NODE, "w1", "is down"));
    digest.accept(new RunLogLine(3, Kind.OUTPUT, "m1", "one"));
    digest.accept(new RunLogLine(4, Kind.COMMAND, "m1", "docker second"));
    digest.accept(new RunLogLine(5, Kind.FAULT, "", "m2 loses power"));
    digest.accept(new RunLogLine(6, Kind.OUTPUT, "m1", "two"));
    digest.end();

    assertEquals(
        List.of(
            "docker first",
            "one",
            "is down",
            "docker second",
            "m2 loses power",
            "docker second",
            "two"),
        texts);
  }

  @Test
  void longExplanationKeepsItsConclusion() {
    var texts = new ArrayList<String>();
    var digest = new LogCondenser(ClusterWords.DEFAULT, line -> texts.add(line.text()));

    digest.accept(new RunLogLine(1, Kind.COMMAND, "", "explain web"));
    for (int i = 0; i < 11; i++) {
      digest.accept(new RunLogLine(1, Kind.OUTPUT, "", "event " + i));
    }
    digest.accept(new RunLogLine(1, Kind.OUTPUT, "", "conclusion: no node fits"));
    digest.accept(new RunLogLine(1, Kind.OUTPUT, "", " to change: add one"));
    digest.end();

    assertEquals(
        List.of("event 10", "conclusion: no node fits", " to change: add one"),
        texts.subList(9, texts.size()));
  }

  @Test
  void longExplanationKeepsItsLatestEventsWhole() {
    var texts = new ArrayList<String>();
    var digest = new LogCondenser(ClusterWords.DEFAULT, line -> texts.add(line.text().strip()));
    var elections = new ExplanationText(0);
    for (int term = 1; term <= 5; term++) {
      elections.at(0, "term " + term);
      elections.detail("m2 votes yes");
      elections.detail("wins " + term);
    }

    digest.accept(new RunLogLine(1, Kind.COMMAND, "", "explain elections"));
    elections.lines().forEach(line -> digest.accept(new RunLogLine(1, Kind.OUTPUT, "", line)));
    digest.end();

    assertEquals(List.of("... 6 earlier lines", "0:00.000  term 3"), texts.subList(1, 3));
    assertEquals("wins 5", texts.getLast());
  }

  @Test
  void electionsFoldAcrossCommandsAndKeepTheOrderOfTime() {
    var lines = new ArrayList<RunLogLine>();
    var digest = new LogCondenser(ClusterWords.DEFAULT, lines::add);

    for (long term = 1; term <= 5; term++) {
      digest.accept(new RunLogLine(term * 2_000_000, Kind.RAFT, "m1", "term " + term));
      digest.accept(new RunLogLine(term * 2_000_000 + 1, Kind.COMMAND, "m1", "docker ps"));
    }
    digest.end();

    assertEquals(8, lines.size());
    assertEquals(
        new RunLogLine(
            10_000_001, Kind.RAFT, "m1", "term 5 (at 0:00.010; 2 similar lines left out)"),
        lines.getLast());
  }
}
