package dev.swarmsim.server.session;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.WorldStage;

/**
 * Position of a world in its trace.
 *
 * @param atNanos virtual time in nanoseconds
 * @param events number of trace records so far
 * @param hash trace hash at that position, 16 hexadecimal digits
 */
public record TracePosition(long atNanos, long events, String hash) {
  /** Returns the current position of a world. */
  public static TracePosition of(WorldStage stage) {
    return new TracePosition(stage.nowNanos(), stage.recorded(), stage.traceHash());
  }

  /** Adds this position to a line of the journal, and returns the line. */
  public JsonObject into(JsonObject line) {
    return line.put("at", atNanos).put("events", events).put("hash", hash);
  }
}
