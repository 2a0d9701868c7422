package dev.swarmsim.server.saved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFreeScenarioTest {
  private static final String SECRET = "otter-candle-7731";
  private static final String FAILING = "{at: 40s, docker: node ls, shows: no such node}";

  /** The secret is in the file {@code pw} of the machine. */
  private static ScenarioSpec scenario(String... steps) throws ScenarioException {
    return read(
        """
        cluster: {managers: 1}
        files: {pw: "%s\\n"}
        steps:
          - {at: 2s, docker: secret create pw pw}
        """
                .formatted(SECRET)
            + Stream.of(steps).map(step -> "  - " + step + "\n").collect(Collectors.joining()));
  }

  private static ScenarioSpec read(String yaml) throws ScenarioException {
    return ScenarioRunner.reader().read("test", "scenario: 1\nname: test\n" + yaml);
  }

  private static List<CheckResult.Outcome> outcomes(ScenarioSpec scenario) {
    return ScenarioRunner.run(scenario, RunOptions.DEFAULT).checks().stream()
        .map(CheckResult::outcome)
        .toList();
  }

  /** Returns the text without secrets, after checking that its one failure is the same. */
  private static String hidden(ScenarioSpec scenario) throws ScenarioException {
    String text =
        ScenarioWriter.write(SecretFreeScenario.of(scenario, RunOptions.DEFAULT).orElseThrow());

    List<CheckResult.Outcome> expected = outcomes(scenario);
    assertEquals(1, Collections.frequency(expected, CheckResult.Outcome.BROKEN));
    assertEquals(expected, outcomes(ScenarioRunner.reader().read("hidden", text)), text);
    assertFalse(text.contains("otter") || text.contains("b3R0ZX"), text);
    return text;
  }

  @Test
  void scenarioWithoutSecretsStaysAsItIs() throws ScenarioException {
    ScenarioSpec scenario =
        read("cluster: {managers: 1}\nsteps: [{at: 2s, shell: docker run -d -e MODE=fast nginx}]");

    assertEquals(Optional.of(scenario), SecretFreeScenario.of(scenario, RunOptions.DEFAULT));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{at: 5s, shell: cat pw, lacks: otter-candle-7731}",
        "{at: 5s, shell: 'test $(wc -c < pw) -ne 18'}",
        "{at: 5s, shell: 'test \"$(cat pw)\" != otter-candle-7731'}",
        "{at: 5s, shell: base64 pw, lacks: b3R0ZXItY2FuZGxlLTc3MzEK}"
      })
  void failureOnValueLengthOrEqualityIsRepeated(String step) throws ScenarioException {
    hidden(scenario(step));
  }

  @ParameterizedTest
  @Tag("slow")
  @MethodSource("dev.swarmsim.server.saved.SavedTerminalTest#typedSecrets")
  void secretIsHiddenHoweverYamlSpellsIt(String lines) throws ScenarioException {
    var yaml =
        new StringBuilder("cluster: {orchestrator: kubernetes, control-planes: 1}\nsteps:\n");
    for (String line : lines.split("\\|(?=:)", -1)) {
      yaml.append("  - {at: 10s, shell: ").append(Json.compact(line)).append("}\n");
    }

    String text = hidden(read(yaml + "  - {at: 15s, kubectl: get nodes, shows: no such node}"));

    assertFalse(text.contains("Xy7"), text);
  }

  @Test
  void differentSecretsOfOneLengthStayDifferent() throws ScenarioException {
    hidden(
        scenario(
            "{at: 5s, shell: 'export DB_PASSWORD=otter-candle-7732; test $(cat pw) ="
                + " $DB_PASSWORD'}"));
  }

  @Test
  void expectationOnTheWholeValueIsKept() throws ScenarioException {
    String text = hidden(scenario("{at: 5s, shell: cat pw, shows: " + SECRET + "}", FAILING));

    assertTrue(text.contains("shows: hidden-1x"), text);
  }

  @Test
  void expectationOnAPartOfTheValueIsDropped() throws ScenarioException {
    hidden(scenario("{at: 5s, shell: cat pw, shows: otter}", FAILING));
  }

  @Test
  void failureThatNeedsTheRealValueHasNoScenario() throws ScenarioException {
    ScenarioSpec scenario = scenario("{at: 5s, shell: cat pw, lacks: otter}");

    assertEquals(Optional.empty(), SecretFreeScenario.of(scenario, RunOptions.DEFAULT));
  }

  @Test
  void passwordThatIsAlsoTheImageIsHiddenOnlyAsAPassword() throws ScenarioException {
    String text =
        hidden(
            scenario(
                "{at: 3s, docker: run -d --name db -e POSTGRES_PASSWORD=postgres postgres}",
                "{at: 30s, shell: 'docker ps | grep -q \"post[g]\"', exit: 1}"));

    assertTrue(text.matches("(?s).*POSTGRES_PASSWORD=hidden-\\d postgres.*"), text);
  }

  private static ScenarioSpec deploying(String stack) throws ScenarioException {
    return read(
        """
        cluster: {managers: 1}
        files: {stack.yml: %s}
        steps: [{at: 2s, docker: stack deploy -d -c stack.yml s, shows: no such text}]
        """
            .formatted(Json.compact(stack)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "environment: {SK: '${SK:-otter-candle}'}",
        "command: [serve, otter7candle]",
        "labels: [a=otter7candle]",
        "labels: {users: 'me:$$apr1$$otter'}",
        "healthcheck: {test: [CMD, mysqladmin, ping, -potter]}",
        "healthcheck: {test: 'curl -u me:otter localhost'}",
        "healthcheck: {test: 'redis-cli -a ${RP:-otter} ping'}",
        "healthcheck: {test: 'curl -H \"Authorization: Bearer otter\" localhost'}"
      })
  void secretInASettingOfAServiceIsHidden(String setting) throws ScenarioException {
    hidden(deploying("services: {test: {image: nginx, " + setting + "}}\n"));
  }

  @Test
  void shortPasswordHasOnePlaceholderInAVariableAndACommand() throws ScenarioException {
    String text =
        hidden(
            deploying(
                "services: {a: {image: nginx, environment: {PASS: otter}, command: mysql"
                    + " -potter}}\n"));

    assertTrue(text.matches("(?s).*PASS: \\W*(h\\dx+)\\W.*mysql -p\\1.*"), text);
  }

  @Test
  void plainWordsOfCommandsAndLabelsStay() throws ScenarioException {
    ScenarioSpec scenario =
        deploying(
            """
            services:
              a:
                image: nginx
                command: sh -c 'wget -qO- http://api:8080/healthz | base64; sleep $${WAIT:-10}'
                labels: [traefik.http.routers.a.rule=Host(`shop.example.com`), zone=eu-west-1a]
            """);

    assertEquals(Optional.of(scenario), SecretFreeScenario.of(scenario, RunOptions.DEFAULT));
  }

  @Test
  void brokenStackFileKeepsItsKeysAndLosesItsValues() throws ScenarioException {
    String text =
        hidden(deploying("services:\n  a:\n    environment:\n      SK: otter\n     b: [\n"));

    assertTrue(text.contains("SK: xxxxx"), text);
  }

  @Test
  void onlyTheVariableThatTheFailureNeedsStays() throws ScenarioException {
    String text =
        hidden(
            scenario(
                "{at: 3s, docker: service create -d --name a -e MODE=slow-start-2 -e dsn=otter-9000"
                    + " nginx}",
                "{at: 30s, shell: 'docker service inspect a | grep -q slow', exit: 1}"));

    assertTrue(text.contains("MODE=slow-start-2"), text);
  }
}
