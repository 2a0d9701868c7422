package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.NodeDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * An installed plugin. It is always enabled.
 *
 * @param name with its tag
 * @param capabilities {@code logdriver}, {@code networkdriver} or {@code volumedriver}
 */
public record PluginInfo(String name, List<String> capabilities) {
  public PluginInfo {
    capabilities = List.copyOf(capabilities);
  }

  /** Returns the installed plugins of a node, sorted by name. */
  public static List<PluginInfo> allOf(NodeDescription node) {
    var byName = new TreeMap<String, List<String>>();
    for (NodeDescription.Plugin driver : node.getPluginsList()) {
      if (!isBuiltIn(driver)) {
        byName
            .computeIfAbsent(driver.getName(), _ -> new ArrayList<>())
            .add(driver.getType().toLowerCase(Locale.ROOT) + "driver");
      }
    }
    return byName.entrySet().stream()
        .map(entry -> new PluginInfo(entry.getKey(), entry.getValue()))
        .toList();
  }

  /** Returns whether a driver is part of the Engine; only installed plugins have a tag. */
  public static boolean isBuiltIn(NodeDescription.Plugin driver) {
    return !driver.getName().contains(":");
  }

  /** Returns its id, 64 hexadecimal digits. */
  public String id() {
    return Digests.of("plugin " + name).substring("sha256:".length());
  }

  /** Returns the description that {@code docker plugin ls} shows. */
  public String description() {
    return "Simulated plugin";
  }
}
