package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.Map;

/** Converts configs to and from JSON. */
public final class ConfigJson {
  private static final Shape SPEC =
      Shape.of(
          "ConfigSpec",
          ConfigSpec.getDefaultInstance(),
          NestedParts.flat("annotations", CommonShapes.ANNOTATIONS),
          ScalarParts.bytes("Data", "data"),
          NestedParts.object("Templating", "templating", CommonShapes.DRIVER));

  private static final Shape CONFIG =
      Shape.of(
          "Config",
          Config.getDefaultInstance(),
          ScalarParts.textAlways("ID", "id"),
          NestedParts.flat("meta", CommonShapes.META),
          NestedParts.objectAlways("Spec", "spec", SPEC));

  private ConfigJson() {}

  /** Returns a config, including its data. */
  public static Map<String, Object> of(Config config) {
    return CONFIG.write(config);
  }

  /**
   * Parses the output of {@link #of}.
   *
   * @throws JsonException if a field is invalid
   */
  public static Config read(Object json) {
    return (Config) CONFIG.readRoot(json);
  }

  /**
   * Parses the body of {@code POST /configs/create} and {@code /configs/{id}/update}.
   *
   * @throws JsonException if a field is invalid
   */
  public static ConfigSpec readSpec(Object body) {
    return (ConfigSpec) SPEC.readRoot(body);
  }
}
