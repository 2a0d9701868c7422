package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each kind of fact with a {@link ClientView}, in the middle of a rollout. */
class EveryFactHasAClientTest {
  private static final long SECOND = 1_000_000_000L;

  /** The facts that managers store, and those of the workers' containers. */
  private static final List<Fact> LASTING =
      List.of(
          Fact.Plain.TERM,
          Fact.Plain.MANAGERS,
          Fact.Plain.WORKERS,
          new Fact.Running(Optional.of("web"), Optional.empty()),
          new Fact.Ready("web"),
          new Fact.Updated("web"),
          new Fact.Replicas("web"),
          new Fact.Pending("big"),
          new Fact.New("crowd"),
          new Fact.State("w1"),
          new Fact.Role("w1"));

  private static final List<Fact> ALL =
      Stream.<List<? extends Fact>>of(
              LASTING,
              List.of(Fact.Plain.values()),
              List.of(new Fact.Up("w1"), new Fact.Answers(30_080, Optional.empty())))
          .<Fact>flatMap(List::stream)
          .distinct()
          .toList();

  private static final String SWARM =
      """
      service create -d --name web --replicas 3 -p 30080:80 --constraint node.role==worker --health-cmd true --health-interval 2s nginx:1
      service create -d --name big --replicas 2 --constraint node.labels.a==b redis
      network create -d overlay --subnet 10.9.0.0/29 small
      service create -d --name crowd --replicas 9 --network small redis
      service update -d --image nginx:2 --update-delay 1h web
      """;

  private static final String KUBERNETES =
      """
      create deployment web --replicas 3 --image nginx:1
      create service nodeport web --tcp 80:80 --node-port 30080
      create -f waiting.yaml
      patch deployment web -p '{"spec": {"minReadySeconds": 3600, "progressDeadlineSeconds": 7200, "template": {"spec": {"containers": [{"name": "nginx", "image": "nginx:2", "readinessProbe": {"httpGet": {"port": 80}}}]}}}}'
      """;

  @Test
  void everyKindOfFactIsInTheList() {
    assertEquals(
        Set.of(Fact.class.getPermittedSubclasses()),
        ALL.stream().map(Fact::getClass).collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @CsvSource({"swarm, 1", "kubernetes, 1"})
  void clientSeesEveryFactOfAHealthyCluster(String orchestrator, int seed)
      throws ScenarioException {
    ClientView client = start(orchestrator, seed);

    assertEquals(ALL, compare(client));
    assertEquals(1, client.stage().facts().updated("web"));
    // Otherwise a fact that is always 0 would agree.
    LASTING.forEach(fact -> assertNotEquals(Optional.of("0"), client.see(fact), fact::toString));
  }

  static Stream<Arguments> runs() {
    return IntStream.rangeClosed(1, 60)
        .mapToObj(seed -> Arguments.of(seed % 2 == 0 ? "swarm" : "kubernetes", seed));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("runs")
  void factsAgreeWithTheClientUnderRandomFaults(String orchestrator, int seed)
      throws ScenarioException {
    ClientView client = start(orchestrator, seed);
    client.stage().scheduleScenario();

    client.stage().runTo(200 * SECOND);
    assertFalse(compare(client).isEmpty());
    client.stage().runTo(600 * SECOND);
    assertTrue(compare(client).contains(new Fact.Ready("web")));
  }

  @ParameterizedTest
  @CsvSource({"swarm, 1", "kubernetes, 1"})
  void committedFactsOutlastAllManagers(String orchestrator, int seed) throws ScenarioException {
    WorldStage stage = start(orchestrator, seed).stage();
    List<Optional<Value>> before = LASTING.stream().map(stage.facts()::known).toList();
    stage.afterEachEvent(
        () -> assertEquals(before, LASTING.stream().map(stage.facts()::known).toList()));

    stage.crash(List.of("m1", "m2", "m3"));
    stage.runFor(60 * SECOND);
    // A manager that replays its log passes through older states.
    stage.restart(List.of("m2"));
    stage.runFor(SECOND);
  }

  /** Returns the facts that the client could see. Each had that value while it asked. */
  private static List<Fact> compare(ClientView client) {
    Facts facts = client.stage().facts();
    var compared = new ArrayList<Fact>();
    for (Fact fact : ALL) {
      var values = new HashSet<String>();
      var asking = new AtomicBoolean(true);
      client
          .stage()
          .cluster()
          .infrastructure()
          .queue()
          .instants()
          .observe(() -> {
            facts.known(fact).ifPresent(value -> values.add(value.toString()));
            return asking.get();
          });
      Optional<String> seen = client.see(fact);
      asking.set(false);
      if (seen.isPresent()) {
        assertTrue(
            values.contains(seen.get()),
            () ->
                "%s is %s, not %s: %s"
                    .formatted(
                        fact,
                        values,
                        seen.get(),
                        client.stage().scenario().steps().stream().map(Step::action).toList()));
        compared.add(fact);
      }
    }
    return compared;
  }

  private static ClientView start(String orchestrator, int seed) throws ScenarioException {
    String text =
        """
        scenario: 1
        name: facts
        cluster: {orchestrator: %s, managers: 3, workers: 2}
        files:
          waiting.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: big, labels: {app: big}}
            spec: {nodeSelector: {a: b}, containers: [{name: a, image: redis}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: crowd, labels: {app: crowd}}
            spec:
              volumes: [{name: a, secret: {secretName: missing}}]
              containers: [{name: a, image: redis, volumeMounts: [{name: a, mountPath: /a}]}]
        random:
          pick: 1..4
          during: 100s..140s
          for: 4m..5m
          budget: none
          from: [crash, kill, pause, shutdown, {isolate: {any: [leader, w1, w2]}}, {hang: web.1}, {unhealthy: web}, {die: web}]
        """
            .formatted(orchestrator);
    ScenarioSpec scenario =
        ScenarioGenerator.concrete(ScenarioRunner.reader().read("facts", text), seed);
    var client =
        new ClientView(
            WorldStage.open(scenario, RunOptions.DEFAULT, 0), orchestrator.equals("swarm"));
    for (String line : (client.swarm() ? SWARM : KUBERNETES).lines().toList()) {
      WorldStage.Printed printed = client.run("m1", line);
      assertEquals(0, printed.exitCode(), printed::stderr);
      client.stage().runFor(15 * SECOND);
    }
    return client;
  }
}
