package dev.swarmsim.server.saved;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the scenario of a session contains, and what it says about the rest. */
class SessionScenarioTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final long PAUSE = 10 * TypedSession.SECOND;
  private static final String WEB = "docker service create -d --name web --replicas 2 nginx";

  private static TypedSession swarm() throws ScenarioException {
    var session = new TypedSession(TypedSession.SWARM, SEED);
    session.world.cluster().runTo(session.world.cluster().beganNanos() + PAUSE + 1_234_567);
    return session;
  }

  private static boolean passes(String text) throws ScenarioException {
    return ScenarioRunner.run(TypedSession.PARSER.read("saved.yaml", text), RunOptions.DEFAULT)
        .held();
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private static void assertOnlySaysWhatItKept(SavedScenario saved) {
    assertLinesMatch(List.of("kept: typed commands .*"), saved.notes());
  }

  @Test
  void lostQuorumBecomesAnExpectation() throws ScenarioException {
    SavedScenario saved =
        swarm()
            .type(WEB, PAUSE)
            .type("{crash: followers}", 4 * PAUSE)
            .type("docker node ls", 3 * PAUSE)
            .save(false);

    assertOnlySaysWhatItKept(saved);
    assertHas("{at: 20s, crash: [m2, m3]}", saved.text());
    assertHas("docker: node ls, refused: The swarm does not have a leader}", saved.text());
    assertHas("never:\n    - {that: \"writable\", from: 21s,", saved.text());
    assertTrue(passes(saved.text()));
    assertFalse(passes(saved.text().replace("at: 20s", "at: 25s")));
  }

  @Test
  void savedReleaseFailsIfItGetsStuck() throws ScenarioException {
    String text =
        new TypedSession(TypedSession.KUBERNETES, SEED)
            .type("kubectl create deployment web --image shop:1 --replicas 2", PAUSE)
            .type("kubectl set image deployment/web shop=shop:2", 3 * PAUSE)
            .save(false)
            .text();

    assertTrue(passes(text));
    assertFalse(passes(text + "images: {\"shop:2\": {missing: true}}"));
  }

  @Test
  void drainThatHasEndedIsStillExpected() throws ScenarioException {
    String text =
        swarm()
            .type("docker service create -d --name web --replicas 6 nginx", PAUSE)
            .type("docker node update --availability drain m2", PAUSE)
            .type("docker node update --availability active m2", PAUSE)
            .save(false)
            .text();

    assertTrue(passes(text));
    assertFalse(passes(text.replaceFirst(".*--availability drain.*\n", "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--availability drain", "restart: "})
  void savedSessionFailsWithoutAStepThatChangedANode(String step) throws ScenarioException {
    String text =
        swarm()
            .type("docker service create -d --name web --replicas 6 nginx", PAUSE)
            .type("docker node update --availability drain m2", PAUSE)
            .type("{crash: m3}", 3 * PAUSE)
            .type("{restart: m3}", 3 * PAUSE)
            .save(false)
            .text();

    assertTrue(passes(text));
    assertFalse(passes(text.replaceFirst(".*" + step + ".*\n", "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"get node", "uncordon"})
  void nodeThatWasEmptiedByHandMustBecomeEmpty(String later) throws ScenarioException {
    String text =
        new TypedSession(TypedSession.KUBERNETES, SEED)
            .type("kubectl create deployment web --image nginx --replicas 6", PAUSE)
            .type("kubectl cordon w1", PAUSE)
            .type("kubectl delete pod --field-selector spec.nodeName=w1", 2 * PAUSE)
            .type("kubectl " + later + " w1", PAUSE)
            .save(false)
            .text();

    assertTrue(passes(text));
    assertFalse(passes(text.replaceFirst(".*delete pod.*\n", "")));
  }

  @Test
  void expectationAtTheTimeOfAStepSeesThatStep() throws ScenarioException {
    String text = swarm().type("{crash: followers}", PAUSE).save(false).text();

    assertTrue(passes(text + "  eventually: [{after: 9s, within: 5s, that: writable}]"));
    assertFalse(passes(text + "  eventually: [{after: 10s, within: 5s, that: writable}]"));
  }

  @Test
  void secretsAreWrittenOnlyOnRequest() throws ScenarioException {
    TypedSession session =
        swarm()
            .type("docker secret create a - <<< 'hunter\n2'", PAUSE)
            .type("docker logn -p hunter", PAUSE);
    session.send(
        "engine m2", "/secrets/create", "{\"Name\":\"b\",\"Data\":\"aHVudGVyMw==\"}", PAUSE);

    String hidden = session.save(false).text();
    String whole = session.save(true).text();

    assertFalse(hidden.contains("hunter") || hidden.contains("aHVudGVy"), hidden);
    assertHas("left out: the values of secrets and passwords", hidden);
    assertHas("left out: the docker command at 0:20.001, which is not valid", hidden);
    assertHas("on: m2, docker: secret create b - <<< hunter3", whole);
    assertHas("hunter\n    2", whole);
    assertTrue(passes(hidden) && passes(whole));
  }

  @Test
  void secretFileIsHiddenWhileOtherCommandsRun() throws ScenarioException {
    for (String command :
        List.of("docker secret create a db.txt", "docker stack deploy -c a.yml a")) {
      String text = swarm().type(command, 0).type(WEB, PAUSE).save(false).text();

      assertHas("db.txt: hidden-1", text);
      assertFalse(text.contains("hunter"), text);
    }
  }

  @Test
  void stackFromStandardInputBecomesAFile() throws ScenarioException {
    SavedScenario saved =
        swarm()
            .type(
"""
docker TAG=1 stack deploy -c - shop <<< 'services:
  web: {image: "nginx:$TAG"}'
""",
                PAUSE)
            .type("docker service update -d --env-add 'A=$HOME' shop_web", PAUSE)
            .save(false);

    assertOnlySaysWhatItKept(saved);
    assertHas("running(shop_web) == 1", saved.text());
    assertTrue(passes(saved.text()));
  }

  @Test
  void eachVersionOfAFileIsKept() throws ScenarioException {
    var session = new TypedSession(TypedSession.KUBERNETES, SEED);
    for (String name : List.of("one", "two")) {
      String pod =
          "apiVersion: v1\nkind: Pod\nmetadata: {name: "
              + name
              + "}\nspec: {containers: [{name: a, image: nginx}]}\n";
      session.send(
          "control",
          "/kubectl",
          Json.compact(Map.of("line", "apply -f app", "files", Map.of("app/pod.yaml", pod))),
          PAUSE);
    }

    SavedScenario saved = session.save(false);

    assertOnlySaysWhatItKept(saved);
    assertHas("apply -f v2/app", saved.text());
    assertHas("running(two) == 1", saved.text());
  }

  @Test
  void writeThatNoStepRepeatsIsNamedWithItsConsequence() throws ScenarioException {
    TypedSession session =
        swarm()
            .type(
                "docker service create -d --name web --restart-condition none --constraint"
                    + " node.hostname==m1 nginx",
                PAUSE);
    String container =
        session.world.cluster().engine("m1").orElseThrow().containers().getFirst().id();
    session.send("engine m1", "/containers/" + container + "/kill", "", PAUSE);

    SavedScenario saved = session.save(false);

    assertHas("left out: the kill of a container of a task or pod", saved.text());
    assertHas("differs: web ends on no node in the session, and on m1 in the run", saved.text());
    assertFalse(passes(saved.text()));
  }

  @Test
  void faultThatNoFileAcceptsIsNamed() throws ScenarioException {
    SavedScenario saved = swarm().type(WEB, PAUSE).type("{die: wep}", PAUSE).save(false);

    assertHas("left out: the step at 0:20.001, because", saved.text());
    assertTrue(passes(saved.text()));
  }

  @Test
  void shortageOfReplicasBecomesAnExpectation() throws ScenarioException {
    String text = swarm().type(WEB, PAUSE).type("{crash: workers}", 6 * PAUSE).save(false).text();

    assertHas("ready(web)", text);
    assertTrue(passes(text));
    assertFalse(passes(text.replaceFirst(".*crash:.*\n", "")));
    assertFalse(text.contains("tested nothing"), text);
  }

  @Test
  void experimentThatPassesWithoutItsFaultsSaysSo() throws ScenarioException {
    assertHas("it has tested nothing", swarm().type("{crash: w1}", PAUSE).save(false).text());
  }
}
