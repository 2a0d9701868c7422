package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.swarmsim.cli.report.StatusLog;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.campaign.Campaign;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.testkit.ScenarioTests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares what observers keep with a fresh computation. A failure means that some class changes
 * its state without a report to the {@code ChangeCounter}.
 */
class KeptValuesTest {

  private static final Pattern PORT =
      Pattern.compile("(?:answers\\(|-p |--publish |published=|--node-port |hostPort: )([0-9]+)");

  /** Each adds facts to compute after every event. */
  private static final int MAX_WORKLOADS = 3;

  private static final String SWARM_STEPS =
      """
        - {at: 8s, docker: service create -d --name s0 --replicas 3 -p 30080:80 nginx}
        - {at: 30s, docker: service update -d --force s0, may-fail: true}
        - {at: 45s, docker: node promote w1, may-fail: true}
        - {at: 80s, docker: service scale -d s0=0, may-fail: true}
      """;

  /** The server begins to listen at a time that no event marks. */
  private static final String KUBERNETES_STEPS =
      """
        - {at: 8s, kubectl: "create deployment s0 --replicas 3 --image nginx -- sh -c 'sleep 3; nginx'"}
        - {at: 8s, kubectl: create service nodeport s0 --tcp 80:80 --node-port 30080}
        - {at: 30s, kubectl: rollout restart deployment s0, may-fail: true}
        - {at: 80s, kubectl: scale deployment s0 --replicas 0, may-fail: true}
      """;

  /** Values beyond those of campaigns, which seldom stop a write. */
  private static final List<String> SEVERE =
      List.of(
          "{slow-disk: managers, factor: log:100..10000, for: 30s}",
          "{delay: managers, to: managers, by: log:200ms..40s, for: 30s}",
          "{stall: majority, for: 5s}",
          "{disk-error: managers, on: sync}",
          // Kubernetes' certificates are valid for 8,760 hours, so they expire a minute into the
          // run.
          "{clock: managers, jump: 8759h59m}");

  private static final List<String> OF_KUBERNETES =
      List.of(
          "kill-process",
          "pause-process",
          "{etcd-quota: 1k, for: 10s}",
          "{kill: managers, process: api-server, for: 5s}",
          "{firewall: managers, port: 6443, for: 5s}");

  static Stream<Arguments> orchestratorsAndSeeds() {
    return withSeeds(Integer.getInteger("swarmsim.seeds", 40), "swarm", "kubernetes");
  }

  static Stream<Arguments> campaignsAndSeeds() {
    return withSeeds(Integer.getInteger("swarmsim.seeds", 5), "default", "kubernetes", "etcd");
  }

  private static Stream<Arguments> withSeeds(int seeds, String... names) {
    return Stream.of(names)
        .flatMap(
            name -> IntStream.rangeClosed(1, seeds).mapToObj(seed -> Arguments.of(name, seed)));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("orchestratorsAndSeeds")
  void nothingIsStaleUnderRandomFaults(String orchestrator, int seed) throws ScenarioException {
    assertNothingIsStale(scenario(orchestrator, 5, faults(orchestrator)), seed);
  }

  @ParameterizedTest
  @CsvSource({"swarm, 1", "kubernetes, 1"})
  void nothingIsStaleWhileAQuorumIsLost(String orchestrator, int seed) throws ScenarioException {
    assertNothingIsStale(scenario(orchestrator, 1, List.of("{crash: majority, for: 10s}")), seed);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("campaignsAndSeeds")
  void nothingIsStaleInACampaign(String name, int seed) throws IOException, ScenarioException {
    try (InputStream file = Campaign.class.getResourceAsStream(name + ".yaml")) {
      assertNothingIsStale(new String(file.readAllBytes(), StandardCharsets.UTF_8), seed);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("dev.swarmsim.scenarios.ShippedScenarios#files")
  void nothingIsStaleInAShippedScenario(Path file) throws IOException {
    assertNothingIsStale(ScenarioTests.read(file), Files.readString(file), RunOptions.DEFAULT);
  }

  /** Near the timeout, it counts whether the latest real write has timed out. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"kubernetes, 400ms, 1", "swarm, 2s, 1"})
  void nothingIsStaleWhileWritesTimeOut(String orchestrator, String sync, int seed)
      throws ScenarioException {
    String text =
        """
        scenario: 1
        name: kept
        cluster: {orchestrator: %s, managers: 3}
        ends: 90s
        steps:
          - {at: 10s, slow-disk: managers, sync: %s}
          - {at: 15s, stall: managers, for: 25s}
          - {at: 16s, %s, may-fail: true}
        """
            .formatted(
                orchestrator,
                sync,
                orchestrator.equals("swarm")
                    ? "docker: node update --label-add a=b m1"
                    : "kubectl: create configmap a");
    assertNothingIsStale(text, seed);
  }

  @Test
  void everyKindOfFactIsCompared() {
    var kinds = new HashSet<Class<?>>();
    facts(List.of("m1"), List.of("web"), "answers(80)").forEach(fact -> kinds.add(fact.getClass()));

    assertEquals(Set.of(Fact.class.getPermittedSubclasses()), kinds);
  }

  private static String scenario(String orchestrator, int count, List<String> faults) {
    return """
    scenario: 1
    name: kept
    cluster: {orchestrator: %s, managers: 3, workers: 2}
    ends: 90s
    random: {pick: %d, during: 15s..55s, from: %s}
    steps:
    """
            .formatted(orchestrator, count, faults)
        + (orchestrator.equals("swarm") ? SWARM_STEPS : KUBERNETES_STEPS);
  }

  /** Returns each row of the table of faults, in its random form or else as its example. */
  private static List<String> faults(String orchestrator) {
    boolean swarm = orchestrator.equals("swarm");
    OrchestratorProfile profile =
        swarm ? OrchestratorProfile.SWARM : OrchestratorProfile.KUBERNETES;
    var faults = new ArrayList<>(SEVERE);
    faults.addAll(swarm ? List.of() : OF_KUBERNETES);
    for (FaultKind<?> kind : FaultCatalogue.kinds()) {
      if (kind.needs().map(profile::has).orElse(true)
          && !kind.has(FaultKind.Trait.NEEDS_DATAGRAMS)) {
        String form = kind.randomForm().orElse(kind.example());
        boolean named = kind.randomForm().isPresent() && !form.contains("$SERVICE");
        faults.add(named ? kind.name() : form.replace("$SERVICE", "s0"));
      }
    }
    return faults;
  }

  private static void assertNothingIsStale(String text, int seed) throws ScenarioException {
    assertNothingIsStale(
        ScenarioRunner.reader().read("kept", text), text, RunOptions.DEFAULT.withSeed(seed));
  }

  private static void assertNothingIsStale(ScenarioSpec scenario, String text, RunOptions options) {
    var kept = new Observers(scenario, options, false);
    var fresh = new Observers(scenario, options, true);

    assertIterableEquals(fresh.lines, kept.lines);
    assertFactsAreFresh(ScenarioRun.open(scenario, options), List.copyOf(kept.workloads), text);
    assertAuditIsFresh(ScenarioRun.open(scenario, options));
  }

  /** The goals of an exercise read these, at most once a second. */
  private static void assertAuditIsFresh(ScenarioRun run) {
    SimCluster cluster = run.stage().cluster();
    Supplier<Object> fresh =
        () ->
            List.of(
                cluster.audit().defects(),
                cluster.audit().assets(),
                cluster.replicaCounts(),
                run.stage().names().stream()
                    .flatMap(name -> cluster.access(name).stream())
                    .map(access -> access.files().store().snapshot("/root"))
                    .toList());
    Supplier<Object> kept =
        cluster.infrastructure().changes().keep(EnumSet.allOf(WorldPart.class), fresh);
    long nextNanos = 0;
    while (run.step()) {
      long nowNanos = run.stage().nowNanos();
      if (nowNanos >= nextNanos) {
        nextNanos = nowNanos + TimeUnit.SECONDS.toNanos(1);
        assertEquals(fresh.get(), kept.get(), () -> "the audit at " + nowNanos + " ns");
      }
    }
  }

  private static void assertFactsAreFresh(ScenarioRun run, List<String> workloads, String text) {
    SimCluster cluster = run.stage().cluster();
    List<Fact> facts = facts(run.stage().names(), workloads, text);
    List<Condition> conditions =
        run.stage().scenario().expect().claims().stream().map(Claim::that).toList();
    var values = new LinkedHashMap<String, Supplier<Object>>();
    facts.forEach(fact -> values.put(fact.toString(), () -> cluster.facts().known(fact)));
    conditions.forEach(that -> values.put("that " + that.text(), cluster.facts().watch(that)::get));
    values.put("the obstacle to writes", cluster::writeObstacle);

    while (run.step()) {
      Iterator<Object> kept = values.values().stream().map(Supplier::get).toList().iterator();
      assertAnswersAreThoseOfEachNode(cluster, facts);
      RecountedFacts.assertEqual(
          cluster, workloads.subList(0, Math.min(workloads.size(), MAX_WORKLOADS)));
      discardKeptValues(cluster);
      values.forEach((name, value) ->
          assertEquals(
              value.get(), kept.next(), () -> name + " at " + run.stage().nowNanos() + " ns"));
    }
  }

  /** The count for all nodes shares their work, and that for one node does not. */
  private static void assertAnswersAreThoseOfEachNode(SimCluster cluster, List<Fact> facts) {
    for (Fact fact : facts) {
      if (fact instanceof Fact.Answers(int port, var everywhere)) {
        assertEquals(
            cluster.view().names().stream()
                .mapToInt(node -> cluster.facts().answers(port, Optional.of(node)))
                .sum(),
            cluster.facts().answers(port, everywhere),
            () -> fact + " at " + cluster.view().nowNanos() + " ns");
      }
    }
  }

  private static List<Fact> facts(List<String> nodes, List<String> workloads, String text) {
    var facts = new ArrayList<Fact>(List.of(Fact.Plain.values()));
    for (String node : nodes) {
      facts.addAll(List.of(new Fact.Up(node), new Fact.State(node), new Fact.Role(node)));
      facts.add(new Fact.Running(Optional.empty(), Optional.of(node)));
    }
    for (String name : workloads.subList(0, Math.min(workloads.size(), MAX_WORKLOADS))) {
      facts.addAll(List.of(new Fact.Replicas(name), new Fact.Pending(name), new Fact.New(name)));
      facts.addAll(List.of(new Fact.Ready(name), new Fact.Updated(name)));
      facts.add(new Fact.Running(Optional.of(name), Optional.empty()));
    }
    PORT.matcher(text)
        .results()
        .forEach(
            port -> facts.add(new Fact.Answers(Integer.parseInt(port.group(1)), Optional.empty())));
    return facts;
  }

  private static void discardKeptValues(SimCluster cluster) {
    EnumSet.allOf(WorldPart.class).forEach(cluster.infrastructure().changes()::report);
  }

  /** The output of the log and the recorder for one run. These two also read during an event. */
  private static final class Observers implements Observer {

    final List<String> lines = new ArrayList<>();
    final Set<String> workloads = new LinkedHashSet<>();

    private SimCluster cluster;

    Observers(ScenarioSpec scenario, RunOptions options, boolean discards) {
      var log = new StatusLog((nanos, line) -> lines.add(nanos + " " + line));
      var recorder = new DiagramRecorder(0);
      recorder.listen(
          List.of("service"),
          (_, _, _, value) -> {
            if (value instanceof Map<?, ?> service) {
              workloads.add((String) service.get("name"));
            }
          });
      RunOptions first = discards ? options.watchedBy(this) : options;
      lines.add(ScenarioRunner.run(scenario, first.watchedBy(log).watchedBy(recorder)).traceHash());
      log.end();
      for (Object row : (List<?>) ((Map<?, ?>) Json.parse(recorder.json())).get("rows")) {
        lines.add(row.toString());
      }
    }

    @Override
    public void attached(SimCluster attached) {
      cluster = attached;
    }

    @Override
    public void recorded(
        long number, long timeNanos, String node, String what, long detail, long hash) {
      discardKeptValues(cluster);
    }

    @Override
    public void worldChanged(WorldChange change) {
      discardKeptValues(cluster);
    }

    @Override
    public void logged(RunLogLine line) {
      discardKeptValues(cluster);
    }
  }
}
