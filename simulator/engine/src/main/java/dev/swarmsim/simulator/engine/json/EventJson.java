package dev.swarmsim.simulator.engine.json;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.EngineEvent;
import java.util.Map;

/** JSON of events, for {@code GET /events}. */
public final class EventJson {

  private EventJson() {}

  /** Returns the JSON tree of an event. */
  public static Map<String, Object> of(EngineEvent event) {
    var json = new JsonObject();
    if (event.type().equals("container")) {
      json.put("status", event.action())
          .put("id", event.id())
          .put("from", event.attributes().getOrDefault("image", ""));
    }
    var actor = new JsonObject().put("ID", event.id()).put("Attributes", event.attributes());
    return json.put("Type", event.type())
        .put("Action", event.action())
        .put("Actor", actor.build())
        .put("scope", event.scope())
        .put("time", unixNanos(event) / SECOND_NANOS)
        .put("timeNano", unixNanos(event))
        .build();
  }

  private static long unixNanos(EngineEvent event) {
    return VirtualClock.EPOCH.getEpochSecond() * SECOND_NANOS + event.timeNanos();
  }
}
