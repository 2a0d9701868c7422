package dev.swarmsim.simulator.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.cluster.terminal.TerminalLine;
import dev.swarmsim.simulator.explain.ExplanationText;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The output of {@code explain quorum}. Its commands are typed as they are printed. */
final class ExplainQuorumTest {
  private static final long SECOND = 1_000_000_000L;
  private static final String SWARM = "orchestrator: swarm";
  private static final String KUBERNETES = "orchestrator: kubernetes";

  private SimStage stage;

  static List<String> clusters() {
    return List.of(
        SWARM, KUBERNETES, KUBERNETES + ", static-pods: true", KUBERNETES + ", spare: 1");
  }

  private void form(String cluster) throws ScenarioException {
    String text =
        "{scenario: 1, name: s, cluster: {%s, managers: 3, workers: 3}}".formatted(cluster);
    stage = Orchestrators.open(Orchestrators.parser().read("s.yaml", text), RunSettings.DEFAULT, 0);
  }

  /** Runs lines on the first manager, and lets the cluster settle. */
  private String type(String lines) {
    String own = lines.replaceAll("\\bm(?=\\d)", stage.nodeName("m1").replace("1", ""));
    var result =
        stage.commands().type(stage.nodeName("m1"), own, TerminalLine.Listener.NONE).result();
    assertTrue(stage.await(result, 600 * SECOND), own);
    assertEquals(0, result.join().exitCode(), own + "\n" + result.join().output());
    stage.runTo(stage.nowNanos() + 40 * SECOND);
    return result.join().stdout();
  }

  private String explain(String subject) {
    return String.join("\n", stage.explainer().of(subject)).replaceAll("\\bcp(?=\\d)", "m");
  }

  private void assertSays(String... parts) {
    String text = explain("quorum");
    for (String part : parts) {
      assertTrue(text.contains(part), text);
    }
  }

  private void followAdvice() {
    List<String> lines = stage.explainer().of("quorum");
    type(
        String.join(
            " &&\n",
            lines.stream()
                .filter(ExplanationText::isDetail)
                .map(line -> line.replaceFirst("  #.*", ""))
                .toList()));
  }

  private void assertTolerant() {
    assertSays("quorum: 3 of 3", "writes commit, and 1 more may fail");
    assertTrue(explain("quorum").endsWith("to change: nothing"), explain("quorum"));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void commandsLeadFromALostQuorumToThreeVoters(String cluster) throws ScenarioException {
    form(cluster);
    type("crash m2 m3");
    assertSays("no quorum: 1 of 3", "m2 has no power", "restart m2 m3", "new cluster on m1");

    followAdvice();
    assertSays("quorum: 1 of 1", "one more failure ends the quorum");
    followAdvice();

    assertTolerant();
  }

  @Test
  void swarmWithAutolockIsNeverForced() throws ScenarioException {
    form(SWARM);
    type("docker swarm update --autolock; sleep 5; backup m1; crash m2 m3");
    assertSays("restart m2 m3", "do not force a new cluster on m1", "while autolock was off");
    assertFalse(explain("quorum").contains("--force-new-cluster"));

    type("crash m1");
    followAdvice();

    assertTrue(type("docker info").contains("Swarm: locked"));
  }

  @Test
  void lockedManagersAreToldToUnlock() throws ScenarioException {
    form(SWARM);
    type("docker swarm update --autolock; sleep 5; crash m2 m3");
    assertSays("restart m2 m3, and run docker swarm unlock on m2, m3");

    type("restart m2 m3");

    assertSays("m2 is locked", "to change: run docker swarm unlock on m2, m3; with 1 more");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "systemctl restart docker",
        "docker swarm init --force-new-cluster || true",
        "crash m1"
      })
  void lastCopyBehindAnUnlockKeyIsNeverErased(String mishap) throws ScenarioException {
    form(SWARM);
    type("docker swarm update --autolock; sleep 5; replace m2 m3");
    type(mishap);

    assertSays("keep that data", "do not force a new cluster on m1", "decrypt its key file");
    assertFalse(stage.explainer().of("quorum").stream().anyMatch(ExplanationText::isDetail));
  }

  @Test
  void managerWhoseForceHasFailedRestartsBeforeItIsUnlocked() throws ScenarioException {
    form(SWARM);
    type("docker swarm update --autolock; sleep 5; crash m2 m3");
    type("docker swarm init --force-new-cluster || true");

    assertSays("would erase", "systemctl restart docker on m1, and run docker swarm unlock on m1");
  }

  @ParameterizedTest
  @CsvSource({"m1, m3", "m3, m1"})
  void changedAddressIsNoPartition(String moved, String healthy) throws ScenarioException {
    form(SWARM);
    type("readdress %s --ip 10.9.0.8; crash m2".formatted(moved));

    assertSays(moved + " runs, but its peers call its old address", healthy + " is up");
    assertFalse(explain("quorum").contains("heal the network"), explain("quorum"));
  }

  @Test
  void formerMemberOfAMachineThatJoinedAgainIsNamed() throws ScenarioException {
    form(SWARM);
    type("replace m3");
    type("ssh m3 docker swarm join --token $(docker swarm join-token -q manager) m1");
    assertSays("3 of 4", "m3 has joined again", "remove the former node of m3");

    type("crash m3");

    assertSays("no quorum: 2 of 4", "to change: restart m3; with 1 more", "if m3 is gone");
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void commandsReplaceOneLostVoter(String cluster) throws ScenarioException {
    form(cluster);
    type("crash m3");
    assertSays("quorum: 2 of 3", "to change: restart m3");

    followAdvice();

    assertTolerant();
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void commandsRestoreABackupWithoutASurvivor(String cluster) throws ScenarioException {
    form(cluster);
    type("backup m1; crash m2 m3; crash m1");
    assertSays("no quorum: 0 of 3", "if none can return, restore a backup on m1");

    followAdvice();

    assertSays("quorum: 1 of 1", "writes commit");
  }

  @ParameterizedTest
  @CsvSource({SWARM, KUBERNETES})
  void partitionIsHealedAndNeverForced(String cluster) throws ScenarioException {
    form(cluster);
    type("isolate m2; isolate m3");

    assertSays("runs, but is cut off", "to change: heal the network");
    assertFalse(explain("quorum").contains("force"), explain("quorum"));
  }

  @ParameterizedTest
  @CsvSource({SWARM, KUBERNETES})
  void eachMissingVoterGetsItsOwnRemedy(String cluster) throws ScenarioException {
    form(cluster);
    type("pause m2; replace m3");

    assertSays("m2 is paused", "m3 has no data", "to change: resume m2; with 1 more");
  }

  @ParameterizedTest
  @CsvSource({SWARM, KUBERNETES})
  void electionsLeadHereOnlyWithoutAQuorum(String cluster) throws ScenarioException {
    form(cluster);
    assertFalse(explain("elections").contains("explain quorum"));

    type("crash m2 m3");

    assertTrue(explain("elections").contains("restart m2 m3; explain quorum"));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void commandsReplaceAVoterThatHasLostItsDisk(String cluster) throws ScenarioException {
    form(cluster);
    type("replace m3");
    assertSays("m3 has no data", "to change: replace the lost voters");

    followAdvice();

    assertTolerant();
  }

  @Test
  void obstacleDespiteAQuorumIsNamed() throws ScenarioException {
    form(KUBERNETES);
    type("for node in m1 m2 m3; do kill $node --process api-server; done");

    assertSays("quorum: 3 of 3", "because clients reach no working API server", "do not force");
  }

  @ParameterizedTest
  @CsvSource({
    SWARM + ", docker service create -d --name quorum nginx, service quorum",
    KUBERNETES + ", kubectl create deployment quorum --image nginx, deployment quorum"
  })
  void workloadOfThatNameIsStillExplained(String cluster, String create, String title)
      throws ScenarioException {
    form(cluster);
    type(create);

    assertTrue(explain("quorum").startsWith(title), explain("quorum"));
    assertTrue(explain("the quorum").startsWith("quorum: 3 of 3"));
  }

  @Test
  void helpNamesTheFaultsAndThisSubject() throws ScenarioException {
    form(SWARM);

    assertTrue(type("help").matches("(?s).*Faults.* crash .*explain quorum.*"));
  }
}
