package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Host fields of {@code /info} that some clients require, with the values of a default
 * installation.
 */
final class InfoDefaults {
  private static final String ROOT = "/var/lib/docker";
  private static final List<String> ABILITIES =
      List.of(
          "MemoryLimit",
          "SwapLimit",
          "CpuCfsPeriod",
          "CpuCfsQuota",
          "CPUShares",
          "CPUSet",
          "PidsLimit",
          "OomKillDisable",
          "IPv4Forwarding",
          "BridgeNfIptables",
          "BridgeNfIp6tables");
  private static final String INDEX = "https://index.docker.io/v1/";

  private InfoDefaults() {}

  /** Returns the given fields together with the defaults for all missing ones. */
  static Map<String, Object> addedTo(Map<String, Object> known, int images, int listeners) {
    var json = new JsonObject();
    ABILITIES.forEach(ability -> json.put(ability, true));
    Map<String, Object> runc = Map.of("path", "runc");
    var all =
        new LinkedHashMap<>(
            json.put("DriverStatus", List.of(List.of("Backing Filesystem", "extfs")))
                .put("Debug", false)
                .put("NFd", 0)
                .put("NGoroutines", 0)
                .put("NEventsListener", listeners)
                .put("CgroupVersion", "1")
                .put("KernelVersion", "")
                .put("OSVersion", "")
                .put("IndexServerAddress", INDEX)
                .put("RegistryConfig", registry())
                .put("DockerRootDir", ROOT)
                .put("HttpProxy", "")
                .put("HttpsProxy", "")
                .put("NoProxy", "")
                .put(
                    "Runtimes",
                    // Not Map.of: its order differs between JVM runs.
                    new JsonObject().put("io.containerd.runc.v2", runc).put("runc", runc).build())
                .put("DefaultRuntime", "runc")
                .put("InitBinary", "docker-init")
                .put("ContainerdCommit", commit())
                .put("RuncCommit", commit())
                .put("InitCommit", commit())
                .put("SecurityOptions", List.of("name=seccomp,profile=default"))
                .build());
    all.putAll(known);
    all.put("Images", images);
    return all;
  }

  private static Map<String, Object> commit() {
    return new JsonObject().put("ID", "").put("Expected", "").build();
  }

  private static Map<String, Object> registry() {
    Map<String, Object> hub =
        new JsonObject()
            .put("Name", "docker.io")
            .put("Mirrors", List.of())
            .put("Secure", true)
            .put("Official", true)
            .build();
    return new JsonObject()
        .put("AllowNondistributableArtifactsCIDRs", List.of())
        .put("AllowNondistributableArtifactsHostnames", List.of())
        .put("InsecureRegistryCIDRs", List.of("127.0.0.0/8"))
        .put("IndexConfigs", Map.of("docker.io", hub))
        .put("Mirrors", List.of())
        .build();
  }
}
