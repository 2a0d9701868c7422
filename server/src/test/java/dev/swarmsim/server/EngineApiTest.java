package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class EngineApiTest {
  private static final String WEB =
      """
      {"Name":"NAME","TaskTemplate":{"ContainerSpec":{"Image":"nginx"}},
       "Mode":{"Replicated":{"Replicas":2}}}
      """;

  private static ServedSwarm swarm;

  @BeforeAll
  static void serve() {
    swarm = ServedSwarm.swarm(3, 2, 1, 0).inLockstep();
  }

  @AfterAll
  static void end() {
    swarm.close();
  }

  @Test
  void pingReturnsVersionAndSwarmState() {
    HttpResponse<String> manager = swarm.get("m1", "/_ping");
    HttpResponse<String> worker = swarm.get("w1", "/v1.30/_ping");
    HttpResponse<String> spare = swarm.get("n1", "/_ping");

    assertEquals("OK", manager.body());
    assertEquals("1.50", header(manager, "Api-Version"));
    assertEquals("linux", header(manager, "Ostype"));
    assertEquals("active/manager", header(manager, "Swarm"));
    assertEquals("active/worker", header(worker, "Swarm"));
    assertEquals("inactive", header(spare, "Swarm"));
  }

  @Test
  void everyResponseHasTheVirtualDate() {
    try (ServedSwarm still = ServedSwarm.swarm(1, 0, 0, 0)) {
      String now = String.valueOf(object(still.get("m1", "/info")).get("SystemTime"));
      String date =
          DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
              .format(OffsetDateTime.parse(now));

      for (String path : List.of("/_ping", "/info", "/nodes/nosuch", "/v1.99/info", "/nosuch")) {
        assertEquals(date, header(still.get("m1", path), "Date"), path);
      }
    }
  }

  @Test
  void unsupportedVersionsGetTheEnginesError() {
    assertRejected(
        swarm.get("m1", "/v1.99/info"),
        400,
        "client version 1.99 is too new. Maximum supported API version is 1.50");
    assertRejected(
        swarm.get("m1", "/v1.20/info"),
        400,
        "client version 1.20 is too old. Minimum supported API version is 1.24, please upgrade your"
            + " client to a newer version");
    assertRejected(swarm.get("m1", "/v1.41/nosuch"), 404, "page not found");
    assertRejected(swarm.delete("m1", "/info"), 404, "page not found");
  }

  @Test
  void everyVersionThatClientsUseIsServed() {
    for (String version : List.of("", "/v1.24", "/v1.25", "/v1.30", "/v1.37", "/v1.41", "/v1.50")) {
      assertEquals(200, swarm.get("m1", version + "/nodes").statusCode(), version);
    }
  }

  @Test
  void followerRespondsLikeTheLeader() {
    assertEquals(swarm.get("m1", "/nodes").body(), swarm.get("m3", "/nodes").body());
    assertEquals(5, list(swarm.get("m2", "/nodes")).size());
  }

  @Test
  void workersAndStandaloneNodesRejectSwarmRequests() {
    assertRejected(
        swarm.get("w1", "/services"),
        503,
        "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster"
            + " state. Please run this command on a manager node or promote the current node to a"
            + " manager.");
    assertRejected(
        swarm.get("n1", "/swarm"),
        503,
        "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to"
            + " connect this node to swarm and try again.");
    assertRejected(swarm.post("n1", "/swarm/leave", ""), 503, "This node is not part of a swarm");
    assertRejected(
        swarm.post("n1", "/networks/create", "{\"Name\":\"wide\",\"Driver\":\"overlay\"}"),
        500,
        "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to"
            + " connect this node to swarm and try again.");
  }

  @Test
  void serviceWithoutAContainerGetsTheEnginesError() {
    assertRejected(
        swarm.post("m1", "/services/create", "{\"Name\":\"bare\"}"),
        400,
        "mismatched Runtime and *Spec fields");
  }

  @Test
  void serviceIsCreatedListedFilteredAndRemoved() {
    HttpResponse<String> created = swarm.post("m2", "/services/create", WEB.replace("NAME", "web"));
    swarm.pass(10);

    String id = String.valueOf(object(created).get("ID"));
    assertEquals(201, created.statusCode());
    Map<?, ?> listed =
        list(swarm.get("m1", "/services?status=true&filters=" + both("name", "web"))).getFirst();
    assertEquals(id, listed.get("ID"));
    assertEquals(
        "2", String.valueOf(((Map<?, ?>) listed.get("ServiceStatus")).get("RunningTasks")));
    List<Map<?, ?>> tasks =
        list(
            swarm.get("m3", "/tasks?filters=" + map("service", "web", "desired-state", "running")));
    assertEquals(2, tasks.size());
    assertEquals(200, swarm.get("m1", "/tasks/" + tasks.getFirst().get("ID")).statusCode());
    assertEquals(
        2,
        list(swarm.get("m1", "/tasks?filters=" + map("service", id, "_up-to-date", "true")))
            .size());
    assertEquals(0, list(swarm.get("m1", "/services?filters=" + both("name", "other"))).size());

    assertEquals(200, swarm.delete("m1", "/services/web").statusCode());
    assertRejected(swarm.get("m1", "/services/web"), 404, "service web not found");
  }

  @Test
  void containersOfTasksAreSeenOnTheirNode() {
    swarm.post(
        "m1",
        "/services/create",
        """
        {"Name":"pinned","TaskTemplate":{"ContainerSpec":{"Image":"nginx"},
         "Placement":{"Constraints":["node.hostname==w2"]}},"Mode":{"Replicated":{"Replicas":1}}}
        """);
    swarm.pass(10);

    List<Map<?, ?>> containers = list(swarm.get("w2", "/containers/json"));

    Map<?, ?> container =
        containers.stream()
            .filter(c -> String.valueOf(c.get("Names")).contains("/pinned.1."))
            .findFirst()
            .orElseThrow();
    assertEquals("running", container.get("State"));
    HttpResponse<String> inspected =
        swarm.get("w2", "/containers/" + container.get("Id") + "/json");
    assertEquals(200, inspected.statusCode());
    assertEquals(
        204, swarm.post("w2", "/containers/" + container.get("Id") + "/kill", "").statusCode());
    swarm.pass(20);
    assertTrue(
        swarm
            .get("m1", "/tasks?filters=" + map("service", "pinned"))
            .body()
            .contains("non-zero exit (137)"));
    swarm.delete("m1", "/services/pinned");
  }

  @Test
  void staleVersionIsRejected() {
    Map<?, ?> node = list(swarm.get("m1", "/nodes")).getFirst();

    assertRejected(
        swarm.post(
            "m1",
            "/nodes/" + node.get("ID") + "/update?version=1",
            "{\"Role\":\"worker\",\"Availability\":\"active\"}"),
        500,
        "rpc error: code = Unknown desc = update out of sequence");
    assertEquals(
        400,
        swarm
            .post("m1", "/nodes/" + node.get("ID") + "/update", "{\"Role\":\"worker\"}")
            .statusCode());
  }

  @Test
  void malformedRequestIsRejected() {
    assertEquals(400, swarm.post("m1", "/services/create", "{\"Name\":").statusCode());
    assertEquals(400, swarm.post("m1", "/services/create", "").statusCode());
    assertRejected(
        swarm.get("m1", "/services?filters=" + both("nosuch", "x")),
        400,
        "Invalid filter 'nosuch'");
    assertRejected(swarm.get("m1", "/nodes?filters=nonsense"), 400, "invalid filter");
  }

  @Test
  void oversizedBodyIsRejectedAndTheServerKeepsRunning() {
    String large = "x".repeat(9 << 20);

    try {
      assertEquals(413, swarm.post("m1", "/services/create", large).statusCode());
    } catch (UncheckedIOException closed) {
      // The connection may be closed before the client has sent everything, which is a rejection
      // too.
      assertFalse(closed.getCause() instanceof java.net.http.HttpTimeoutException);
    }
    assertEquals(200, swarm.get("m1", "/_ping").statusCode());
  }

  @Test
  void imagesAndVolumesExistOnlyAsContainersNeedThem() {
    assertEquals(200, swarm.get("m1", "/images/json").statusCode());
    assertRejected(swarm.get("m1", "/images/nobody:1/json"), 404, "No such image: nobody:1");
    assertTrue(swarm.get("m1", "/volumes").body().contains("\"Volumes\":[]"));
    assertEquals(200, swarm.get("m1", "/system/df").statusCode());
  }

  private static void assertRejected(HttpResponse<String> response, int status, String message) {
    assertEquals(message, object(response).get("message"));
    assertEquals(status, response.statusCode());
  }

  private static Map<?, ?> object(HttpResponse<String> response) {
    return (Map<?, ?>) Json.parse(response.body());
  }

  private static List<Map<?, ?>> list(HttpResponse<String> response) {
    assertEquals(200, response.statusCode(), response.body());
    assertFalse(response.body().isEmpty());
    return ((List<?>) Json.parse(response.body()))
        .stream().<Map<?, ?>>map(o -> (Map<?, ?>) o).toList();
  }

  /** Filters as Python, Java and Ruby send them. */
  private static String both(String key, String value) {
    return encoded("{\"%s\":[\"%s\"]}".formatted(key, value));
  }

  /** Filters as Go sends them. */
  private static String map(String... pairs) {
    var text = new StringBuilder("{");
    for (int i = 0; i < pairs.length; i += 2) {
      text.append(i == 0 ? "" : ",")
          .append("\"%s\":{\"%s\":true}".formatted(pairs[i], pairs[i + 1]));
    }
    return encoded(text.append('}').toString());
  }

  private static String encoded(String text) {
    return java.net.URLEncoder.encode(text, java.nio.charset.StandardCharsets.UTF_8);
  }

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  @Test
  void crashedNodeRefusesConnectionsUntilItIsBack() {
    try (ServedSwarm other = ServedSwarm.swarm(1, 1, 0, 0)) {
      assertEquals(200, other.step("{crash: w1}").statusCode());
      other.pass(1);
      assertThrows(UncheckedIOException.class, () -> other.get("w1", "/_ping"));

      other.step("{restart: w1}");
      other.pass(1);

      assertEquals(200, other.get("w1", "/_ping").statusCode());
    }
  }

  @Test
  void pausedNodeRespondsAfterItResumes() {
    try (ServedSwarm other = ServedSwarm.swarm(1, 1, 0, 0)) {
      other.step("{pause: w1}");
      var response = other.later("w1", "/_ping");
      other.pass(3);
      assertFalse(response.isDone());

      other.step("{resume: w1}");
      other.pass(1);

      assertEquals(200, response.join().statusCode());
    }
  }

  @Test
  void mistypedFaultGetsASuggestion() {
    HttpResponse<String> response = swarm.step("{crsh: m1}");

    assertEquals(400, response.statusCode());
    assertTrue(response.body().contains("did you mean: crash"), response.body());
  }

  @Test
  void standaloneEnginesCanFormASwarm() {
    try (ServedSwarm other = ServedSwarm.swarm(0, 0, 2, 20)) {
      HttpResponse<String> made =
          other.post("n1", "/swarm/init", "{\"ListenAddr\":\"0.0.0.0:2377\"}");
      Map<?, ?> tokens = (Map<?, ?>) object(other.get("n1", "/swarm")).get("JoinTokens");
      HttpResponse<String> joined =
          other.post(
              "n2",
              "/swarm/join",
              "{\"RemoteAddrs\":[\"n1:2377\"],\"JoinToken\":\"%s\"}"
                  .formatted(tokens.get("Worker")));

      assertEquals(200, made.statusCode(), made.body());
      assertEquals(200, joined.statusCode(), joined.body());
      assertEquals(2, list(other.get("n1", "/nodes")).size());
    }
  }
}
