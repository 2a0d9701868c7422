package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Request forms and response details that clients other than the docker command rely on. */
class ClientConventionsApiTest {
  private final ServedSwarm swarm = ServedSwarm.swarm(1, 1, 0, 0).inLockstep();

  @AfterEach
  void end() {
    swarm.close();
  }

  @Test
  void nullIsUnsetInEveryFieldOfAContainer() {
    docker("create --name plain nginx");
    Map<?, ?> plain = (Map<?, ?>) Json.parse(get("/containers/plain/json"));
    Map<Object, Object> body = nulls(plain.get("Config"));
    body.put("Image", "nginx");
    body.put("HostConfig", nulls(plain.get("HostConfig")));
    body.put("NetworkingConfig", Json.parse("{\"EndpointsConfig\":{\"bridge\":null}}"));

    post("/containers/create?name=web", Json.compact(body));
    post("/containers/web/start", "");
    post("/containers/web/update", Json.compact(body.get("HostConfig")));

    assertEquals("bridge", docker("ps --format {{.Networks}}"));
  }

  @Test
  void nullEntriesOfMapsAreZeroValues() {
    docker("pull nginx");
    post("/volumes/create", "{'Name':'data','Driver':null,'Labels':{'keep':null}}");
    post("/containers/create?name=web", "{'Image':'nginx','ExposedPorts':{'81/tcp':null}}");
    post("/containers/web/start", "");

    assertContains("\"keep\":\"\"", get("/volumes?filters=%7B%22name%22:null%7D"));
    assertEquals("web", docker("ps -f expose=81 --format {{.Names}}"));
  }

  @Test
  void topLevelNetworksAndUpperCaseEnumsAreRead() {
    String network = docker("network create -d overlay back");

    post(
        "/services/create",
        """
        {'Name':'dns','Networks':[{'Target':'back'}],
         'TaskTemplate':{'ContainerSpec':{'Image':'nginx'},'Networks':null},
         'EndpointSpec':{'Ports':[{'Protocol':'UDP','TargetPort':53}]}}
        """);

    assertContains(network, get("/services/dns"));
    assertContains("\"Protocol\":\"udp\"", get("/services/dns"));
  }

  @Test
  void logsOfATtyServiceHaveNoFrames() {
    docker("service create -t --name talk busybox sh -c 'echo hi; sleep 999'");

    assertEquals("hi\r\n", get("/services/talk/logs?stdout=1"));
    assertEquals("hi\r\n", get("/tasks/" + docker("service ps -q talk") + "/logs?stdout=1"));
    assertEquals(500, swarm.get("m1", "/services/talk/logs").statusCode());
  }

  @Test
  void logResumesOneNanosecondAfterItsLastLine() {
    docker("run -dt --name talk busybox sh -c 'echo hi; sleep 999'");
    swarm.pass(1);
    String logs = "/containers/talk/logs?stdout=1";
    Instant last = Instant.parse(get(logs + "&timestamps=1").substring(0, 30));

    assertEquals("hi\r\n", get(logs + "&since=" + unix(last)));
    assertEquals("", get(logs + "&since=" + unix(last.plusNanos(1))));
    // dockerd 20.10 does not classify this error.
    assertEquals(500, swarm.get("m1", logs + "&since=NaN").statusCode());
    assertEquals(400, swarm.get("m1", "/events?since=2&until=1").statusCode());
  }

  @Test
  void metricsUseDockersStatesAndCountAllEvents() {
    swarm
        .world()
        .enter(stage -> {
          for (int i = 0; i < 300; i++) {
            stage.engine("w1").orElseThrow().volumes().create("v" + i, "", Map.of(), Map.of());
          }
          return null;
        })
        .join();

    String metrics = swarm.control("GET", "/metrics").body();

    assertTrue(
        metrics.lines().anyMatch(line -> line.matches("engine_daemon_events_total.*w1.* 3\\d\\d")),
        metrics);
    assertContains("engine_daemon_events_subscribers_total{node=\"w1\"} 0", metrics);
    assertContains("swarm_manager_tasks_total{node=\"m1\",state=\"ready\"} 0", metrics);
  }

  @Test
  void rotationWaitsOnlyForTheDeadNode() {
    swarm.step("{crash: w1}");
    docker("swarm ca --rotate -d");
    swarm.pass(30);

    // docker prints Ready for a node whose TLSInfo equals the swarm's.
    String desired = Json.compact(((Map<?, ?>) Json.parse(get("/swarm"))).get("TLSInfo"));
    assertContains("\"RootRotationInProgress\":true", get("/swarm"));
    assertContains(desired, get("/nodes/m1"));
    assertFalse(get("/nodes/w1").contains(desired));

    swarm.step("{restart: w1}");
    swarm.pass(120);
    assertContains("\"RootRotationInProgress\":false", get("/swarm"));
    assertEquals("Ready\nReady", docker("node ls --format {{.TLSStatus}}"));
  }

  @Test
  void sizesCountWrittenFilesAndVolumesSeparately() {
    docker("run --name job -v data:/data busybox sh -c 'echo abc > /tmp/a; echo 123456 > /data/b'");

    assertContains("\"SizeRw\":4,", get("/containers/json?all=1&size=1"));
    assertContains("\"SizeRw\":4,", get("/containers/job/json?size=1"));
    assertFalse(get("/containers/json?all=1").contains("SizeRootFs"));
    assertContains("\"RefCount\":1,\"Size\":7", get("/system/df"));
    assertContains("4B (virtual ", docker("ps -as"));
    assertContains("4B (100%)", docker("system df"));
    assertContains("data          1         7B", docker("system df -v"));
    assertContains("\"SpaceReclaimed\":4", swarm.post("m1", "/containers/prune", "").body());
    assertContains("Total reclaimed space: 7B", docker("volume prune -af"));
  }

  @Test
  void bothFrontEndsReportTheSameApiVersion() {
    assertEquals(
        swarm.get("m1", "/_ping").headers().firstValue("Api-Version").orElseThrow(),
        docker("version -f {{.Server.ApiVersion}}"));
  }

  private static Map<Object, Object> nulls(Object object) {
    var fields = new LinkedHashMap<Object, Object>((Map<?, ?>) object);
    fields.replaceAll((_, _) -> null);
    return fields;
  }

  private static String unix(Instant time) {
    return String.format(Locale.ROOT, "%d.%09d", time.getEpochSecond(), time.getNano());
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }

  private String get(String path) {
    return swarm.get("m1", path).body();
  }

  private void post(String path, String body) {
    var response = swarm.post("m1", path, body.replace('\'', '"'));
    assertTrue(response.statusCode() < 300, response.body());
  }

  private String docker(String line) {
    Map<?, ?> result = (Map<?, ?>) Json.parse(swarm.type("m1", line).body());
    assertEquals(0L, result.get("exit"), result.toString());
    return result.get("out").toString().strip();
  }
}
