package dev.swarmsim.server.saved;

import static dev.swarmsim.server.saved.TypedSession.PARSER;
import static dev.swarmsim.server.saved.TypedSession.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is typed in the terminal becomes the steps of a scenario. */
class SavedTerminalTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);

  private static TypedSession typed(String cluster, String... lines) throws ScenarioException {
    var session = new TypedSession(cluster, SEED);
    for (String line : lines) {
      session.send("control", "/shell", line, 5 * SECOND);
    }
    return session;
  }

  /** Returns the actions of a saved scenario, which must pass. */
  private static List<String> actions(SavedScenario saved) throws ScenarioException {
    ScenarioSpec scenario = PARSER.read("saved.yaml", saved.text());
    assertTrue(ScenarioRunner.run(scenario, RunOptions.DEFAULT).held(), saved.text());
    return scenario.steps().stream()
        .map(Step::action)
        .map(action ->
            action instanceof Action.Command command
                ? command.program() + ": " + command.command()
                : action.toString())
        .toList();
  }

  @Test
  void plainLineIsItsCommandOrFaultAndAnyOtherIsItself() throws ScenarioException {
    String block = "cat > s.yml <<EOF\nservices:\n  web: {image: nginx}\nEOF\n";
    TypedSession session =
        typed(
            TypedSession.SWARM,
            "docker node ls",
            "crash w1",
            "echo 'unfinished",
            block,
            "docker stack deploy -c s.yml shop",
            "restart w1 && docker service scale -d shop_web=2");

    assertEquals(
        List.of(
            "docker: node ls",
            "crash w1",
            "shell: " + block,
            "shell: docker stack deploy -c s.yml shop",
            "shell: restart w1 && docker service scale -d shop_web=2"),
        actions(session.save(true)));
  }

  @Test
  void ctrlCAndTheEditorAreSteps() throws ScenarioException {
    String manifest = ":wq\n{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n";
    List<String> lines =
        List.of("kubectl get pods -w", "^C", "vi n.yaml", manifest, "kubectl apply -f n.yaml");

    TypedSession session = typed(TypedSession.KUBERNETES, lines.toArray(String[]::new));

    assertEquals(
        lines.stream().map(line -> "shell: " + line).toList(), actions(session.save(true)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "printf Xy7-very-private | kubectl create secret generic s --from-literal=k=$(cat)",
        "echo -n Xy7-very-private > f; kubectl create secret generic s --from-file=f",
        "export DB_PASSWORD=Xy7-very-private",
"""
kubectl apply -f - <<EOF
apiVersion: v1
kind: Secret
metadata: {name: s}
stringData: {k: Xy7-very-private}
EOF\
""",
"""
vi s.yaml|:wq
apiVersion: v1
kind: Secret
metadata: {name: s}
stringData: {k: Xy7-very-private}
"""
      })
  void secretInALineIsHiddenUnlessAskedFor(String lines) throws ScenarioException {
    TypedSession session = typed(TypedSession.KUBERNETES, lines.split("\\|(?=:)", -1));

    SavedScenario hidden = session.save(false);

    assertFalse(actions(hidden).isEmpty());
    assertFalse(hidden.text().contains("Xy7-very-private"), hidden.text());
    assertTrue(session.save(true).text().contains("Xy7-very-private"));
  }

  /** Combines each way to write a value in YAML with each way to type a manifest. */
  static Stream<String> typedSecrets() {
    List<String> values =
        List.of(
            "stringData:\n  password: |\n    Xy7one\n    Xy7two\n",
            "stringData:\n  k: >-\n    Xy7one\n    Xy7two\n",
            "stringData:\n  k: Xy7one\n    Xy7two\n",
            "stringData:\n  k: \"Xy7one\\x41Xy7two\"\n",
            "data:\n  k: /Xy7one+Xy7two//\n",
            "data:\n  k: |\n    /Xy7one+\n    Xy7two//\n");
    return values.stream()
        .map(value -> "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\n" + value)
        .flatMap(manifest ->
            Stream.of(
                "kubectl apply -f - <<'EOF'\n" + manifest + "EOF",
                "kubectl apply -f - <<-EOF\n" + manifest.replaceAll("(?m)^", "\t") + "\tEOF",
                "cat > never-applied.yaml <<EOF\n" + manifest + "EOF",
                "printf %s '" + manifest + "' | kubectl apply -f -",
                "vi s.yaml|:wq\n" + manifest));
  }

  @ParameterizedTest
  @Tag("slow")
  @MethodSource("typedSecrets")
  void secretIsHiddenHoweverYamlSpellsIt(String lines) throws ScenarioException {
    TypedSession session = typed(TypedSession.KUBERNETES, lines.split("\\|(?=:)", -1));

    SavedScenario hidden = session.save(false);

    assertFalse(actions(hidden).isEmpty());
    assertFalse(hidden.text().contains("Xy7"), hidden.text());
    assertFalse(hidden.text().matches("(?s).*(exit|differs):.*|.*private value.*"), hidden.text());
  }

  @Test
  void secretOfSeveralLinesIsHidden() throws ScenarioException {
    secretIsHiddenHoweverYamlSpellsIt(typedSecrets().findFirst().orElseThrow());
  }

  @Test
  void shortDefaultOfAPasswordIsHidden() throws ScenarioException {
    String line =
        """
        docker stack deploy -c - shop <<'EOF'
        services: {cache: {image: redis, healthcheck: {test: "redis-cli -a ${RP:-Xy7} ping"}}}
        EOF
        """;

    SavedScenario hidden = typed(TypedSession.SWARM, line).save(false);

    assertFalse(actions(hidden).isEmpty());
    assertFalse(hidden.text().contains("Xy7"), hidden.text());
  }

  @Test
  void computedTokenIsNoSecret() throws ScenarioException {
    String line = "TOKEN=$(docker swarm join-token -q worker); test -n \"$TOKEN\"";

    assertEquals(List.of("shell: " + line), actions(typed(TypedSession.SWARM, line).save(false)));
  }
}
