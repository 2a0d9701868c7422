package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.RestoreResult;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sessions of Kubernetes that a release recorded resume with every acknowledged write, and with no
 * rejected one. The tests name no generated name, version or trace hash, which another build may
 * change. The README or {@code record.sh} beside the sessions has their commands.
 */
@ParameterizedClass(name = "seed + {0}")
@ValueSource(ints = {0, 1, 2})
class RecordedKubernetesSessionsTest {
  private static final Path RECORDED = Path.of("src/test/resources/recorded");
  private static final long TO_THE_END = TimeUnit.DAYS.toNanos(1);
  private static final String CORE = "/api/v1/namespaces/default/";
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments/";

  /** Another seed stands for a build that generates other names, and places pods elsewhere. */
  @Parameter int seedOffset;

  private SessionWorld world;

  @AfterEach
  void close() {
    if (world != null) {
      world.live().close();
    }
  }

  @Test
  void drainedNodeStaysEmptyAndDeletedPodsStayGone() throws Exception {
    resume("078c7a8", "drain");

    assertTrue(get("/api/v1/nodes/w1").flag("spec.unschedulable"));
    assertFalse(get("/api/v1/nodes/w2").flag("spec.unschedulable"));
    assertEquals(
        1,
        get("/apis/policy/v1/namespaces/default/poddisruptionbudgets/web")
            .number("spec.minAvailable"));
    assertEquals(List.of("w2", "w2", "w2"), pods("web").stream().map(Pods::node).toList());
    // All three were labelled, and then one was deleted and replaced.
    assertEquals(List.of("", "old", "old"), labels("generation"));
    assertEquals(
        List.of("solo"),
        names(CORE + "pods").stream().filter(name -> !name.startsWith("web-")).toList());
  }

  @Test
  void editsAreKeptAndInvalidOrStaleOnesAreNot() throws Exception {
    resume("078c7a8", "edit");

    assertEquals(2, get(DEPLOYMENTS + "web").number("spec.replicas"));
    assertEquals(2, get(DEPLOYMENTS + "web").number("status.availableReplicas"));
    assertEquals(
        List.of("nginx:1.27", "nginx:1.27"),
        pods("web").stream().map(pod -> container(pod).text("image")).toList());
    assertEquals("green", get(CORE + "configmaps/settings").text("data.colour"));
    assertFalse(names(CORE + "configmaps").contains("rehearsed"));
  }

  @Test
  void writesOfImpersonatedUsersAreKept() throws Exception {
    resume("078c7a8", "as");
    String team = "/api/v1/namespaces/team/";

    assertEquals("ada", get(team + "configmaps/by-ada").text("data.author"));
    assertEquals("example", text(get(team + "secrets/by-robot").text("data.word")));
    assertTrue(names(team + "serviceaccounts").contains("robot"));
    assertFalse(names(team + "configmaps").contains("temporary"));
    assertEquals(List.of(), names("/apis/rbac.authorization.k8s.io/v1/namespaces/team/roles"));
  }

  @Test
  void linesOfTheTerminalKeepTheirObjectsAndFiles() throws Exception {
    resume("d5602ce", "terminal");

    assertEquals(
        List.of("edited", "kube-root-ca.crt", "last", "settings"), names(CORE + "configmaps"));
    assertEquals("green", get(CORE + "configmaps/settings").text("data.colour"));
    assertEquals("vi", get(CORE + "configmaps/edited").text("data.by"));
    assertEquals(2, get(DEPLOYMENTS + "web").number("status.availableReplicas"));
    assertEquals("/root/work green\nedited.yaml\n", typed("cp1", "echo $PWD $colour; ls"));
    assertEquals("configmap/last\n", typed("cp1", "k get configmap last -o name"));
    assertEquals("kube-scheduler.yaml\n", typed("cp3", "ls /root; pgrep kube-scheduler"));
    assertEquals(
        "1\n",
        typed(
            "cp2",
            "cat /etc/kubernetes/manifests/* | grep -c bind-adress; pgrep -f"
                + " kube-controller-manager"));
  }

  @Test
  void helmReleaseIsAtItsSecondRevision() throws Exception {
    resume("078c7a8", "release");

    assertEquals("welcome", get(CORE + "configmaps/shop").text("data.greeting"));
    assertFalse(names(CORE + "configmaps").contains("shop-banner"));
    assertEquals(
        List.of("welcome", "welcome"),
        pods("shop").stream()
            .map(pod -> container(pod).trees("env").getFirst().text("value"))
            .toList());
    List<Tree> revisions = get(CORE + "secrets").trees("items");
    assertEquals(
        List.of("sh.helm.release.v1.shop.v1 superseded", "sh.helm.release.v1.shop.v2 deployed"),
        revisions.stream().map(one -> one.name() + " " + one.labels().text("status")).toList());
    assertEquals("superseded", helmRelease(revisions.getFirst()).text("info.status"));
    assertEquals("welcome", helmRelease(revisions.getLast()).text("config.greeting"));
  }

  @Test
  void customObjectsAreKeptUpToTheKill() throws Exception {
    resume("078c7a8", "custom");
    String websites = "/apis/example.com/v1/namespaces/default/websites";

    assertEquals(List.of("blog", "shop"), names(websites));
    assertEquals(
        object("{\"replicas\":2,\"theme\":\"dark\"}"), get(websites + "/blog").tree("spec"));
    assertEquals(
        object("{\"replicas\":3,\"theme\":\"light\"}"), get(websites + "/shop").tree("spec"));
    assertEquals("Live", get(websites + "/shop").text("status.phase"));
  }

  @Test
  void writesThatWereNotSimulatedStayRejected() throws Exception {
    resume("078c7a8", "programs");

    assertEquals(List.of("beside", "kube-root-ca.crt", "owned"), names(CORE + "configmaps"));
    assertEquals(List.of(), names(CORE + "limitranges"));
    assertEquals(List.of("", "yes"), labels("chosen"));
  }

  @Test
  void generatedNamesUidsAndVersionsAreTranslated() throws Exception {
    resume("078c7a8", "generated");

    assertEquals(
        List.of("1 first", "2 second"),
        get(CORE + "configmaps").trees("items").stream()
            .filter(one -> one.name().startsWith("note-"))
            .map(one -> one.labels().text("place") + " " + one.text("data.text"))
            .sorted()
            .toList());
    assertEquals(
        Owners.controller(pods("web").getFirst()).text("uid"),
        get(CORE + "configmaps/owned").trees(Owners.PATH).getFirst().text("uid"));
    assertEquals(List.of("", "", "", "yes"), labels("replaced"));
    assertEquals(List.of("", "", "", "yes"), labels("typed"));
    assertEquals(81, get(CORE + "services/web").trees("spec.ports").getFirst().number("port"));
    assertEquals(1, get(DEPLOYMENTS + "web").number("spec.minReadySeconds"));
  }

  @Test
  void invalidAndEarlyWritesAreKeptInTheirOrder() throws Exception {
    resume("078c7a8", "lenient");

    assertEquals(-5, get(DEPLOYMENTS + "web").number("status.collisionCount"));
    assertEquals("2", get(CORE + "configmaps/order").text("data.last"));
    assertEquals(List.of("kube-root-ca.crt", "order", "typed"), names(CORE + "configmaps"));
  }

  @Test
  void objectsThatAreInvalidTodayAreKeptAndStillRun() throws Exception {
    resume("078c7a8", "invalid");

    assertEquals(
        "nonsense", pods("web").getFirst().trees("spec.hostAliases").getFirst().text("ip"));
    assertEquals(3, get(DEPLOYMENTS + "web").number("status.availableReplicas"));
    assertEquals(List.of("", "", "yes"), labels("chosen"));
    assertEquals(
        "Ignore",
        get("/apis/batch/v1/namespaces/default/jobs/sum")
            .trees("spec.podFailurePolicy.rules")
            .getFirst()
            .text("action"));
    assertEquals(
        List.of("no.such/app/protocol"),
        get(CORE + "services/web").trees("spec.ports").stream()
            .map(port -> port.text("appProtocol"))
            .toList());
    assertEquals(List.of("held", "kube-root-ca.crt"), names(CORE + "configmaps"));
    assertEquals(List.of("hold"), get(CORE + "configmaps/held").texts("metadata.finalizers"));
    assertEquals(
        "nonsense",
        get(CORE + "services/web").trees("status.loadBalancer.ingress").getFirst().text("ip"));
  }

  @Test
  void onlyWritesThatRolesAndLimitsAllowedAreKept() throws Exception {
    resume("393dc52", "roles");

    assertEquals(
        List.of("by-group", "by-token", "kube-root-ca.crt", "typed"), names(CORE + "configmaps"));
    assertEquals(
        List.of("developers"),
        names("/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings"));
    assertEquals(
        List.of("closed"), names("/apis/networking.k8s.io/v1/namespaces/default/networkpolicies"));
    assertEquals(
        List.of("64Mi", "64Mi"),
        get(CORE + "pods").trees("items").stream()
            .map(pod -> container(pod).text("resources.limits.memory"))
            .toList());
    assertEquals(List.of("", "yes"), labels("chosen"));
  }

  @Test
  void importedClusterIsKeptWithItsChangesUpToTheKill() throws Exception {
    resume("393dc52", "imported");

    assertEquals(3, get(DEPLOYMENTS + "web").number("status.availableReplicas"));
    assertEquals("nginx:1.27", container(pods("web").getFirst()).text("image"));
    assertEquals("w2", Pods.node(get(CORE + "pods/db-0")));
    assertEquals("yes", get(CORE + "pods/db-0").labels().text("chosen"));
    assertEquals("disk", get(CORE + "persistentvolumeclaims/data").text("spec.volumeName"));
    assertTrue(get("/api/v1/nodes/w1").flag("spec.unschedulable"));
  }

  @Test
  void podsThatPodSecurityOrADiskWouldStopAreKept() throws Exception {
    resume("393dc52", "unenforced");

    assertTrue(names(CORE + "pods").containsAll(List.of("bare", "typed")));
    assertEquals(2, get(DEPLOYMENTS + "web").number("status.availableReplicas"));
    assertEquals(List.of("", "yes"), labels("chosen"));
    assertEquals(
        List.of("Pending", "Running"), pods("db").stream().map(Pods::phase).sorted().toList());
    assertTrue(names("/apis/storage.k8s.io/v1/volumeattachments").contains("by-hand"));
    assertEquals(
        "1Gi", get(CORE + "persistentvolumeclaims/data").text("spec.resources.requests.storage"));
  }

  @Test
  void sweepTrialKeepsTheWriteBeforeItsKill() throws Exception {
    resume("7c0d0f5", "sweep");

    assertEquals(" 6376a28911c1c9a1", text(get(CORE + "secrets/shop").text("data.password")));
    assertEquals(List.of(), names("/apis/apps/v1/namespaces/default/deployments"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lagging", "stalled"})
  void memberThatLagsTodayHasTheWritesWhenItIsForced(String session) throws Exception {
    resume("38a71d5", session);

    assertEquals(List.of("a", "b", "c", "kube-root-ca.crt"), names(CORE + "configmaps"));
  }

  @Test
  void writesThatDisksAreTooSlowForTodayAreKept() throws Exception {
    resume("38a71d5", "slow");

    assertEquals(List.of("a", "b", "c", "d", "e", "kube-root-ca.crt"), names(CORE + "configmaps"));
  }

  @Test
  void patchesOnSlowDisksAreAppliedOnceAndInOrder() throws Exception {
    resume("38a71d5", "appends");

    assertEquals(
        IntStream.rangeClosed(0, 6).mapToObj(number -> "example.com/" + number).toList(),
        get(CORE + "configmaps/list").texts("metadata.finalizers"));
  }

  @Test
  void rollbackFindsItsHistoryAndASkippedOneStaysSkipped() throws Exception {
    resume("38a71d5", "undo");

    assertEquals(
        "nginx:1", container(get(DEPLOYMENTS + "web").tree("spec.template")).text("image"));
  }

  @Test
  void diskIsStillSlowAfterAResumeDuringItsFault() throws Exception {
    resume("38a71d5", "slow", TimeUnit.SECONDS.toNanos(20));

    assertTrue(world.cluster().cluster().infrastructure().machine("cp1").disk().faults().isSlow());
  }

  private List<String> labels(String key) {
    return pods("web").stream().map(pod -> pod.labels().text(key)).sorted().toList();
  }

  private void resume(String release, String session) throws Exception {
    resume(release, session, TO_THE_END);
  }

  /** Restores a session as {@code serve --resume --at} does, and lets its last changes settle. */
  private void resume(String release, String session, long atNanos) throws Exception {
    SessionFile past =
        JournalReader.read(
            RECORDED.resolve("kubernetes-%s/%s/session.jsonl".formatted(release, session)));
    ScenarioReader reader = ScenarioRunner.reader();
    ScenarioSpec scenario = reader.read(session, past.header().scenario());
    SessionHeader header = past.header();
    world =
        SessionWorld.open(
            new SessionHeader(
                header.seed() + seedOffset,
                header.beginsNanos(),
                header.speed(),
                header.steps(),
                header.build(),
                header.scenario(),
                header.kubernetes()),
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), reader),
            Journal.NONE,
            true,
            new ThreadedHost());

    RestoreResult restored = world.restore(past, header.beginsNanos() + atNanos, () -> false);
    // Longer than a pod's grace period of 30 s.
    world.cluster().runTo(world.cluster().nowNanos() + TimeUnit.SECONDS.toNanos(40));

    assertEquals(atNanos == TO_THE_END, past.calls() == restored.requests());
    // A read may find a pod that was gone by then, or the reverse. No write may end otherwise.
    assertEquals(
        List.of(),
        restored.differingResponses().stream()
            .filter(one ->
                !one.matches(
                    "(?s)call \\d+, GET .*|.*(the drain also needs|left out an owner|is exempt"
                        + " from Pod Security|disks work normally).*"))
            .toList());
    assertEquals(List.of(), world.live().violations().first());
  }

  private Tree get(String path) {
    return send("kube-apiserver cp1", new HttpRequest("GET", path, Map.of(), Map.of(), ""));
  }

  /** Returns what a line of the terminal prints. */
  private String typed(String machine, String line) {
    Map<String, List<String>> query = Map.of("on", List.of(machine));
    return send("control", new HttpRequest("POST", "/shell", query, Map.of(), line)).text("out");
  }

  private Tree send(String endpoint, HttpRequest request) {
    CompletableFuture<HttpResponse> pending = world.endpoint(endpoint).handle(request);
    long deadline = world.cluster().nowNanos() + TimeUnit.MINUTES.toNanos(1);
    while (!pending.isDone() && world.cluster().nowNanos() < deadline) {
      world.cluster().runTo(world.cluster().nextNanos());
    }
    assertTrue(pending.isDone(), "no response for " + request.path());
    var response = (HttpResponse.Complete) pending.join();
    assertEquals(200, response.status(), response.body());
    return object(response.body());
  }

  private List<String> names(String path) {
    return get(path).trees("items").stream().map(Tree::name).toList();
  }

  private List<Tree> pods(String app) {
    return get(CORE + "pods").trees("items").stream()
        .filter(pod -> pod.labels().text("app").equals(app))
        .toList();
  }

  private static Tree container(Tree pod) {
    return pod.trees("spec.containers").getFirst();
  }

  /** Decodes Helm's record of a revision: JSON in gzip in Base64, in the Base64 of a secret. */
  private static Tree helmRelease(Tree secret) throws IOException {
    byte[] zipped = Base64.getDecoder().decode(text(secret.text("data.release")));
    try (var json = new GZIPInputStream(new ByteArrayInputStream(zipped))) {
      return object(new String(json.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private static String text(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }

  private static Tree object(String json) {
    return (Tree) Tree.fromJson(Json.parse(json));
  }
}
