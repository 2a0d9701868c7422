package dev.swarmsim.server.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.server.HangGuard;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.http.HttpServer;
import dev.swarmsim.server.http.Limits;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.RecordingHandler;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the Kubernetes API answers bad requests with a Status, and keeps serving. */
class KubeApiTest {
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String JSON = "application/json";

  private static LiveWorld world;

  @BeforeAll
  static void serve() throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioReader.ofSyntax(OrchestratorProfile.SWARM)
            .read("kube.yaml", "{scenario: 1, name: kube, cluster: {managers: 1, workers: 1}}");
    world =
        new LiveWorld(
            WorldStage.open(scenario.runBy(OrchestratorProfile.KUBERNETES), RunOptions.DEFAULT, 0),
            10,
            true,
            new ThreadedHost());
    world.start(System::nanoTime);
  }

  @AfterAll
  static void stop() {
    world.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "[]",
        "null",
        "7",
        "{\"metadata\":[]}",
        "{\"spec\":{\"containers\":[null]}}",
        "{\"spec\":{\"containers\":{}}}",
        "{\"spec\":{\"priority\":1e999}}",
        "{\"spec\":{\"overhead\":{\"cpu\":\"1e999999999\"}}}"
      })
  void malformedPodIsRejected(String body) {
    assertRejected(send("POST", PODS, JSON, body));
  }

  @ParameterizedTest
  @ValueSource(strings = {JSON, "application/yaml", "application/vnd.kubernetes.protobuf"})
  void deepAndHugeBodiesAreRejected(String type) {
    assertRejected(send("POST", PODS, type, "[".repeat(1_000_000)));
    assertRejected(send("POST", PODS, type, "k8s\0" + "\u0012\u007f".repeat(1000)));
    assertEquals(413, send("POST", PODS, type, " ".repeat(4 << 20)).status());
  }

  @Test
  void yamlWithAliasesIsRejected() {
    assertRejected(send("POST", PODS, "application/yaml", "a: &a [x, x]\nb: [*a, *a]\n"));
  }

  @Test
  void yamlThatRepeatsALongTextByAliasesIsRejected() {
    String yaml = "a: &a " + "x".repeat(100_000) + "\nb: [" + "*a, ".repeat(40) + "c]\n";
    assertTrue(send("POST", PODS, "application/yaml", yaml).body().contains("excessive aliasing"));
  }

  @Test
  void kindThatIsNotSimulatedSaysSo() {
    String path = "/api/v1/componentstatuses";

    assertTrue(send("POST", path, JSON, "{}").body().contains("swarmsim does not simulate"));
  }

  @Test
  void watchUpgradesToAWebSocketOnRequest() {
    var request =
        new HttpRequest(
            "GET", PODS, Map.of("watch", List.of("true")), Map.of("sec-websocket-key", "a2V5"), "");

    assertEquals(101, new KubeApi(world, "cp1").handle(request).join().status());
  }

  @Test
  void listAndWatchMayBeLargerThanAConnectionBuffers() throws IOException, InterruptedException {
    String maps = "/api/v1/namespaces/kube-public/configmaps";
    for (int i = 0; i < 8; i++) {
      Tree map =
          ApiKind.CONFIG_MAP
              .named("kube-public", "m" + i)
              .withLabel("size", "large")
              .with("data.k", "x".repeat(1_000_000));
      assertEquals(201, send("POST", maps, JSON, map.toString()).status());
    }
    try (var server = new HttpServer(Limits.DEFAULT);
        var client = HttpClient.newHttpClient()) {
      int port =
          server
              .openWithOptionalTls(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                  new RecordingHandler("cp1", new KubeApi(world, "cp1"), world, Journal.NONE))
              .address()
              .getPort();
      String url = "http://127.0.0.1:" + port + maps + "?labelSelector=size";

      assertEquals(8, ((Tree) Tree.fromJson(Json.parse(get(client, url)))).trees("items").size());
      assertEquals(8, get(client, url + "&watch=1&timeoutSeconds=1").lines().count());
    }
  }

  private static String get(HttpClient client, String url)
      throws IOException, InterruptedException {
    return client
        .send(
            java.net.http.HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString())
        .body();
  }

  private static void assertRejected(HttpResponse.Complete response) {
    assertEquals(4, response.status() / 100, response.body());
    assertTrue(response.body().contains("\"kind\":\"Status\""), response.body());
    assertEquals(200, send("GET", PODS, JSON, "").status());
  }

  private static HttpResponse.Complete send(String method, String path, String type, String body) {
    var request = new HttpRequest(method, path, Map.of(), Map.of("content-type", type), body);
    return (HttpResponse.Complete)
        new KubeApi(world, "cp1")
            .handle(request)
            .orTimeout(HangGuard.SECONDS, TimeUnit.SECONDS)
            .join();
  }
}
