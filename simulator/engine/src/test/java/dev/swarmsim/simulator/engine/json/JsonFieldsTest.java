package dev.swarmsim.simulator.engine.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import org.junit.jupiter.api.Test;

/** Fields are matched and rejected as by Go's encoding/json. */
class JsonFieldsTest {
  @Test
  void wrongTypeIsRejectedWithItsFieldAndType() {
    assertRejected(
        "{\"Name\":5}",
        "json: cannot unmarshal number into Go struct field ServiceSpec.Name of type string");
    assertRejected(
        "{\"TaskTemplate\":{\"ForceUpdate\":\"x\"}}",
        "json: cannot unmarshal string into Go struct field TaskSpec.TaskTemplate.ForceUpdate"
            + " of type uint64");
    assertRejected(
        "{\"Mode\":{\"Replicated\":{\"Replicas\":-1}}}",
        "json: cannot unmarshal number -1 into Go struct field"
            + " ReplicatedService.Mode.Replicated.Replicas of type uint64");
    assertRejected(
        "{\"TaskTemplate\":[]}",
        "json: cannot unmarshal array into Go struct field ServiceSpec.TaskTemplate of type"
            + " swarm.TaskSpec");
    assertRejected("[]", "json: cannot unmarshal array into Go value of type swarm.ServiceSpec");
    assertRejected(
        "{\"TaskTemplate\":{\"RestartPolicy\":{\"Condition\":\"often\"}}}",
        "invalid RestartCondition: \"often\"");
  }

  @Test
  void fieldNamesAreMatchedIgnoringCase() {
    assertEquals(
        "web", ServiceJson.readSpec(Json.parse("{\"name\":\"web\"}")).getAnnotations().getName());
  }

  private static void assertRejected(String body, String message) {
    Object json = Json.parse(body);
    assertEquals(
        message, assertThrows(JsonException.class, () -> ServiceJson.readSpec(json)).getMessage());
  }
}
