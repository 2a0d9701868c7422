package dev.swarmsim.cli.text;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.json.JsonObject;

/** Formats JSON output with two-space indentation and line feeds. */
public final class JsonOutput {
  /** Schema version of all JSON output; increase it when a field changes its meaning. */
  private static final int SCHEMA_VERSION = 1;

  private JsonOutput() {}

  /** Returns an object that starts with the schema version and the build's version and commit. */
  public static JsonObject by(Build build) {
    return new JsonObject()
        .put("schemaVersion", SCHEMA_VERSION)
        .put("swarmsim", build.version())
        .put("commit", build.commit());
  }

  /** Returns the object as text, without a trailing line feed. */
  public static String text(JsonObject object) {
    return dev.swarmsim.simulator.base.text.json.Json.pretty(object.build(), "  ");
  }
}
