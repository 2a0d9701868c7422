package dev.swarmsim.simulator.engine.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.base.text.json.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeJsonTest {
  /** The options are {@code DriverOpts} in a request, but {@code Options} in a response. */
  @Test
  void requestForAVolumeHasItsLabelsAndDriverOptions() {
    String body =
        """
        {"Driver": "local", "DriverOpts": {"type": "nfs"}, "Labels": {"team": "red"}, "Name": "data"}
        """;

    assertEquals(
        new VolumeJson.Request("data", "local", Map.of("team", "red"), Map.of("type", "nfs")),
        VolumeJson.readCreate(Json.parse(body)));
  }
}
