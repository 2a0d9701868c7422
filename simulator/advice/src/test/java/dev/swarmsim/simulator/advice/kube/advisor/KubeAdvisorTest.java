package dev.swarmsim.simulator.advice.kube.advisor;

import static dev.swarmsim.simulator.advice.kube.advisor.Questions.assertSays;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.copy;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.drain;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.plan;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.text;
import static dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters.budget;
import static dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters.deployment;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.drift.DriftReport;
import dev.swarmsim.simulator.advice.kube.maintenance.KubeUpkeep;
import dev.swarmsim.simulator.advice.kube.plan.ClusterDrift;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.kube.survive.KubeLosses;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.maintenance.RebootOrder;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import dev.swarmsim.simulator.advice.survive.LossOutcome;
import dev.swarmsim.simulator.advice.survive.LossRun;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.advice.survive.SurvivalAdvice;
import dev.swarmsim.simulator.advice.survive.SurvivalTable;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.PrivateValues;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeAdvisorTest {
  private static final String ON_W1 = ", nodeSelector: {kubernetes.io/hostname: w1}";
  private static final String WEB = deployment("web", 3, "100m", "");

  /** One pod on each worker, beside which no second one fits. */
  private static final String FULL = deployment("big", 3, "1500m", "");

  private static final String SECRET =
      WEB.replace("name: main,", "name: main, env: [{name: KEY, value: hunter2}],");
  private static final String JOB =
      """
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: once}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: nginx, env: [{name: KEY, value: hunter2}]}]}}}
      """;

  private static Consumer<SortedMap<ApiKind, List<Tree>>> webhook(String resource) {
    return objects ->
        objects.put(ApiKind.VALIDATING_WEBHOOKS, List.of(TestClusters.webhook(resource)));
  }

  private static void addAutoscaler(SortedMap<ApiKind, List<Tree>> objects) {
    objects.put(
        ApiKind.NODE,
        objects.get(ApiKind.NODE).stream()
            .map(node -> node.withLabel("karpenter.sh/nodepool", "all"))
            .toList());
  }

  @Test
  void drainNamesUnmanagedPodsAndLocalStorage() {
    Advice advice =
        drain(
            copy(
                deployment("cache", 1, "100m", ON_W1 + ", volumes: [{name: tmp, emptyDir: {}}]")
                    + "---\n"
                    + "{apiVersion: v1, kind: Pod, metadata: {name: bare}, spec: {containers:"
                    + " [{name: main, image: nginx}]"
                    + ON_W1
                    + "}}"));

    assertSays("have no controller: default/bare", advice);
    assertSays("local storage of default/cache", advice);
    assertSays("drain w1 --ignore-daemonsets --delete-emptydir-data --force", advice);
  }

  @Test
  void drainWithoutRoomIsUndecidedOnlyWithAnAutoscaler() {
    assertEquals("drain: unsafe.", drain(copy(FULL)).verdict());
    assertSays(
        "drain: undecided. Undecided: this depends on the node autoscaler karpenter",
        drain(copy(FULL, KubeAdvisorTest::addAutoscaler)));
  }

  @Test
  void autoscalerDoesNotHelpAPodThatIsTiedToItsHost() {
    assertEquals(
        "drain: unsafe.",
        drain(copy(deployment("web", 1, "100m", ON_W1), KubeAdvisorTest::addAutoscaler)).verdict());
  }

  @Test
  void merePresenceOfForeignPartsChangesNothing() {
    assertEquals(
        "drain: safe.",
        drain(copy(WEB, webhook("ingresses").andThen(KubeAdvisorTest::addAutoscaler))).verdict());
  }

  @Test
  void webhookThatSeesEvictionsLeavesADrainUndecided() {
    assertEquals(
        List.of("the webhook gate.example.com, which may reject evictions"),
        drain(copy(WEB, webhook("pods/eviction"))).undecided());
  }

  @Test
  void webhookForPodsMattersOnlyWhileItIsDown() {
    String service =
        "---\n"
            + "{apiVersion: v1, kind: Service, metadata: {name: hook}, spec: {selector: {app: web},"
            + " ports: [{port: 443}]}}";

    assertEquals(List.of(), drain(copy(WEB + service, webhook("pods"))).undecided());
    assertSays(
        "rejects new pods while it has no ready pod",
        drain(copy(deployment("web", 1, "100m", ON_W1) + service, webhook("pods"))));
  }

  @Test
  void unreadBudgetsLeaveADrainUndecided() {
    assertEquals(
        List.of("the poddisruptionbudgets, which were not read"),
        drain(copy(WEB, objects -> objects.remove(ApiKind.BUDGET))).undecided());
  }

  @Test
  void podsOfSomeoneElsesControllerLeaveADrainUndecided() {
    Tree owner =
        Tree.of(
            "apiVersion",
            "example.com/v1",
            "kind",
            "Database",
            "name",
            "db",
            "uid",
            "db",
            "controller",
            true);
    Advice advice =
        drain(
            copy(
                WEB,
                objects -> {
                  objects.put(
                      ApiKind.POD,
                      objects.get(ApiKind.POD).stream()
                          .map(pod -> pod.with(Owners.PATH, List.of(owner)))
                          .toList());
                  List.of(ApiKind.DEPLOYMENT, ApiKind.REPLICA_SET)
                      .forEach(kind -> objects.put(kind, List.of()));
                }));

    assertSays(
        "drain: undecided. Undecided: this depends on the controller of Database.example.com",
        advice);
  }

  @Test
  void rebootsSkipANodeWhoseDrainHangs() {
    Advice advice =
        RebootOrder.of(
            new KubeUpkeep(),
            copy(deployment("web", 1, "100m", ON_W1) + budget("web", 1)),
            Times.SECOND,
            OptionalInt.of(1));

    assertSays("w1: the drain hangs at default/web: the budget default/web", advice);
    assertSays("reboot w2", advice);
    assertFalse(text(advice).contains("reboot w1"));
  }

  @Test
  void computedFailuresEndAsTheirRuns() {
    var study = new KubeLosses(copy(FULL + WEB + deployment("solo", 1, "100m", "")));
    SurvivalTable<Tree> table =
        SurvivalTable.of(study, Losses.all(study.state(), List.of(1), List.of()), 4);

    assertTrue(table.verified().stream().allMatch(one -> one.run().orElseThrow().agrees()));
    assertSays(
        "default/big 2/3: 0/4 nodes are available: 2 Insufficient cpu",
        SurvivalAdvice.of(table, true));
    assertSays("default/solo is interrupted for about 5m", SurvivalAdvice.of(table, true));
  }

  @Test
  void planOfTheSameManifestsIsEmpty() {
    assertEquals("No changes.", plan(copy(SECRET), SECRET).verdict());
  }

  @Test
  void planShowsNoPrivateValue() {
    Advice advice = plan(copy(SECRET + JOB), (SECRET + JOB).replace("hunter2", "hunter3"));

    assertSays("env[KEY].value: (hidden) -> (hidden)", advice);
    assertSays("3 pods replaced", advice);
    assertSays("field is immutable", advice);
    assertFalse(text(advice).contains("hunter"), text(advice));
  }

  @Test
  void planFindsARolloutThatSticks() {
    Advice advice = plan(copy(FULL), FULL.replace("1.27", "1.28"));

    assertEquals(Tone.BAD, advice.tone());
    assertSays("1 pod would stay pending", advice);
  }

  @Test
  void customResourceIsUndecidedAndARemovedVersionIsRejected() {
    assertSays(
        "depends on the custom resource Database",
        plan(copy(WEB), "{apiVersion: example.com/v1, kind: Database, metadata: {name: db}}"));
    assertEquals(
        Tone.BAD, plan(copy(WEB), budget("web", 1).replace("policy/v1", "policy/v1beta1")).tone());
  }

  @Test
  void diffListsSettingsWithoutPrivateValues() {
    Advice advice =
        ClusterDrift.of(
                TestClusters.imported(SECRET, _ -> {}),
                TestClusters.imported(
                    SECRET.replace("hunter2", "hunter3").replace("replicas: 3", "replicas: 2")
                        + budget("web", 1),
                    _ -> {}),
                false)
            .advice();

    assertSays("replicas: 3 -> 2", advice);
    assertSays("env[KEY].value: (hidden) -> (hidden)", advice);
    assertSays("poddisruptionbudget default/web", advice);
  }

  private static Advice kubectl(KubeRehearsal copy, String line) {
    return Questions.plan(copy, DockerCommandLine.parse(line), Map.of());
  }

  private static ClusterFile keyed(ClusterFile file, String key) {
    return ClusterFile.of(PrivateValues.hide(file.capture(), new HiddenValues(key)));
  }

  @Test
  void diffWithoutACommonKeyIsUndecidedAboutHiddenData() {
    ClusterFile file =
        TestClusters.withValues(
            SECRET + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: env}, data: {a: b}}",
            _ -> {});

    DriftReport drift = ClusterDrift.of(keyed(file, "one"), keyed(file, "other"), false);

    // The generation of the deployment shows that its variable is the same.
    assertEquals(
        List.of("default/env"),
        drift.uncertain().stream().filter(name -> name.matches("default/(env|web)")).toList());
    assertEquals(
        List.of("hidden values, which the files have no common key to compare"),
        drift.advice().undecided());
    assertEquals(
        "No changes.",
        ClusterDrift.of(keyed(file, "one"), keyed(file, "one"), false).advice().verdict());
  }

  @Test
  void planNamesANewOrderButNotOneThatAnAdditionCauses() {
    String first = "{name: first, image: busybox, command: ['true']}";
    String second = first.replace("first", "second");
    BiFunction<String, String, String> web =
        (init, env) ->
            deployment("web", 1, "100m", ", initContainers: [" + init + "]")
                .replace("name: main,", "name: main, env: [" + env + "],");

    Advice advice =
        plan(
            copy(web.apply(first + ", " + second, "{name: B}, {name: C}")),
            web.apply(second + ", " + first, "{name: A}, {name: B}, {name: C}"));

    assertSays("initContainers (order): first, second -> second, first", advice);
    assertFalse(text(advice).contains("env (order)"), text(advice));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          patch deployment/web -p '{"a": "hunter2"' | unable to parse
          patch deployment/web -p 'a: *hunter2' | unable to parse
          patch deployment/web -p '{"spec": {"replicas": "hunter2"}}' | deployment default/web
          patch deployment/web -p '{"metadata": {"creationTimestamp": "hunter2"}}' | deployment default/web
          patch deployment/web --type json -p '[{"op": "hunter2", "path": "/a"}]' | deployment default/web
          annotate deployment/web a=hunter2 hunter2 | all resources must be specified
          create configmap a --from-literal hunter2 | invalid literal source
          run a --image nginx --env =hunter2 | invalid env
          apply -f - <<< 'a: *hunter2' | error parsing
          """)
  void rejectedCommandShowsNoPrivateValue(String line, String error) {
    Advice advice = kubectl(TestClusters.open(TestClusters.cluster(WEB)), line);

    assertEquals(Tone.BAD, advice.tone(), text(advice));
    assertSays(error, advice);
    assertFalse(text(advice).contains("hunter"), text(advice));
  }

  @Test
  void drainThatKubectlCannotBeginDoesNotFinish() {
    KubeRehearsal run = TestClusters.open(TestClusters.cluster(budget("web", 1), 3));
    run.crash(List.of("cp2", "cp3"));
    run.settle();

    Advice advice = drain(run);

    assertSays("the drain fails: etcd has no quorum", advice);
    assertSays("does not finish", advice);
  }

  @Test
  @Tag("slow")
  void rolloutThatOutlastsTheWaitIsUndecided() {
    String slow =
        WEB.replace(
            "replicas: 3",
            "replicas: 3\n  minReadySeconds: 30000\n  progressDeadlineSeconds: 40000");

    assertEquals(
        List.of(KubeRehearsal.STILL_CHANGING),
        plan(copy(WEB), slow.replace("100m", "200m")).undecided());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pods: 3 |
          pods: 2 | has no room for pods
          count/pods: 3 | has no room for count/pods
          limits.memory: 1Gi | needs limits.memory
          """)
  void computedFailureKnowsWhatAQuotaRejects(String hard, String reason) {
    KubeRehearsal run = TestClusters.open(TestClusters.cluster(WEB));
    run.kubectl(
        List.of("apply", "-f", "q.yaml"),
        Map.of(
            "q.yaml",
            "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {"
                + hard
                + "}}}"));
    var study = new KubeLosses(run.reopen(run.scenario()));

    LossRun full = study.run(Losses.named(study.state(), List.of("w1")));

    assertTrue(full.agrees(), full.outcome() + " " + full.expected());
    assertEquals(reason != null, full.expected().isHarmful());
    full.expected()
        .shortages()
        .forEach(one -> assertTrue(one.reason().contains(reason), one.reason()));
  }

  @Test
  void planSaysWhatAMissingImageWouldDo() {
    Advice advice =
        plan(copy(WEB + budget("web", 1)), WEB.replace("1.27", "1.28") + budget("web", 1));

    assertSays("if the image cannot be pulled, the rollout is stuck with 3 of 3 ready", advice);
    assertSays("assumptions=[nginx:1.28 can be pulled and starts; no pod has run it]", advice);
    assertSays("tasksWithoutImage=", advice);
    assertEquals(List.of("poddisruptionbudget.policy/web"), advice.data().get("unchanged"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          schedulerName: volcano | the scheduler volcano
          schedulingGates: [{name: example.com/wait}] | the scheduling gate example.com/wait
          volumes: [{name: s, secret: {secretName: new}}] | the secrets, which were not read
          """)
  void newPodThatWaitsForSomethingAbsentIsUndecided(String spec, String doubt) {
    Advice advice = plan(copy(WEB), deployment("new", 1, "100m", ", " + spec));

    assertEquals(Tone.WARNING, advice.tone(), text(advice));
    assertTrue(advice.undecided().toString().contains(doubt), text(advice));
  }

  @ParameterizedTest
  @EnumSource(names = {"QUOTA", "LIMIT_RANGE", "AUTOSCALER"})
  void scalingDependsOnKindsThatWereNotRead(ApiKind kind) {
    assertEquals(
        List.of("the " + kind.plural() + ", which were not read"),
        kubectl(copy(WEB, objects -> objects.remove(kind)), "scale deployment/web --replicas 4")
            .undecided());
  }

  @Test
  void webhookThatSeesAWriteLeavesAPlanUndecided() {
    assertSays(
        "depends on the webhook gate.example.com",
        plan(copy(WEB, webhook("poddisruptionbudgets")), budget("web", 1)));
  }

  @Test
  void lostNodeWithoutRoomIsUndecidedOnlyWithAnAutoscaler() {
    var study = new KubeLosses(copy(FULL, KubeAdvisorTest::addAutoscaler));

    LossOutcome node = study.outcomes(Losses.named(study.state(), List.of("w1"))).getFirst();

    assertFalse(node.isHarmful());
    assertEquals(
        List.of("the node autoscaler karpenter, which may add a node to karpenter.sh/nodepool=all"),
        node.undecided());
  }

  /** After ten minutes the pods have left the node, so the drain needs another copy. */
  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void operationsInOneRunEndAsInSeparateOnes(int downMinutes) {
    KubeRehearsal copy =
        copy(
            WEB
                + deployment("solo", 1, "100m", ", volumes: [{name: tmp, emptyDir: {}}]")
                + budget("web", 2));
    Tree node =
        copy.state()
            .node(
                Pods.node(
                    copy.state()
                        .ready(new KubeWorkload("Deployment", "default", "solo"))
                        .getFirst()));
    var upkeep = new KubeUpkeep();
    List<NodeSafety.Operation> all =
        List.of(
            NodeSafety.Operation.REBOOT, NodeSafety.Operation.DRAIN, NodeSafety.Operation.REMOVE);
    Function<Attempt, List<Object>> outcome =
        attempt ->
            List.of(
                attempt.assessment().commands(),
                attempt.findings().stream().map(Finding::key).toList(),
                attempt.assessment().impacts().stream()
                    .map(one -> one.name() + " " + one.fewest() + " " + one.after())
                    .toList());

    List<Attempt> together = upkeep.attempts(copy, node, all, downMinutes * Times.MINUTE);

    assertEquals(
        all.stream()
            .map(one -> upkeep.attempt(copy.fresh(), node, one, downMinutes * Times.MINUTE))
            .map(outcome)
            .toList(),
        together.stream().map(outcome).toList());
    assertEquals(
        downMinutes == 1,
        together.getLast().run().steps().stream()
            .anyMatch(step -> step.action() instanceof NodeFault.Restart));
  }

  @Test
  void threadsAndASpareCopyChangeNoResult() {
    KubeRehearsal copy = copy(WEB);
    Advice alone =
        NodeSafety.of(
            new KubeUpkeep(), copy.fresh(), "w1", List.of(), Times.SECOND, OptionalInt.of(2));

    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      ScenarioSpec scenario = copy.scenario();
      copy.offerFresh(CompletableFuture.supplyAsync(() -> TestClusters.open(scenario), threads));
      assertEquals(
          text(alone),
          text(
              NodeSafety.of(
                  new KubeUpkeep(),
                  copy,
                  "w1",
                  List.of(),
                  Times.SECOND,
                  OptionalInt.of(2),
                  threads)));
    }
  }
}
