package dev.swarmsim.simulator.swarm.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Policies decide as in Docker, and explanations end with the setting that decided. */
class ConclusionsTest {
  private static final String PAIR = "managers: 1, workers: 1";
  private static final String CREATE = "service create -d --name api ";

  private final Explainer recorder = new Explainer();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --restart-max-attempts 2 api:late | used up | --restart-max-attempts 2
          --restart-max-attempts 1 --restart-window 50s api:late | window | --restart-window 50s
          --restart-condition none api:late | disabled | --restart-condition none
          --restart-condition on-failure api:done | exit code 0 | --restart-condition on-failure
          --restart-delay 10m api:late | restart delay | --restart-delay 10m0s
          --health-cmd true --health-interval 9m api:1 | not healthy yet | --health-interval 9m0s
          --health-cmd false --health-retries 2 api:1 | check failed | --health-retries 2
          --constraint node.labels.ssd==1 api:1 | exclude m1, w1 | --constraint node.labels.ssd==1
          --mode global --constraint node.role==worker api:1 | exclude m1 | node.role==worker
          --constraint node.role==worker --reserve-cpu 99.5 api:1 | fit on w1 | --reserve-cpu 99.5
          --reserve-memory 900g api:1 | fit on m1, w1 | --reserve-memory 900
          --replicas 9 --replicas-max-per-node 1 api:1 | and 3 more | --replicas-max-per-node 1
          --replicas 3 -p mode=host,published=81,target=80 api:1 | host port | published=81
          --log-driver acme api:1 | plugin is missing | log driver acme
          --placement-pref spread=node.labels.row api:1 | without the label | spread=node.labels.row
          --placement-pref spread=node.hostname api:1 | ignored | spread=node.hostname
          --replicas 8 --network small api:1 | addresses free | --subnet 10.7.0.0/29 of network small
          """)
  void taskPolicyIsNamed(String options, String effect, String setting) throws ScenarioException {
    run(
        PAIR,
        docker(2, "network create -d overlay --subnet 10.7.0.0/29 small"),
        docker(5, CREATE + options));

    assertConcludes("api", effect, setting);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --health-cmd pg_isready postgres | api | the health check passes; it needs the program pg_isready
          --health-cmd pg_isready postgres | api.1 | the health check passes; it needs the program pg_isready
          --mode replicated-job shop/app migrate | api | the program migrate, and assumes that it succeeds
          shop/app serve | api | the program serve, and assumes that it keeps running
          --health-cmd true nginx | api |
          """)
  void assumptionsAreListedOnce(String options, String subject, String assumed)
      throws ScenarioException {
    run(PAIR, docker(5, CREATE + "--replicas 2 " + options));

    List<String> lines =
        recorder.of(subject).stream().filter(line -> line.contains("assumed: ")).toList();
    assertEquals(assumed == null ? 0 : 1, lines.size(), lines::toString);
    assertTrue(lines.stream().allMatch(line -> line.contains(assumed)), lines::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --image api:late --update-failure-action rollback --update-parallelism 0 | no longer monitored | --update-monitor 5s
          --image api:early | was paused | --update-failure-action pause
          --image api:early --update-failure-action rollback | was rolled back | action rollback
          --image api:early --update-failure-action continue | did not act | action continue
          --image api:early --update-max-failure-ratio 1 | within the tolerated | ratio 1
          --image api:early --update-parallelism 0 --update-delay 9m | last batch | delay 9m0s
          --image api:2 --update-delay 9m | in progress | --update-delay 9m0s
          --constraint-add node.labels.ssd==1 | has no timeout | --update-order stop-first
          """)
  void updatePolicyIsNamed(String options, String effect, String setting) throws ScenarioException {
    run(
        PAIR,
        docker(5, CREATE + "--replicas 2 api:1"),
        docker(20, "service update -d " + options + " api"));

    assertConcludes("api", effect, setting);
  }

  @ParameterizedTest
  @CsvSource({"update, api:1, --image api:late", "rollback, api:late, --rollback"})
  void longDelayExtendsMonitoringOnlyAfterTheLastSlot(String kind, String image, String change)
      throws ScenarioException {
    run(
        PAIR,
        docker(2, CREATE + "--replicas 3 --" + kind + "-delay 15s " + image),
        docker(8, "service update -d --image api:1 api"),
        docker(40, "service update -d " + change + " api"));

    assertConcludes(
        "api",
        kind + " was paused, because the failure of api.3",
        "--" + kind + "-failure-action pause");
    assertTrue(explain("api").contains("did not act on the failure of api.1, api.2:"));
  }

  @Test
  void healthyServiceHasNoConclusion() throws ScenarioException {
    run(
        PAIR,
        docker(5, CREATE + "--replicas 3 --restart-max-attempts 1 api:1"),
        docker(20, "service update -d --image api:2 api"),
        docker(70, "service scale -d api=1"));

    assertFalse(explain("api").contains("conclusion:"), explain("api"));
  }

  @ParameterizedTest
  @CsvSource({"service update -d --label-add team=a api", "service scale -d api=2"})
  void pendingTaskOfAnOlderSpecIsDropped(String change) throws ScenarioException {
    runPending(change, "node update --label-add other=1 m1", docker(40, "node ls"));

    assertFalse(explain("api.1").contains("assigned to"));
    assertConcludes("api.1", "scheduler drops", "spec version");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node update --label-add other=1 m1 | {at: 40s, on: m1, docker: service update -d --force api}
          service create -d --name agent --mode global api:1 | {at: 40s, on: m1, docker: node ls}
          """)
  void pendingTaskStartsIfReplacedOrNeverRetried(String between, String last)
      throws ScenarioException {
    runPending("service update -d --label-add team=a api", between, last);

    assertTrue(explain("api.1").contains("assigned to w1"), explain("api.1"));
  }

  @Test
  void forcedNewClusterLeavesNoContradictoryElection() throws ScenarioException {
    run(
        "managers: 3",
        "{at: 5s, crash: m2, for: 60s}",
        "{at: 5s, crash: m3, for: 60s}",
        docker(60, "swarm init --force-new-cluster"));

    String text = explain("elections");
    assertTrue(text.contains("left this Raft group"), text);
    assertFalse(text.matches("(?s).*(still open|lost after \\S+) with [23] votes.*"), text);
  }

  @Test
  void electionUsesTheQuorumRuleOfTheScenario() throws ScenarioException {
    run("managers: 4, quorum-rule: half", "{at: 5s, crash: m1}");

    assertEquals(4, recorder.elections().all().getLast().managers());
    assertEquals(2, recorder.elections().all().getLast().quorum());
  }

  private void runPending(String change, String between, String last) throws ScenarioException {
    run(
        PAIR,
        docker(5, CREATE + "--constraint node.labels.ssd==1 api:1"),
        docker(10, change),
        docker(20, between),
        docker(30, "node update --label-add ssd=1 w1"),
        last);
  }

  private void assertConcludes(String subject, String effect, String setting) {
    String text = explain(subject);
    List<String> last = text.lines().toList().reversed();
    assertTrue(last.get(2).startsWith("conclusion: ") && last.get(2).contains(effect), text);
    assertTrue(last.get(1).contains(setting), text);
    assertTrue(last.get(0).startsWith(" to change: "), text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--mode global", "--replicas 4", "--mode global --update-order start-first"})
  void updateThatWaitsForADeadNodeNamesIt(String options) throws ScenarioException {
    updateAfterCrash(options, "service ls");

    assertConcludes("api", "node w1 is down", "--update-parallelism 0");
    assertTrue(explain("api").contains("service update --force api"), explain("api"));
    assertFalse(explain("api").contains("shorten"), explain("api"));
  }

  @Test
  void forcedUpdateEndsTheWaitForADeadNode() throws ScenarioException {
    updateAfterCrash("--mode global", "service update -d --force api");

    assertTrue(explain("api").contains("update completed"), explain("api"));
  }

  @Test
  void deadNodeIsNamedBeforeItsHeartbeatsTimeOut() throws ScenarioException {
    run(
        PAIR,
        docker(5, CREATE + "--mode global --update-parallelism 0 api:1"),
        "{at: 125s, crash: w1}",
        docker(126, "service update -d --force api"));

    assertConcludes("api", "node w1 has not responded", "--update-parallelism 0");
  }

  private void updateAfterCrash(String options, String laterCommand) throws ScenarioException {
    run(
        PAIR,
        docker(5, CREATE + options + " --update-parallelism 0 api:1"),
        "{at: 30s, crash: w1}",
        docker(31, "service update -d --image api:2 api"),
        docker(90, laterCommand));
  }

  private String explain(String subject) {
    return String.join("\n", recorder.of(subject));
  }

  private static String docker(int seconds, String command) {
    return "{at: " + seconds + "s, on: m1, docker: '" + command + "'}";
  }

  private void run(String cluster, String... steps) throws ScenarioException {
    String text =
        """
        scenario: 1
        name: conclusions
        cluster: {%s}
        images:
          api:early: {exits: {after: 1s, code: 3}}
          api:late: {exits: {after: 12s, code: 3}}
          api:done: {exits: {after: 2s, code: 0}}
        steps: [%s, {at: 3m, heal: all}]
        expect: {always: [task-lifecycle]}
        """
            .formatted(cluster, String.join(", ", steps));
    SwarmRun.of(
        SwarmRun.READER.read("conclusions.yaml", text),
        RunOptions.DEFAULT
            .withWire(NetworkModel.Wire.DIRECT)
            .watchedBy(recorder)
            .until(130_000_000_000L));
  }

  @Test
  void missedConstraintShowsWhatTheNodesHave() throws ScenarioException {
    run(
        PAIR,
        docker(5, CREATE + "--constraint node.platform.arch==amd64 --constraint zone==a api:1"));

    String text = String.join("\n", recorder.of("api"));
    assertTrue(
        text.contains("node.platform.arch is x86_64; zone is not a key that Swarm knows"), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash | --constraint node.role==worker | --constraint node.role==worker allows only w1
          isolate | --constraint node.role==worker | waiting does not help
          crash | --replicas 2 --reserve-cpu 3 | needs 3 CPUs
          crash | --replicas 2 --replicas-max-per-node 1 | bring back w1
          crash | --replicas 6 --reserve-cpu 1 | not all replacements fit
          """)
  void obstacleIsNamedBeforeTheLossIsNoticed(String fault, String options, String expected)
      throws ScenarioException {
    run(PAIR, docker(5, CREATE + options + " api:1"), "{at: 128s, " + fault + ": w1}");

    assertTrue(explain("api").contains(expected), explain("api"));
  }

  @ParameterizedTest
  @CsvSource({"--replicas 2", "--mode global"})
  void lostTaskWithoutAnObstacleGetsNoWarning(String options) throws ScenarioException {
    run(PAIR, docker(5, CREATE + options + " api:1"), "{at: 128s, crash: w1}");

    assertFalse(explain("api").contains("no node"), explain("api"));
  }

  @Test
  void shorterDelayIsNoRemedyWithoutANode() throws ScenarioException {
    run(
        PAIR,
        docker(5, CREATE + "--restart-delay 10m --constraint node.role==worker api:1"),
        "{at: 30s, crash: w1}");

    assertTrue(explain("api").contains("--constraint node.role==worker"), explain("api"));
    assertFalse(explain("api").contains("shorten the delay"), explain("api"));
  }
}
