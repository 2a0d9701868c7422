package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which writes of a controller get trials, if the sweep looks at the cluster only afterwards. */
class TriedWritesTest {
  private static final String DATABASE =
      """
      {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
       template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: nginx}]}}}}
      """;

  @TempDir private Path directory;
  private SteppedCluster stepped;
  private ProgramTraffic traffic;
  private ProgramConnection connection;

  /** Plays the first command. */
  private void begin(String... commands) throws IOException, ScenarioException {
    stepped = new SteppedCluster(directory, List.of(commands), Map.of("db.yaml", DATABASE));
    stepped.play(1);
    SweptCluster cluster = stepped.cluster();
    traffic =
        new ProgramTraffic(cluster, Optional.empty(), call -> call, new IgnorePatterns(List.of()));
    connection = new ProgramConnection(cluster, traffic, new Resumption(Set.of(), Set.of()));
    cluster.run(_ -> traffic.beginPhase(0));
  }

  @AfterEach
  void stop() throws IOException {
    stepped.close();
  }

  private String send(String method, String path, Map<String, List<String>> query, String body) {
    String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
    var request = new HttpRequest(method, path, query, Map.of("content-type", type), body);
    var response = (HttpResponse.Complete) connection.handle(request).join();
    assertTrue(response.status() < 300, response.body());
    return response.body();
  }

  private String send(String method, String path, String body) {
    return send(method, path, Map.of(), body);
  }

  private long tried(String verb) {
    return stepped.cluster().ask(_ -> traffic.rest(Rest.EMPTY, false)).requests().stream()
        .filter(request -> request.call().verb().equals(verb))
        .count();
  }

  @Test
  void uncordonRightAfterACordonIsTried() throws Exception {
    begin("kubectl get nodes");

    for (boolean cordoned : List.of(true, false, true, false, false)) {
      send("PATCH", "/api/v1/nodes/w1", "{\"spec\": {\"unschedulable\": " + cordoned + "}}");
    }

    assertEquals(4, tried("patch"));
  }

  @Test
  void activationRightAfterADrainIsTried() throws Exception {
    begin("docker node ls");

    for (String availability : List.of("drain", "active", "drain", "active", "active")) {
      JsonView node = JsonView.of(Json.parse(send("GET", "/nodes/m1", "")));
      send(
          "POST",
          "/nodes/" + node.text("ID") + "/update",
          Map.of("version", List.of(Long.toString(node.object("Version").number("Index")))),
          Json.compact(Map.of("Role", "manager", "Availability", availability)));
    }

    assertEquals(4, tried("update"));
  }

  @Test
  void eachRestartOfAContainerIsTried() throws Exception {
    begin("docker run -d --name web nginx");

    for (int i = 0; i < 3; i++) {
      send("POST", "/containers/web/restart", "");
    }

    assertEquals(3, tried("restart"));
  }

  @Test
  void deletionIsTriedOnceForEachPodOfTheSameName() throws Exception {
    begin("kubectl apply -f db.yaml", "kubectl get pods", "kubectl get pods");

    for (int i = 0; i < 2; i++) {
      send("DELETE", "/api/v1/namespaces/default/pods/db-0", "");
      stepped.play(1);
    }

    assertEquals(2, tried("delete"));
  }

  @Test
  void eachStatusOfAHelmReleaseIsTried() throws Exception {
    begin("kubectl create secret generic sh.helm.release.v1.shop.v1 --type helm.sh/release.v1");

    for (String status : List.of("deployed", "pending-upgrade", "deployed")) {
      var labels = Map.of("name", "shop", "version", "1", "status", status);
      send(
          "PATCH",
          "/api/v1/namespaces/default/secrets/sh.helm.release.v1.shop.v1",
          Json.compact(Map.of("metadata", Map.of("labels", labels))));
    }

    assertEquals(3, tried("patch"));
  }
}
