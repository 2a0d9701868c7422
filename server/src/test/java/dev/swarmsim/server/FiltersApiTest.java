package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Filters select what a list shows, and limit what a prune removes. */
class FiltersApiTest {

  private final ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0).inLockstep();

  @AfterEach
  void end() {
    swarm.close();
  }

  @Test
  void pruneSparesContainersWithOtherLabels() {
    container("old", "{\"keep\":\"no\"}");
    container("precious", "{\"keep\":\"yes\"}");

    prune("/containers/prune", "{\"label\":[\"keep=no\"]}");
    assertTrue(there("precious"));
    assertFalse(there("old"));

    prune("/containers/prune", "{\"label!\":[\"keep\"]}");
    assertTrue(there("precious"));

    prune("/containers/prune", "{}");
    assertFalse(there("precious"));
  }

  @Test
  void pruneSparesObjectsNewerThanItsFilter() {
    container("young", "{}");

    prune("/containers/prune", "{\"until\":[\"1h\"]}");
    assertTrue(there("young"));

    swarm.pass(3_700);
    prune("/containers/prune", "{\"until\":[\"1h\"]}");
    assertFalse(there("young"));
  }

  @Test
  void networksVolumesAndImagesAreSparedAlike() {
    container("user", "{}");
    swarm.delete("m1", "/containers/user");
    swarm.post("m1", "/networks/create", "{\"Name\":\"net\",\"Labels\":{\"keep\":\"\"}}");
    swarm.post("m1", "/volumes/create", "{\"Name\":\"data\",\"Labels\":{\"keep\":\"\"}}");

    prune("/networks/prune", "{\"label!\":[\"keep\"]}");
    prune("/volumes/prune", "{\"all\":[\"1\"],\"label!\":[\"keep\"]}");
    prune("/images/prune", "{\"dangling\":[\"0\"],\"until\":[\"2020-01-01\"]}");

    assertEquals(200, swarm.get("m1", "/networks/net").statusCode());
    assertEquals(200, swarm.get("m1", "/volumes/data").statusCode());
    assertEquals(200, swarm.get("m1", "/images/nginx:1/json").statusCode());
  }

  @Test
  void unsupportedFiltersAreRejected() {
    rejected("/containers/prune", "{\"name\":[\"web\"]}", 400, "Invalid filter 'name'");
    rejected(
        "/containers/prune", "{\"until\":[\"soon\"]}", 500, "failed to parse value as time or");
    rejected("/networks/prune", "{\"until\":[\"1h\",\"2h\"]}", 500, "more than one until filter");
    assertEquals(400, get("/containers/json", "{\"port\":[\"80\"]}").statusCode());
  }

  @Test
  void misspeltValuesAreRejectedWithDockersStatus() {
    assertEquals(500, get("/nodes", "{\"role\":[\"boss\"]}").statusCode());
    assertEquals(500, get("/networks", "{\"type\":[\"foo\"]}").statusCode());
    assertEquals(400, get("/containers/json", "{\"status\":[\"bogus\"]}").statusCode());
    assertEquals(400, get("/volumes", "{\"name\":7}").statusCode());
    assertEquals(200, get("/tasks", "{\"desired-state\":[\"ready\"]}").statusCode());
  }

  @Test
  void onlyNetworksThatNothingUsesDangle() {
    swarm.post("m1", "/networks/create", "{\"Name\":\"net\"}");

    String dangling = get("/networks", "{\"dangling\":[\"true\"]}").body();

    assertTrue(dangling.contains("\"Name\":\"net\""), dangling);
    assertFalse(dangling.contains("\"Name\":\"bridge\""), dangling);
  }

  @Test
  void eventsAreFilteredByImageAndDaemon() {
    container("web", "{}");
    swarm.pass(1);

    String ofImage = events("{\"image\":[\"nginx\"]}");
    assertTrue(ofImage.contains("\"Action\":\"pull\""), ofImage);
    assertTrue(ofImage.contains("\"Action\":\"create\""), ofImage);
    assertEquals("", events("{\"image\":[\"redis\"]}"));
    assertEquals("", events("{\"daemon\":[\"other\"]}"));
    assertEquals("", events("{\"plugin\":[\"any\"]}"));
  }

  private String events(String filters) {
    return swarm
        .get("m1", "/events?since=1&until=" + swarm.epochSeconds() + "&filters=" + coded(filters))
        .body();
  }

  private void container(String name, String labels) {
    assertEquals(200, swarm.post("m1", "/images/create?fromImage=nginx&tag=1", "").statusCode());
    assertEquals(
        201,
        swarm
            .post(
                "m1",
                "/containers/create?name=" + name,
                "{\"Image\":\"nginx:1\",\"Labels\":" + labels + "}")
            .statusCode());
  }

  private boolean there(String container) {
    return swarm.get("m1", "/containers/" + container + "/json").statusCode() == 200;
  }

  private void prune(String path, String filters) {
    assertEquals(200, swarm.post("m1", path + "?filters=" + coded(filters), "").statusCode());
  }

  private void rejected(String path, String filters, int status, String words) {
    var rejected = swarm.post("m1", path + "?filters=" + coded(filters), "");
    assertEquals(status, rejected.statusCode());
    assertTrue(rejected.body().contains(words), rejected.body());
  }

  private HttpResponse<String> get(String path, String filters) {
    return swarm.get("m1", path + "?filters=" + coded(filters));
  }

  private static String coded(String filters) {
    return URLEncoder.encode(filters, StandardCharsets.UTF_8);
  }
}
