package dev.swarmsim.simulator.swarm.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.explain.ElectionHistory;
import dev.swarmsim.simulator.run.explain.ElectionRecorder;
import dev.swarmsim.simulator.run.explain.HistoryEvent;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.explain.TaskHistory;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Explanations of elections, tasks and services. */
class SwarmReasonsTest {
  private static final String THREE_AND_THREE = "managers: 3, workers: 3";

  private final Explainer explainer = new Explainer();
  private SwarmReasons reasons;

  @Test
  void electionIsExplainedByMissingHeartbeats() {
    run(THREE_AND_THREE, "  - {at: 30s, crash: m1}\n");

    ElectionHistory second = wonBy(election -> election.term() > 2);
    assertTrue(
        second.cause().startsWith("it received no heartbeat from leader m1 for "), second.cause());
    assertEquals(List.of("m1"), second.silent());
    assertEquals(1, second.votes().size());
    assertTrue(second.votes().getFirst().granted());
    assertEquals("its log is the same as the candidate's", second.votes().getFirst().reason());
  }

  @Test
  void votesAreCountedOfAllManagers() {
    run(THREE_AND_THREE, "  - {at: 30s, crash: m1}\n");

    String last = explainer.of(ElectionRecorder.SUBJECT).getLast();
    assertTrue(last.contains(" with 2 votes of 3 managers, 2 needed: leads term "), last);
  }

  @Test
  void electionsOfSeveralSwarmsAreListedByTime() {
    run(
        "managers: 3, spare: 1",
        """
          - {at: 20s, on: n1, docker: swarm init}
          - {at: 30s, crash: m1}
        """);

    List<Long> times =
        explainer.elections().all().stream().map(ElectionHistory::startedNanos).toList();
    assertTrue(times.size() >= 3, times.toString());
    assertEquals(times.stream().sorted().toList(), times);
  }

  @Test
  void rejectedVoteIsExplainedByTheVotersNewerLog() {
    // m3 misses an entry. It alone receives nothing, so it starts the first election when the
    // leader is gone.
    run(
        THREE_AND_THREE,
        """
          - {at: 20s, isolate: m3, id: cut}
          - {at: 22s, on: m1, docker: node update --label-add a=b w1}
          - {at: 40s, crash: m1}
          - {at: 40s, heal: cut}
        """);

    List<String> rejections =
        explainer.elections().all().stream()
            .flatMap(election -> election.votes().stream())
            .filter(vote -> !vote.granted())
            .map(ElectionHistory.Vote::reason)
            .toList();
    assertTrue(
        rejections.stream()
            .anyMatch(reason -> reason.startsWith("its log is more up to date (entry ")),
        rejections.toString());
  }

  @Test
  void rejectedTaskWithoutRestartReportsNoReplacement() {
    run(
        "managers: 1, workers: 1",
        """
          - {at: 5s, on: m1, docker: node update --label-add a=b w1}
          - {at: 6s, on: m1,
             docker: service create -d --name one --restart-condition none --constraint node.labels.a==b nginx}
          - {at: 20s, on: m1, docker: node update --label-rm a w1}
        """);

    List<String> account = explainer.of("one.1");
    assertTrue(
        account.stream().anyMatch(line -> line.contains("so it is not replaced")),
        account.toString());
  }

  @Test
  void rollbackWithoutTasksExplainsWhyItNeverCompletes() {
    run(
        "managers: 1, workers: 1",
        """
          - {at: 5s, on: m1, docker: service create -d --name all --mode global nginx}
          - {at: 15s, on: m1, docker: service update -d --constraint-add node.labels.a==b all}
          - {at: 40s, on: m1, docker: service rollback -d all}
          - {at: 60s, on: m1, docker: "service inspect all -f '{{.UpdateStatus.State}}'",
             shows: [rollback_started]}
        """);

    List<String> account = explainer.of("all");
    assertTrue(
        account.stream().anyMatch(line -> line.contains("there was no task to replace")),
        account.toString());
  }

  @Test
  void electionOfASoleManagerIsExplained() {
    run("managers: 1", "");

    ElectionHistory first = explainer.elections().all().getFirst();
    assertEquals("it is the only manager", first.cause());
    assertTrue(first.outcome().orElseThrow().won());
  }

  @Test
  void demotedLeaderTransfersLeadership() {
    run(THREE_AND_THREE, "  - {at: 30s, on: m1, docker: node demote m1}\n");

    assertEquals(
        "leader m1 transferred leadership to it", wonBy(election -> election.term() > 2).cause());
  }

  @Test
  void taskMovesBecauseItsNodeIsDown() {
    run(
        THREE_AND_THREE,
        """
          - {at: 20s, on: m1, docker: service create -d --name web --replicas 3 --constraint node.role==worker nginx}
          - {at: 40s, crash: worker-of web.1}
        """);

    List<TaskHistory> tasks = reasons.tasks("web.1");
    assertEquals(2, tasks.size());
    assertTrue(mentions(tasks.get(0), "is marked for shutdown", "node w"), tasks.toString());
    assertTrue(
        mentions(tasks.get(0), "is marked for shutdown", "is down: heartbeat failure"),
        tasks.toString());
    assertTrue(
        mentions(
            tasks.get(1),
            "created with a delayed start",
            "replaces task " + tasks.get(0).id().substring(0, 12)),
        tasks.toString());
  }

  @Test
  void taskRemovalIsExplainedByScaleDown() {
    run(
        THREE_AND_THREE,
        """
          - {at: 20s, on: m1, docker: service create -d --name web --replicas 2 nginx}
          - {at: 40s, on: m1, docker: service scale -d web=1}
        """);

    TaskHistory removed = reasons.tasks("web.2").getFirst();
    assertTrue(
        mentions(removed, "is marked for removal", "the service specifies a single replica"),
        removed + "");
    assertTrue(removed.deleted());
  }

  @Test
  void pausedUpdateNamesTheTaskThatStoppedIt() {
    run(
        THREE_AND_THREE,
        """
          - {at: 20s, on: m1, docker: service create -d --name web --replicas 2 nginx}
          - {at: 40s, on: m1, docker: service update -d --image nginx:bad web}
        """);

    HistoryEvent paused =
        reasons.service("web").stream()
            .filter(event -> event.what().startsWith("update paused due to failure"))
            .findFirst()
            .orElseThrow();
    assertTrue(
        paused
            .why()
            .matches("the task in question is web\\.\\d on [mw]\\d, \"No such image: nginx:bad\""),
        paused.why());
  }

  @Test
  void unknownSubjectGetsASuggestion() {
    run(
        THREE_AND_THREE,
        "  - {at: 20s, on: m1, docker: service create -d --name web --replicas 2 nginx}\n");

    var unknown = assertThrows(NoSuchSubjectException.class, () -> explainer.of("wbe"));

    assertTrue(unknown.getMessage().contains("did you mean \"web\"?"), unknown.getMessage());
  }

  @Test
  void recordingExplanationsDoesNotChangeTheTrace() {
    String steps =
        """
          - {at: 20s, on: m1, docker: service create -d --name web --replicas 3 nginx}
          - {at: 30s, crash: leader}
        """;
    SwarmRun kept = run(THREE_AND_THREE, steps);

    SwarmRun plain =
        SwarmRun.of(
            read(THREE_AND_THREE, steps), RunOptions.DEFAULT.withWire(NetworkModel.Wire.DIRECT));

    assertEquals(plain.traceHash(), kept.traceHash());
  }

  @Test
  void runStoppedEarlyHasNoLaterEvents() {
    SwarmRun.of(
        read(THREE_AND_THREE, "  - {at: 30s, crash: m1}\n"),
        RunOptions.DEFAULT
            .withWire(NetworkModel.Wire.DIRECT)
            .watchedBy(explainer)
            .until(25_000_000_000L));

    assertFalse(explainer.elections().all().stream().anyMatch(election -> election.term() > 2));
  }

  private SwarmRun run(String cluster, String steps) {
    var observer =
        new Observer() {
          @Override
          public void attached(SimCluster swarm) {
            reasons = SwarmCluster.of(swarm).reasons();
          }
        };
    return SwarmRun.of(
        read(cluster, steps),
        RunOptions.DEFAULT
            .withWire(NetworkModel.Wire.DIRECT)
            .watchedBy(explainer)
            .watchedBy(observer));
  }

  private ElectionHistory wonBy(Predicate<ElectionHistory> which) {
    return explainer.elections().all().stream()
        .filter(which)
        .filter(election -> election.outcome().filter(ElectionHistory.Outcome::won).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private static boolean mentions(TaskHistory history, String what, String why) {
    return history.events().stream()
        .anyMatch(event -> event.what().equals(what) && event.why().contains(why));
  }

  private static ScenarioSpec read(String cluster, String steps) {
    String text =
        "scenario: 1\nname: why\nimages: {nginx:bad: {missing: true}}\ncluster: {%s}\nsteps:\n%s  - {at: 3m, heal: all}\n"
            .formatted(cluster, steps);
    try {
      return SwarmRun.READER.read("why", text);
    } catch (ScenarioException error) {
      throw new IllegalArgumentException(error.getMessage(), error);
    }
  }
}
