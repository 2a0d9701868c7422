package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.PluginInfo;
import java.util.List;
import java.util.Map;

/** Plugins in the JSON of the Engine API. A simulated plugin has no settings or privileges. */
public final class PluginJson {
  private PluginJson() {}

  /** Returns the JSON tree of {@code GET /plugins/NAME/json}. */
  public static Map<String, Object> of(PluginInfo plugin) {
    var settings = new JsonObject();
    List.of("Args", "Devices", "Env", "Mounts").forEach(key -> settings.put(key, List.of()));
    return new JsonObject()
        .put("Config", config(plugin))
        .put("Enabled", true)
        .put("Id", plugin.id())
        .put("Name", plugin.name())
        .put("PluginReference", plugin.name())
        .put("Settings", settings.build())
        .build();
  }

  private static Map<String, Object> config(PluginInfo plugin) {
    List<String> types =
        plugin.capabilities().stream().map(capability -> "docker." + capability + "/1.0").toList();
    var arguments =
        new JsonObject()
            .put("Description", "")
            .put("Name", "")
            .put("Settable", List.of())
            .put("Value", List.of());
    var linux =
        new JsonObject()
            .put("AllowAllDevices", false)
            .put("Capabilities", List.of())
            .put("Devices", List.of());
    return new JsonObject()
        .put("Args", arguments.build())
        .put("Description", plugin.description())
        .put("Documentation", "")
        .put("Entrypoint", List.of())
        .put("Env", List.of())
        .put("Interface", new JsonObject().put("Socket", "plugin.sock").put("Types", types).build())
        .put("IpcHost", false)
        .put("Linux", linux.build())
        .put("Mounts", List.of())
        .put("Network", Map.of("Type", "host"))
        .put("PidHost", false)
        .put("PropagatedMount", "")
        .put("User", Map.of())
        .put("WorkDir", "")
        .build();
  }
}
