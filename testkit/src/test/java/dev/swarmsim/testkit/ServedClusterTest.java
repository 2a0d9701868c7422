package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Orchestrator;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Checks a served cluster, and the faults between it and its client, with a plain HTTP client. */
@Served(managers = 1, workers = 0, lockstep = true)
class ServedClusterTest {
  private static final String CREATE = "POST /volumes/create";
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  @AfterEach
  void closeClient() {
    http.shutdownNow();
  }

  private CompletableFuture<HttpResponse<String>> createVolume(ServedCluster cluster) {
    URI address =
        URI.create(cluster.dockerHost().replace("tcp:", "http:") + "/v1.41/volumes/create");
    return http.sendAsync(
        HttpRequest.newBuilder(address)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{}"))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static long volumes(ServedCluster cluster) {
    return cluster.docker("volume ls -q").lines().count();
  }

  @Test
  void lostRequestChangesNothing(ServedCluster cluster) {
    cluster.client().loseRequest(CREATE);
    assertThrows(CompletionException.class, createVolume(cluster)::join);
    assertEquals(0, volumes(cluster));
    assertEquals(201, createVolume(cluster).join().statusCode());
  }

  @Test
  void lostResponseFollowsTheChange(ServedCluster cluster) {
    cluster.client().loseResponse("* /volumes/*");
    assertThrows(CompletionException.class, createVolume(cluster)::join);
    assertEquals(1, volumes(cluster));
  }

  @Test
  void withheldResponseLeavesTheClientWaiting(ServedCluster cluster) {
    cluster.client().withholdResponse(CREATE);
    CompletableFuture<?> response = createVolume(cluster);
    cluster.await(PATIENCE, () -> volumes(cluster) == 1);
    assertFalse(response.isDone());
  }

  @Test
  void portFollowsItsNodeImmediately(ServedCluster cluster) {
    cluster.inject("{crash: m1}");
    assertInstanceOf(
        ConnectException.class,
        assertThrows(CompletionException.class, createVolume(cluster)::join).getCause());
    cluster.heal();
    assertEquals(201, createVolume(cluster).join().statusCode());
  }

  @Test
  @Served(value = Orchestrator.KUBERNETES, managers = 1, workers = 0, lockstep = true)
  void stalledWatchMissesNothingAndAResetBreaksIt(ServedCluster cluster)
      throws IOException, InterruptedException {
    URI address = URI.create(cluster.apiServer("cp1") + MAPS + "?watch=true");
    InputStream body =
        http.send(
                HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofInputStream())
            .body();
    var events = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
    cluster.runFor(Duration.ofSeconds(1));
    assertTrue(events.readLine().contains("kube-root-ca.crt"));

    cluster.client().stallStreams("GET /configmaps");
    cluster.kubectl("create configmap late");
    assertEquals(0, body.available());
    cluster.client().resumeStreams();
    assertTrue(events.readLine().contains("\"late\""));

    cluster.client().resetStreams("GET /configmaps");
    assertThrows(IOException.class, events::readLine);
  }

  private HttpResponse<String> send(String method, String url, String body) {
    return http.sendAsync(
            HttpRequest.newBuilder(URI.create(url.replace("tcp:", "http:")))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }

  @Test
  void controlPortTakesAClientFaultInAnyNotation(ServedCluster cluster) {
    for (String step :
        List.of(
            "lose-request post /volumes/create",
            "{lose-request: POST /volumes/create}",
            "{\"lose-request\": \"* /create\"}\r\n")) {
      assertEquals(200, send("POST", cluster.page() + "step", step).statusCode(), step);
      assertThrows(CompletionException.class, createVolume(cluster)::join);
    }
    assertEquals(
        400,
        send("POST", cluster.page() + "step", "{lose-request: POST /create, for: 3s}")
            .statusCode());
    assertEquals(
        409, send("POST", cluster.page() + "step", "break-watch GET /events").statusCode());
    assertEquals(409, send("POST", cluster.page() + "step", "no-quorum " + CREATE).statusCode());
  }

  @Test
  @Served(managers = 3, workers = 0, lockstep = true)
  void failedWriteIsCommittedOnlyIfTheFollowersHaveIt(ServedCluster cluster) {
    String url = cluster.dockerHost() + "/configs/create";
    cluster.client().loseQuorum("POST /configs/create").noQuorum("POST /configs/create");
    for (String name : List.of("during", "without")) {
      assertTrue(
          send("POST", url, "{\"Name\":\"%s\",\"Data\":\"eA==\"}".formatted(name)).statusCode()
              >= 500);
      cluster.runFor(Duration.ofMinutes(2));
    }
    assertEquals("during", cluster.docker("config ls --format {{.Name}}").strip());
  }

  @Test
  void conflictLastsUntilTheClientReadsAgain(ServedCluster cluster) {
    Supplier<String> update =
        () ->
            cluster.dockerHost()
                + cluster
                    .docker(
                        "node inspect m1 --format /nodes/{{.ID}}/update?version={{.Version.Index}}")
                    .strip();
    String spec = "{\"Role\":\"manager\",\"Availability\":\"pause\"}";
    cluster.runFor(Duration.ofSeconds(10)).client().conflict("POST /nodes/*/update");
    String outdated = update.get();
    assertTrue(send("POST", outdated, spec).body().contains("out of sequence"));
    assertTrue(send("POST", outdated, spec).body().contains("out of sequence"));
    assertEquals(200, send("POST", update.get(), spec).statusCode());
  }

  @Test
  @Served(value = Orchestrator.KUBERNETES, managers = 1, workers = 0, lockstep = true)
  void conflictWaitsForAWriteThatNamesAVersion(ServedCluster cluster) {
    cluster.kubectl("create configmap one");
    String url = cluster.apiServer("cp1") + MAPS + "/one";
    cluster.client().conflict("PUT /configmaps/one");
    HttpResponse<String> stored = send("PUT", url, "{\"metadata\":{\"name\":\"one\"}}");
    assertEquals(200, stored.statusCode());
    assertEquals(409, send("PUT", url, stored.body()).statusCode());
    assertFalse(send("GET", url, "").body().contains("swarmsim-conflict"));
  }

  @Test
  @Served(value = Orchestrator.KUBERNETES, managers = 1, workers = 0, lockstep = true)
  void expiredWatchCannotBeResumed(ServedCluster cluster) throws IOException, InterruptedException {
    String url =
        cluster.apiServer("cp1")
            + MAPS
            + "?watch=true&resourceVersion="
            + cluster
                .kubectl("create configmap one -o jsonpath={.metadata.resourceVersion}")
                .strip();
    InputStream events =
        http.send(
                HttpRequest.newBuilder(URI.create(url)).build(),
                HttpResponse.BodyHandlers.ofInputStream())
            .body();
    cluster.client().stallStreams("GET /configmaps");
    cluster.kubectl("create configmap missed");
    cluster.client().expireWatches("GET /configmaps");
    assertEquals(-1, events.read());
    assertTrue(send("GET", url, "").body().contains("\"code\":410"));
  }

  @Test
  void timeIsSkippedUntilAConditionHolds(ServedCluster cluster) {
    cluster.docker("service create --detach --name web --replicas 2 nginx");
    assertThrows(AssertionError.class, () -> cluster.expect("running(web) == 2"));
    cluster.eventually(Duration.ofMinutes(1), "running(web) == 2");
  }

  @Test
  void conditionMustStayTrueToSettle(ServedCluster cluster) {
    cluster.docker("service create --detach --name web nginx");
    cluster.settles(Duration.ofSeconds(10), Duration.ofSeconds(2), "ready(web) == 1");
    cluster.docker("service create --detach --name brief alpine sleep 20");

    assertThrows(
        AssertionError.class, () -> cluster.settles(Duration.ofSeconds(10), "ready(brief) == 1"));
  }

  @Test
  void mistakesOfTheTestAreReported(ServedCluster cluster) {
    assertThrows(IllegalArgumentException.class, () -> cluster.inject("{crush: m1}"));
    assertThrows(IllegalArgumentException.class, () -> cluster.client().loseRequest("create"));
    assertThrows(AssertionError.class, () -> cluster.client().stallStreams("GET /events"));
    assertThrows(IllegalStateException.class, cluster::kubeconfig);
  }

  /** Fails on purpose, and runs only inside the next test. */
  @Served(managers = 1, workers = 0)
  @EnabledIf("isNested")
  static class Failing {
    static boolean isNested(ExtensionContext context) {
      return context.getConfigurationParameter("failing").isPresent();
    }

    @Test
    void fails(ServedCluster cluster) {
      cluster.docker("volume create data");
      cluster.client().loseRequest("GET /never");
      cluster.expect("running(web) == 1");
    }
  }

  @Test
  void failedTestNamesAJournalThatReplays()
      throws IOException, ScenarioException, SessionException {
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Failing.class))
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .configurationParameter("failing", "yes")
                .build(),
            listener);
    Throwable[] notes =
        listener.getSummary().getFailures().getFirst().getException().getSuppressed();
    assertTrue(notes[1].getMessage().contains("no request has met the fault for \"GET /never\""));

    Path journal =
        Path.of(
            notes[0].getMessage().lines().findFirst().orElseThrow().replaceFirst(".*? is in ", ""),
            "session.jsonl");
    SessionFile past = JournalReader.read(journal);
    ScenarioSpec scenario = ScenarioRunner.reader().read("journal", past.header().scenario());
    SessionWorld again =
        SessionWorld.open(
            past.header(),
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), ScenarioRunner.reader()),
            Journal.NONE,
            true,
            new ThreadedHost());
    assertTrue(again.restore(past, Long.MAX_VALUE, () -> false).same());
    assertEquals(
        "data\n", again.cluster().docker("m1", "volume ls -q", PATIENCE.toNanos()).stdout());
    Files.delete(journal);
    Files.delete(journal.getParent());
  }
}
