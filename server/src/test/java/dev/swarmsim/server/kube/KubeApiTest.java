package dev.swarmsim.server.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        new ScenarioReader(List.of(), line -> Optional.empty())
            .parser()
            .read("kube.yaml", "{scenario: 1, name: kube, cluster: {managers: 1, workers: 1}}");
    world =
        new LiveWorld(
            Orchestrators.open(
                scenario.runBy(OrchestratorProfile.KUBERNETES), RunSettings.DEFAULT, 0),
            10);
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
  void kindThatIsNotSimulatedSaysSo() {
    String path = "/apis/rbac.authorization.k8s.io/v1/clusterroles";

    assertTrue(send("POST", path, JSON, "{}").body().contains("swarmsim does not simulate"));
  }

  @Test
  void watchUpgradesToAWebSocketOnRequest() {
    var request =
        new HttpRequest(
            "GET", PODS, Map.of("watch", List.of("true")), Map.of("sec-websocket-key", "a2V5"), "");

    assertEquals(101, new KubeApi(world, "cp1").handle(request).join().status());
  }

  private static void assertRejected(HttpResponse.Complete response) {
    assertEquals(4, response.status() / 100, response.body());
    assertTrue(response.body().contains("\"kind\":\"Status\""), response.body());
    assertEquals(200, send("GET", PODS, JSON, "").status());
  }

  private static HttpResponse.Complete send(String method, String path, String type, String body) {
    var request = new HttpRequest(method, path, Map.of(), Map.of("content-type", type), body);
    return (HttpResponse.Complete)
        new KubeApi(world, "cp1").handle(request).orTimeout(30, TimeUnit.SECONDS).join();
  }
}
