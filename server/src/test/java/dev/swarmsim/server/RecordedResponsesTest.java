package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests facts from the exchanges of recorded cases, other than the shapes of responses. */
class RecordedResponsesTest {
  private static final String DATABASE =
      """
      {"Name":"db",
       "TaskTemplate":{
         "ContainerSpec":{
           "Image":"postgres",
           "Mounts":[{"Type":"volume","Source":"data","Target":"/data",
                      "VolumeOptions":{"Labels":{"stack":"vote"}}}]},
         "Networks":[{"Target":"back"}]}}
      """;

  private final ServedSwarm swarm = ServedSwarm.swarm(2, 0, 1, 50);

  @AfterEach
  void end() {
    swarm.close();
  }

  private Object get(String node, String path, Object... way) {
    HttpResponse<String> response = swarm.get(node, path);
    assertEquals(200, response.statusCode(), response.body());
    Object found = Json.parse(response.body());
    for (Object step : way) {
      found =
          step instanceof Integer index
              ? ((List<?>) found).get(index)
              : ((Map<?, ?>) found).get(step);
    }
    return found;
  }

  @Test
  void engineWarnsOfTwoManagers() {
    String warning = String.valueOf(get("m1", "/info", "Warnings", 0));

    assertTrue(warning.startsWith("WARNING: Running Swarm in a two-manager"), warning);
    assertEquals(warning, get("m1", "/info", "Swarm", "Warnings", 0));
    assertEquals(null, get("n1", "/info", "Warnings"));
  }

  @Test
  void nodeIsReadyWhenSwarmInitReturns() {
    assertEquals(200, begin("{}"));

    assertEquals("ready", get("n1", "/nodes", 0, "Status", "State"));
    assertEquals("n1", get("n1", "/nodes", 0, "Description", "Hostname"));
  }

  @Test
  void invalidSwarmSettingsAreAnEngineError() {
    assertEquals(500, begin("{\"DataPathPort\":80}"));
    // dockerd looks at the size only if there is a list of pools.
    assertEquals(500, begin("{\"DefaultAddrPool\":[],\"SubnetSize\":33}"));
  }

  @Test
  void swarmWithoutAListOfPoolsStoresTheDefaultOne() {
    assertEquals(200, begin("{}"));

    assertEquals("10.0.0.0/8", get("n1", "/swarm", "DefaultAddrPool", 0));
  }

  private int begin(String body) {
    return swarm.post("n1", "/swarm/init", body).statusCode();
  }

  @Test
  void volumeIsMadeWithTheLabelsOfItsMount() {
    String node = database();

    assertEquals(Map.of("stack", "vote"), get(node, "/volumes/data", "Labels"));
  }

  @Test
  void onlyNetworkInspectListsAttachedContainers() {
    String node = database();

    Map<?, ?> container = (Map<?, ?>) get(node, "/containers/json", 0);
    Object endpoint = get(node, "/networks/back", "Containers", container.get("Id"), "EndpointID");
    assertEquals(
        endpoint,
        get(node, "/containers/json", 0, "NetworkSettings", "Networks", "back", "EndpointID"));
    ((List<?>) get(node, "/networks"))
        .forEach(network -> {
          Object containers = ((Map<?, ?>) network).get("Containers");
          assertTrue(containers == null || containers.equals(Map.of()), network.toString());
        });
  }

  @Test
  void onlyDiskUsageCountsTheContainersOfAnImage() {
    String node = database();

    assertEquals("-1", String.valueOf(get(node, "/images/json", 0, "Containers")));
    assertEquals("1", String.valueOf(get(node, "/system/df", "Images", 0, "Containers")));
  }

  /** Runs a database; its node. */
  private String database() {
    String network = "{\"Name\":\"back\",\"Driver\":\"overlay\"}";
    assertEquals(201, swarm.post("m1", "/networks/create", network).statusCode());
    assertEquals(201, swarm.post("m1", "/services/create", DATABASE).statusCode());
    swarm.pass(20);
    return ((List<?>) get("m1", "/containers/json")).isEmpty() ? "m2" : "m1";
  }
}
