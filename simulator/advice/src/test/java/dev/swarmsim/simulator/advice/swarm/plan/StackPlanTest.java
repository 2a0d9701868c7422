package dev.swarmsim.simulator.advice.swarm.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a plan says of variables that are not set, and of a renamed service. */
class StackPlanTest {
  private static final Map<String, String> SET = Map.of("X", "private");

  private static String stack(String web) {
    return "services: {db: {image: redis}, web: {image: nginx, " + web + "}}";
  }

  private static PlannedCommand deploy(
      String stack, Map<String, String> variables, String options) {
    return new PlannedCommand(
        DockerCommandLine.parse("stack deploy -c stack.yml " + options + "s"),
        new TreeMap<>(variables),
        path -> Optional.of(path.endsWith("stack.yml") ? stack : "X\n"));
  }

  /** Returns the import of a swarm with a stack, which hides the private values. */
  private static Rehearsal deployed(String stack, Map<String, String> variables) {
    Rehearsal swarm = TestSwarms.after("managers: 1", "node ls");
    Planner.plan(swarm, deploy(stack, variables, "").request(false, 0));
    SwarmFile file = SwarmFile.hiding(TestSwarms.capture(swarm), new HiddenValues("key"));
    return Rehearsal.open(file.spec("copy"), () -> false);
  }

  private static Advice plan(Rehearsal swarm, String stack, String options) {
    var request = deploy(stack, Map.of(), options).request(false, 0);
    return PlanAdvice.of("plan", Forecast.of(List.of(Planner.plan(swarm, request))));
  }

  private static void assertVerdict(String text, Advice advice) {
    assertTrue(advice.verdict().contains(text), advice.verdict());
  }

  private static void assertUnset(List<String> services, List<String> changes, Advice advice) {
    assertEquals(
        List.of(Map.of("name", "X", "services", services, "changes", changes)),
        advice.data().get("unsetVariables"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "environment: {A: '${X}'}",
        "environment: [A=$X]",
        "environment: [X]",
        "environment: {X: null}",
        "env_file: web.env",
        "labels: ['a.${X}.b=c']",
        "volumes: [{type: tmpfs, target: '/tmp/${X}'}]"
      })
  void variableThatChangesASettingIsInTheVerdict(String web) {
    Advice advice = plan(deployed(stack(web), SET), stack(web), "");

    assertVerdict("Not set, and so empty: X in s_web.", advice);
    assertUnset(List.of("s_web"), List.of("s_web"), advice);
    assertFalse(advice.data().toString().contains("=private"), advice.data().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"A=${X:-a}", "A=${X-}", "A=$$X", "X=", "A=${HOME}"})
  void defaultOrEscapeIsNoUnsetVariable(String entry) {
    String stack = stack("environment: ['" + entry + "']");

    assertEquals(List.of(), plan(deployed(stack, SET), stack, "").data().get("unsetVariables"));
  }

  @Test
  void variableThatWasEmptyBeforeDoesNotDoubtThePlan() {
    String web =
        "environment: [A=$X], deploy: {labels: {traefik.http.routers.a.rule: 'Host(`$X`)'},"
            + " replicas: %s}";
    Rehearsal swarm = deployed(stack(web.formatted(1)), Map.of());

    Advice advice = plan(swarm, stack(web.formatted(2)), "");

    assertEquals(Tone.GOOD, advice.tone(), advice.verdict());
    assertUnset(List.of("s_web"), List.of(), advice);
  }

  @Test
  void variableOfAVolumeAffectsTheServiceThatMountsIt() {
    String stack = stack("volumes: ['data:/data']") + "\nvolumes: {data: {name: 'data-${X}'}}";

    assertUnset(List.of("s_web"), List.of("s_web"), plan(deployed(stack, SET), stack, ""));
  }

  @Test
  void variableOfAnUnusedExtensionAffectsNoService() {
    String stack = stack("init: true") + "\nx-unused: '${X}'";

    assertUnset(List.of(), List.of(), plan(deployed(stack, SET), stack, ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"image: 'nginx:${X}'", "image: nginx, deploy: {replicas: '${X}'}"})
  void rejectedFileNamesItsVariable(String web) {
    Advice advice =
        plan(TestSwarms.after("managers: 1", "node ls"), "services: {web: {" + web + "}}", "");

    assertVerdict("nothing changes. Not set, and so empty: X in s_web.", advice);
  }

  @ParameterizedTest
  @ValueSource(strings = {"${X:?set it}", "${X?set it}"})
  void requiredVariableIsNamedWithItsMessageButWithoutTheRestOfTheValue(String use) {
    String stack = stack("environment: ['A=private" + use + "']");

    Advice advice = plan(TestSwarms.after("managers: 1", "node ls"), stack, "");

    String all = advice.verdict() + advice.blocks() + advice.data();
    assertTrue(all.contains("required variable X is missing a value: set it"), all);
    assertFalse(all.contains("private"), all);
  }

  @Test
  void partOfAPasswordIsNotNamed() {
    String stack = stack("environment: ['A=pa$SECRET1', 'B=$apr1$secret2']");

    Advice advice = plan(TestSwarms.after("managers: 1", "node ls"), stack, "");

    assertVerdict("Not set, and so empty: (hidden) in s_web.", advice);
    String all = advice.verdict() + advice.blocks() + advice.data();
    assertFalse(all.contains("SECRET1") || all.contains("secret2"), all);
  }

  @Test
  void emptyHostInARuleIsHarm() {
    String stack = stack("deploy: {labels: {traefik.http.routers.a.rule: 'Host(`${X}`)'}}");

    Advice advice = plan(deployed(stack, SET), stack, "");

    assertEquals(Tone.BAD, advice.tone());
    assertTrue(advice.blocks().toString().contains("routers.a.rule is empty or incomplete"));
  }

  @ParameterizedTest
  @CsvSource({
    "front, '', true",
    "front, '--prune ', false",
    "'web: {image: nginx, ports: [\"80:80\"]}, www', '', false"
  })
  void pruneIsProposedOnlyIfItFreesThePort(String services, String options, boolean proposed) {
    String stack = "services: {%s: {image: nginx, ports: ['80:80']}}";

    Advice advice = plan(deployed(stack.formatted("web"), SET), stack.formatted(services), options);

    assertEquals(proposed, advice.verdict().contains("--prune"), advice.verdict());
    assertEquals(proposed ? List.of("s_web") : List.of(), advice.data().get("notInFile"));
  }
}
