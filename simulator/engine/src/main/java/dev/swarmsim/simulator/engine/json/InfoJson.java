package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.PluginInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** JSON of {@code GET /info}, without the constant host fields (storage, kernel, security). */
public final class InfoJson {
  public static final String STORAGE_DRIVER = "overlay2";
  public static final String LOGGING_DRIVER = "json-file";
  public static final String CGROUP_DRIVER = "cgroupfs";

  private InfoJson() {}

  /**
   * Returns the JSON tree of an Engine's status.
   *
   * @param nowNanos the current time, for {@code SystemTime}
   */
  public static Map<String, Object> of(
      EngineInfo info, String hostname, long nowNanos, Optional<TlsInfo> trusted) {
    NodeDescription description = info.description();
    var generic =
        description.getResources().getGenericList().stream().map(CustomParts::written).toList();
    List<String> labels = new ArrayList<>();
    new TreeMap<>(description.getEngineLabelsMap())
        .forEach((name, value) -> labels.add(name + "=" + value));
    return new JsonObject()
        .put("ID", info.nodeId().isEmpty() ? hostname : info.nodeId())
        .put("Containers", info.containersRunning() + info.containersStopped())
        .put("ContainersRunning", info.containersRunning())
        .put("ContainersPaused", 0)
        .put("ContainersStopped", info.containersStopped())
        .put("Images", 0)
        .put("Driver", STORAGE_DRIVER)
        .put("Plugins", plugins(description))
        .put("SystemTime", Rfc3339.text(nowNanos))
        .put("LoggingDriver", LOGGING_DRIVER)
        .put("CgroupDriver", CGROUP_DRIVER)
        .put("OperatingSystem", "swarmsim")
        .put("OSType", description.getPlatform().getOs())
        .put("Architecture", description.getPlatform().getArchitecture())
        .put("NCPU", description.getResources().getNanoCpus() / 1_000_000_000L)
        .put("MemTotal", description.getResources().getMemoryBytes())
        .put("GenericResources", generic.isEmpty() ? null : generic)
        .put("Name", hostname)
        .put("Labels", labels)
        .put("ExperimentalBuild", false)
        .put("ServerVersion", info.serverVersion())
        .put("Swarm", swarm(info, trusted))
        .put("LiveRestoreEnabled", false)
        .put("Isolation", "")
        .put("Warnings", info.warnings().isEmpty() ? null : info.warnings())
        .build();
  }

  private static Map<String, Object> plugins(NodeDescription description) {
    Map<String, Object> plugins = new LinkedHashMap<>();
    for (String type : new String[] {"Volume", "Network", "Authorization", "Log"}) {
      List<String> names =
          description.getPluginsList().stream()
              .filter(plugin -> plugin.getType().equals(type))
              // Of the installed plugins, dockerd lists only the network drivers here.
              .filter(plugin -> PluginInfo.isBuiltIn(plugin) || type.equals("Network"))
              .map(NodeDescription.Plugin::getName)
              .toList();
      plugins.put(type, names.isEmpty() ? null : names);
    }
    return plugins;
  }

  /** Returns the {@code Swarm} object. */
  public static Map<String, Object> swarm(EngineInfo info, Optional<TlsInfo> trusted) {
    var json =
        new JsonObject()
            .put("NodeID", info.nodeId())
            .put("NodeAddr", info.nodeAddress())
            .put("LocalNodeState", info.state())
            .put("ControlAvailable", info.manager())
            .put("Error", info.error().orElse(""))
            .put("RemoteManagers", info.peers().isEmpty() ? null : peers(info.peers()))
            .putIfAny("Nodes", info.nodes())
            .putIfAny("Managers", info.managers());
    if (!info.warnings().isEmpty()) {
      json.put("Warnings", info.warnings());
    }
    if (info.cluster().isPresent()) {
      json.put("Cluster", ClusterJson.info(info.cluster().get(), trusted));
    } else if (info.manager()) {
      json.put("Cluster", ClusterJson.unknown());
    }
    return json.putIfAny("Warnings", info.warnings()).build();
  }

  private static List<Object> peers(List<Peer> peers) {
    List<Object> json = new ArrayList<>();
    for (Peer peer : peers) {
      json.add(
          new JsonObject().put("NodeID", peer.getNodeId()).put("Addr", peer.getAddress()).build());
    }
    return json;
  }
}
