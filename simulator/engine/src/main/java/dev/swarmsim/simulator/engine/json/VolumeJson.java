package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.VolumeInfo;
import java.util.Map;

/** Volumes in the JSON of the Engine API. */
public final class VolumeJson {
  private VolumeJson() {}

  /** The body of {@code POST /volumes/create}. An empty name or driver means the default. */
  public record Request(
      String name, String driver, Map<String, String> labels, Map<String, String> options) {}

  /**
   * Parses the body of {@code POST /volumes/create}.
   *
   * @throws JsonException if a field is invalid
   */
  public static Request readCreate(Object body) {
    var fields = JsonFields.root("VolumeCreateBody", body);
    return new Request(
        fields.text("Name").orElse(""),
        fields.text("Driver").orElse(""),
        fields.map("Labels"),
        fields.map("DriverOpts"));
  }

  public static Map<String, Object> of(VolumeInfo volume) {
    return new JsonObject()
        .put("CreatedAt", Rfc3339.text(volume.createdAtNanos() / 1_000_000_000L * 1_000_000_000L))
        .put("Driver", volume.driver())
        .put("Labels", volume.labels().isEmpty() ? null : volume.labels())
        .put("Mountpoint", volume.mountpoint())
        .put("Name", volume.name())
        .put("Options", volume.options().isEmpty() ? null : volume.options())
        .put("Scope", "local")
        .build();
  }

  /** Returns a volume with its usage, for {@code GET /system/df}. */
  public static Map<String, Object> used(VolumeInfo volume, long sizeBytes) {
    Map<String, Object> json = of(volume);
    json.put(
        "UsageData",
        new JsonObject().put("RefCount", volume.users()).put("Size", sizeBytes).build());
    return json;
  }
}
